package io.starling.node.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.RealmStore;
import io.starling.kit.testing.FakeCluster;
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
import java.nio.file.Path;
import java.util.Set;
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
  private final FakeCluster cluster = new FakeCluster("a");

  @Test
  void anAdministratorCanSwitchItOnOnlyIfNoMemberIsOlder(@TempDir Path folder) throws IOException {
    try (Store store = Store.open(folder, StoreSettings.defaults())) {
      DurableDirectory durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
      var realms =
          new RealmStore(Uri.of("master"), directory, new DurableSecrets(durable), null, null);
      cluster.setNodes(Set.of("a", "b"));
      durable.checkDefinitions(new BondyRealmGuard(cluster, realms, Runnable::run)::check);
      Runnable switchOn = () -> Changer.as(1, () -> durable.run(draft -> draft.merge(BONDY)));

      assertThatThrownBy(switchOn::run).hasMessageEndingWith("upgrade or start b");
      assertThat(directory.realms()).isEmpty();

      durable.run(draft -> draft.merge(RealmContent.empty(RealmDefinition.of(SHOP))));
      cluster.link("b", 8);
      assertThatThrownBy(switchOn::run).hasMessageEndingWith("upgrade or start b");

      cluster.link("b", 9);
      switchOn.run();
      assertThat(directory.find(SHOP)).isEqualTo(BONDY.definition().routing());
    }
  }
}
