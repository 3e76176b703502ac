package io.starling.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.node.testing.TestNode;
import io.starling.postgres.testing.PostgresServer;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** An outbox moves to a node that has neither its events nor their deduplication ids. */
@EnabledIf(
    value = "io.starling.postgres.testing.PostgresServer#isInstalled",
    disabledReason = "PostgreSQL is missing; run dev/e2e/setup.sh")
@FullTier
class TakeoverTest {

  private static final String CONFIGURATION =
      """
      postgres: {connections: {default: {url: "%s"}}}
      realms:
        - uri: shop
          security_enabled: false
          event_history: [{uri: com.a, durable: true, size: 1MiB, copies: 1}]
      """;

  @AutoClose private final PostgresServer database = new PostgresServer();
  @TempDir private Path directory;

  @Test
  void aRowThatAnotherNodeHasStoredIsNotStoredAgain() throws IOException {
    database.createOutbox("starling_outbox");
    database.run(
        "INSERT INTO starling_outbox (topic, args) VALUES ('com.a', json_build_array('tea'))");
    database.run(
        "CREATE TABLE pin (id bigint REFERENCES starling_outbox); INSERT INTO pin VALUES (1)");
    try (TestNode b = start(TestNode.clustered("b"))) {
      WampClient root = b.administrator();
      root.call("starling.postgres.load", "{name: app, realm: shop}").join();
      awaitStatus(root, "foreign key");
      root.call("starling.postgres.pause", "app").join();
      awaitStatus(root, "state=paused");

      try (TestNode _ = start(TestNode.joining("a", b))) {
        awaitStatus(root, "node=a", "state=paused");
        root.call("starling.postgres.resume", "app").join();

        awaitStatus(root, "node=a", "foreign key");
        await()
            .untilAsserted(
                () ->
                    assertThat(TestNode.outcome(root, "starling.history.read", "shop", "com.a"))
                        .containsOnlyOnce("[tea]"));
      }
    }
  }

  private TestNode start(String... settings) throws IOException {
    return TestNode.start(
        Files.createTempDirectory(directory, "node"),
        CONFIGURATION.formatted(database.url("admin")),
        settings);
  }

  private static void awaitStatus(WampClient root, String... texts) {
    await()
        .untilAsserted(
            () -> assertThat(TestNode.outcome(root, "starling.postgres.status")).contains(texts));
  }
}
