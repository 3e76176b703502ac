package io.starling.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.node.testing.TestNode;
import io.starling.postgres.testing.PostgresServer;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** A node cannot tell stopped members from members on the other side of a network partition. */
@EnabledIf(
    value = "io.starling.postgres.testing.PostgresServer#isInstalled",
    disabledReason = "PostgreSQL is missing; run dev/e2e/setup.sh")
@FullTier
class IsolatedNodeTest {

  @AutoClose private final PostgresServer database = new PostgresServer();
  @TempDir private Path directory;

  @Test
  void leavesTheRowsToTheOtherMembers() throws IOException {
    database.createOutbox("starling_outbox");
    try (TestNode a = start("a", null)) {
      try (TestNode _ = start("b", a);
          TestNode _ = start("c", a)) {
        await().until(() -> membersUp(a) == 3);
        a.administrator().call("starling.postgres.load", "{name: app, realm: shop}").join();
      }

      await().untilAsserted(() -> assertThat(status(a)).contains("blocked", "reaches no other"));

      database.run("INSERT INTO starling_outbox (topic) VALUES ('com.a')");
      assertThat(rows()).hasSize(1);
      try (TestNode _ = start("b", a)) {
        await().until(() -> rows().isEmpty());
      }
    }
  }

  private TestNode start(String name, TestNode other) throws IOException {
    return TestNode.start(
        Files.createDirectories(directory.resolve(name)),
        """
        postgres: {connections: {default: {url: "%s"}}}
        realms: [{uri: shop, security_enabled: false}]
        """
            .formatted(database.url("admin")),
        other == null ? TestNode.clustered(name) : TestNode.joining(name, other));
  }

  private static long membersUp(TestNode node) {
    List<?> members =
        (List<?>) node.administrator().call("starling.cluster.members").join().args().getFirst();
    return members.stream().filter(it -> "up".equals(((Map<?, ?>) it).get("state"))).count();
  }

  private static String status(TestNode node) {
    return TestNode.outcome(node.administrator(), "starling.postgres.status");
  }

  private List<?> rows() {
    return database.run("SELECT id FROM starling_outbox");
  }
}
