package io.starling.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.FeatureContext;
import io.starling.router.port.Compatibility;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RoutingSettings;
import io.starling.security.directory.Changer;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.durable.DurableSecrets;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node {@code a} of a cluster whose other member is {@code b}. */
class BondyRealmGuardTest {

  private static final Uri SHOP = Uri.of("shop");
  private static final RealmContent BONDY =
      RealmContent.empty(
          RealmDefinition.of(SHOP)
              .withRouting(
                  new RealmSettings(
                      SHOP, RoutingSettings.LENIENT.withCompatibility(Compatibility.BONDY))));

  private final SecurityDirectory directory = new SecurityDirectory();
  private final List<ObjIntConsumer<String>> links = new ArrayList<>();

  @Test
  void anAdministratorCanSwitchItOnOnlyIfNoMemberIsOlder(@TempDir Path folder) throws IOException {
    try (Store store = Store.open(folder, StoreSettings.defaults())) {
      DurableDirectory durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
      durable.checkDefinitions(new BondyRealmGuard(context(durable), Runnable::run)::check);
      Runnable switchOn = () -> Changer.as(1, () -> durable.run(draft -> draft.merge(BONDY)));

      assertThatThrownBy(switchOn::run).hasMessageEndingWith("upgrade or start b");
      assertThat(directory.realms()).isEmpty();

      durable.run(draft -> draft.merge(RealmContent.empty(RealmDefinition.of(SHOP))));
      links.forEach(link -> link.accept("b", 8));
      assertThatThrownBy(switchOn::run).hasMessageEndingWith("upgrade or start b");

      links.forEach(link -> link.accept("b", 9));
      switchOn.run();
      assertThat(directory.find(SHOP)).isEqualTo(BONDY.definition().routing());
    }
  }

  @SuppressWarnings("unchecked") // The type of onLink's parameter.
  private FeatureContext context(DurableDirectory durable) {
    DurableSecrets secrets = new DurableSecrets(durable);
    return (FeatureContext)
        Proxy.newProxyInstance(
            FeatureContext.class.getClassLoader(),
            new Class<?>[] {FeatureContext.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "name" -> "a";
                  case "memberNames" -> Set.of("a", "b");
                  case "directory" -> directory;
                  case "secrets" -> secrets;
                  case "masterRealm" -> Uri.of("master");
                  case "onLink" -> links.add((ObjIntConsumer<String>) arguments[0]);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }
}
