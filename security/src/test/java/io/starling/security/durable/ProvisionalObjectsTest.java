package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RealmSettings;
import io.starling.security.document.StoredObjects;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.User;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProvisionalObjectsTest extends TwoNodesFixture {

  private final User ann =
      User.of("ann")
          .withGroups(Set.of("staff"))
          .withPasswords(PASSWORDS.make("declared", List.of(AuthMethod.WAMPCRA)));
  private final RealmDefinition shop =
      StoredObjects.definition(
          Map.of("uri", SHOP.text(), "binding_denials", true), RealmSettings.lenient(SHOP));
  private final List<RealmContent> file =
      List.of(new RealmContent(shop, List.of(ann), List.of(group("staff")), List.of(), List.of()));

  @Test
  void concurrentConfirmationsChangeNoObject() {
    for (Node node : List.of(here, there)) {
      node.durable.declareProvisionally();
      node.durable.declare(file);
    }
    exchange();

    here.durable.confirmDeclarations();
    there.durable.confirmDeclarations();
    exchange();

    for (Node node : List.of(here, there)) {
      assertThat(node.shop().definition()).isEqualTo(shop);
      assertThat(node.user("ann")).isEqualTo(ann);
      assertThat(node.durable.overruled()).isEmpty();
    }
  }
}
