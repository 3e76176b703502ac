package io.starling.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.report.Status;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A realm that is created under the name of a deleted one does not inherit its rules. */
class RecreatedRealmTest {

  private static final String RULES =
      """
      id: shop
      subscriptions:
        - match: {realm: realm1, topic: com.shop.sold}
          action: {topic: orders, value: "{{event.kwargs}}"}
      """;

  private static final Map<String, ?> EVENT = Map.of("realm", "realm1", "topic", "com.shop.sold");

  private final MemorySecrets store = new MemorySecrets(new SecurityDirectory());

  /** Removes the realm's entries, as its deletion does. */
  private void deleteRealm() {
    store.change(
        writing -> {
          store.all("kafka-realm").stream()
              .filter(entry -> entry.realm().equals(Uri.of("realm1")))
              .forEach(entry -> writing.remove(entry.realm(), entry.kind(), entry.id()));
          return true;
        });
  }

  @Test
  void rulesAreBlockedUntilTheyAreResumed(@TempDir Path spool) throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        BridgedRouter router =
            new BridgedRouter("127.0.0.1:" + silent.getLocalPort(), store, spool, 1 << 20, false)) {
      router.load(RULES);

      deleteRealm();
      router.bridge().rules().editor().loadFile(RULES, "a file");

      assertThat(router.bridge().test(EVENT)).isEmpty();
      Status status = router.bridge().statuses().getFirst();
      assertThat(status.state()).isEqualTo(Status.State.BLOCKED);
      assertThat(status.detail()).contains("starling kafka resume shop");

      router.setPaused("shop", false);

      assertThat(router.bridge().test(EVENT)).hasSize(1);
    }
  }
}
