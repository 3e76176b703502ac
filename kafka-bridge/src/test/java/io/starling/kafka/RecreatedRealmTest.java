package io.starling.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.kit.report.Status;
import io.starling.router.port.Outlet;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.SecretStore;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A realm that is created under the name of a deleted one does not inherit its rules. */
@FullTier
class RecreatedRealmTest {

  private static final Duration SOON = Duration.ofMinutes(1);
  private static final Uri REALM = Uri.of("realm1");
  private static final String RULES =
      """
      id: shop
      subscriptions:
        - match: {realm: realm1, topic: com.shop.sold}
          action: {topic: orders, value: "{{event.kwargs}}"}
      """;

  private static final Map<String, ?> EVENT = Map.of("realm", "realm1", "topic", "com.shop.sold");

  private final MemorySecrets store = new MemorySecrets(new SecurityDirectory());
  private final AtomicInteger deletions = new AtomicInteger();

  /** Counts deletions that the router has not heard of. */
  private final SecretStore lagging =
      (SecretStore)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {SecretStore.class},
              (_, method, args) ->
                  method.getName().equals("incarnation")
                      ? deletions.get()
                      : method.invoke(store, args));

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
      assertThat(router.wrong("kafka_realm_deleted")).containsOnlyKeys("shop");

      router.setPaused("shop", false);

      assertThat(router.bridge().test(EVENT)).hasSize(1);
      assertThat(router.wrong("kafka_realm_deleted")).isEmpty();
    }
  }

  /** A node that catches up can get the new realm's rules before its loops close the old realm. */
  @Test
  void aRuleOfTheNewRealmWritesNoEventOfTheOldOne(@TempDir Path spool) {
    deletions.incrementAndGet();
    try (BridgedRouter router =
        new BridgedRouter(TestBroker.shared().address(), lagging, spool, 1 << 20, false)) {
      router.load(RULES.replace("orders", "successor"));
      Outlet.Outgoing old = BridgedRouter.event("com.shop.sold", List.of(), Map.of(), false);

      assertThat(router.outlet().take(old, _ -> {})).isEqualTo(Outlet.Taken.REFUSED);
    }
  }

  /** The store knows of a deletion before its followers do, and they close readers later still. */
  @Test
  void noRecordOrCallPassesWhileTheReadersAreStillOpen(@TempDir Path spool) {
    String address = TestBroker.shared().address();
    try (OtherSide kafka = new OtherSide(address);
        BridgedRouter router = new BridgedRouter(address, lagging, spool, 1 << 20, false)) {
      router.load(
          """
          id: tenant
          consumers: [{topics: [tenant], start: earliest, action: {realm: realm1, topic: com.t}}]
          calls:
            - match: {realm: realm1, procedure: com.ask}
              action: {topic: tenant.requests}
              reply: {topic: tenant}
          """);
      kafka.write(new ProducerRecord<>("tenant", 0, null, new byte[] {'1'}));
      await().atMost(SOON).until(() -> router.events().size() == 1);
      await()
          .atMost(SOON)
          .until(() -> router.bridge().services().find(REALM, Uri.of("com.ask")) != null);

      deletions.incrementAndGet();
      kafka.write(new ProducerRecord<>("tenant", 0, null, new byte[] {'2'}));

      await()
          .atMost(SOON)
          .until(
              () ->
                  router.events().size() > 1
                      || router.consumers("tenant").toString().contains("held up"));
      assertThat(router.eventsOf("com.t")).containsExactly(1L);
      assertThat(router.bridge().services().find(REALM, Uri.of("com.ask"))).isNull();
    }
  }
}
