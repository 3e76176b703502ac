package io.starling.kit.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.RealmStore;
import io.starling.kit.testing.FakeCluster;
import io.starling.router.port.Capability;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.wamp.uri.Uri;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The node {@code a} of a cluster with three members. */
class StoredCapabilityTest {

  private final MemorySecrets store = new MemorySecrets(new SecurityDirectory());
  private FakeCluster cluster;

  private StoredCapability start() {
    cluster = new FakeCluster("a");
    cluster.setNodes(Set.of("a", "b", "c"));
    StoredCapability versions =
        new StoredCapability(
            cluster,
            new RealmStore(Uri.of("master"), null, store, null, null),
            Capability.MQTT_QUEUE_OPTIONS,
            "test_node",
            () -> true,
            Runnable::run);
    versions.start();
    return versions;
  }

  @Test
  void memberIsOlderUntilItLinksWithTheCurrentVersionOrLeaves() {
    StoredCapability versions = start();
    assertThat(versions.older()).containsExactly("b", "c");

    cluster.link("b", 5);
    assertThat(versions.older()).containsExactly("b", "c");

    cluster.link("b", 6);
    cluster.setNodes(Set.of("a", "b"));
    assertThat(versions.older()).isEmpty();
  }

  @Test
  void versionsOfMembersThatAreDownOutlastARestart() {
    start();
    cluster.link("b", 6);
    cluster.link("c", 6);
    assertThat(start().older()).isEmpty();

    cluster.link("c", 5);

    assertThat(start().older()).containsExactly("c");
  }
}
