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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  /** The empty node declares the edited file once, or again after a restart. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anEmptyNodeThatStartsFirstDoesNotMakeTheClusterSkipAnEdit(int starts) {
    List<RealmContent> edited = withUsers(ann.withGroups(Set.of()));
    here.durable.declare(file);
    there.durable.declareProvisionally();
    for (int i = 0; i < starts; i++) {
      there.durable.declare(edited);
    }
    exchange();
    there.durable.confirmDeclarations();
    exchange();

    here.durable.declare(edited);
    exchange();

    assertThat(here.user("ann").groups()).isEmpty();
    assertThat(there.user("ann").groups()).isEmpty();
  }

  @Test
  void aRealmThatLeavesTheFileOfAnEmptyNodeIsStillClosedByTheCluster() {
    RealmDefinition open =
        StoredObjects.definition(
            Map.of("uri", SHOP.text(), "security_enabled", false), RealmSettings.lenient(SHOP));
    RealmContent bank = RealmContent.empty(RealmDefinition.of(REALMS.getLast()));
    here.durable.declare(List.of(RealmContent.empty(open), bank));
    there.durable.declareProvisionally();
    there.durable.declare(List.of(RealmContent.empty(open), bank));
    there.durable.declare(List.of(bank));
    exchange();
    there.durable.confirmDeclarations();
    exchange();

    here.durable.declare(List.of(bank));

    assertThat(here.shop().allowsConnections()).isFalse();
  }

  @Test
  void aConfirmedObjectCountsAsDeclaredForALaterNode() {
    here.durable.declareProvisionally();
    here.durable.declare(file);
    here.durable.confirmDeclarations();
    here.durable.run(draft -> draft.removeUsers(SHOP, List.of("ann")));
    exchange();

    there.durable.declare(withUsers(ann, User.of("bob")));

    assertThat(there.shop().user("ann")).isNull();
    assertThat(there.shop().user("bob")).isNotNull();
  }

  @Test
  void emptyNodesThatHaveMetEachAddTheirOwnObjects() {
    here.durable.declareProvisionally();
    here.durable.declare(file);
    exchange();

    there.durable.declareProvisionally();
    there.durable.declare(withUsers(ann, User.of("bob")));

    assertThat(there.shop().user("bob")).isNotNull();
  }

  private List<RealmContent> withUsers(User... users) {
    return List.of(file.getFirst().withUsers(List.of(users)));
  }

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
