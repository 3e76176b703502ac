package io.starling.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.report.Status;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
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

  private final AtomicInteger deletions = new AtomicInteger();

  private SecretStore store() {
    SecretStore memory = new MemorySecrets(new SecurityDirectory());
    return (SecretStore)
        Proxy.newProxyInstance(
            SecretStore.class.getClassLoader(),
            new Class<?>[] {SecretStore.class},
            (_, method, args) ->
                method.getName().equals("incarnation")
                    ? deletions.get()
                    : method.invoke(memory, args));
  }

  @Test
  void rulesAreBlockedUntilTheyAreResumed(@TempDir Path spool) throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        BridgedRouter router =
            new BridgedRouter(
                "127.0.0.1:" + silent.getLocalPort(), store(), spool, 1 << 20, false)) {
      router.load(RULES);

      deletions.incrementAndGet();
      router.bridge().realmRemoved(Uri.of("realm1"));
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
