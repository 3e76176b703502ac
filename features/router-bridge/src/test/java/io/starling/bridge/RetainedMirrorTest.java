package io.starling.bridge;

import static io.starling.bridge.TwoSites.OPEN;
import static io.starling.bridge.TwoSites.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.client.Event;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;

/** A retained event that ends at its source also ends where a bridge has copied it. */
@Timeout(120)
@FullTier
class RetainedMirrorTest {

  /** Grants no calls: mirroring must work with the grants that the topics need anyway. */
  private static final String CENTRE =
      """
      realms:
        - uri: shop
          authmethods: [anonymous]
          sources: [{usernames: [anonymous], authmethod: anonymous}]
          grants:
            - {permissions: [wamp.publish, wamp.subscribe], roles: all, uri: com., match: prefix}
      """;

  private static void retain(WampClient client, String topic, Map<String, Object> options) {
    client
        .publish(PublishRequest.to(topic).withRetain().withAttributes(options).withAcknowledge())
        .join();
  }

  private static void awaitRetained(WampClient client, String... topics) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              List<Object> answer =
                  client
                      .call("starling.retained.topics", "com.", Map.of("match", "prefix"))
                      .join()
                      .args();
              assertThat(new HashSet<Object>((List<?>) answer.get(1))).isEqualTo(Set.of(topics));
            });
  }

  @Test
  @Execution(CONCURRENT)
  void clearingCrossesEvenAfterAnOutageAndSparesOtherEvents() throws Exception {
    try (TwoSites sites = new TwoSites(OPEN, CENTRE);
        Line line = new Line(sites.centre.listeners().get("http").getFirst())) {
      WampClient plant = join(sites.plant);
      WampClient centre = join(sites.centre);
      retain(plant, "com.a.cleared", Map.of());
      retain(plant, "com.a.replaced", Map.of());
      String entry =
          "'topics': [{'uri': 'com.a.', 'match': 'prefix', 'as': 'com.b.', 'retain': true}]";
      BridgeTest.open(sites.plant, line.url(), TwoSites.document(entry));
      TwoSites.publish(plant, "com.a.plain", 1);
      awaitRetained(centre, "com.b.cleared", "com.b.replaced", "com.b.plain");
      retain(join(sites.centre), "com.b.replaced", Map.of());

      line.cut();
      plant.call("starling.retained.clear", "com.", Map.of("match", "prefix")).join();
      line.mend();

      awaitRetained(centre, "com.b.replaced", "com.b.plain");
    }
  }

  /** A crash can leave a bridge with as little state as a deletion does. */
  @Test
  @Execution(CONCURRENT)
  void aBridgeWithoutSavedStateWithdrawsOnlyWhatItsEntryHasMirrored() {
    try (TwoSites sites = new TwoSites(OPEN, CENTRE)) {
      WampClient plant = join(sites.plant);
      WampClient centre = join(sites.centre);
      String entries =
          "'topics': [{'uri': 'com.a.', 'match': 'prefix', 'as': 'com.b.', 'retain': true},"
              + " {'uri': 'com.c', 'as': 'com.b.other', 'retain': true}]";
      sites.open(entries);
      retain(plant, "com.a.cleared", Map.of());
      retain(plant, "com.c", Map.of());
      TwoSites.publish(plant, "com.a.plain", 1);
      awaitRetained(centre, "com.b.cleared", "com.b.other", "com.b.plain");

      sites.root.call("starling.bridge.delete", "b").join();
      plant.call("starling.retained.clear", "com.a.cleared").join();
      sites.open(entries);

      awaitRetained(centre, "com.b.other", "com.b.plain");
    }
  }

  @Test
  @Execution(CONCURRENT)
  void clearingAtTheRemoteSideCrossesToo() {
    try (TwoSites sites = new TwoSites(OPEN, OPEN)) {
      WampClient plant = join(sites.plant);
      WampClient centre = join(sites.centre);
      retain(centre, "com.t", Map.of());
      sites.open("'topics': [{'uri': 'com.t', 'direction': 'in', 'retain': true}]");
      awaitRetained(plant, "com.t");

      centre.call("starling.retained.clear", "com.t").join();

      awaitRetained(plant);
    }
  }

  @Test
  @Execution(CONCURRENT)
  void theTimeToLiveCrossesWithTheEvent() {
    try (TwoSites sites = new TwoSites(OPEN, CENTRE)) {
      WampClient centre = join(sites.centre);
      CompletableFuture<Event> arrived = new CompletableFuture<>();
      centre.subscribe("com.t", arrived::complete).join();
      sites.open("'topics': [{'uri': 'com.t', 'retain': true}]");

      retain(join(sites.plant), "com.t", Map.of("_retained_ttl", 1));
      assertThat(arrived.join().details().attributes()).containsEntry("_retained_ttl", 1L);
      sites.root.call("starling.bridge.delete", "b").join();

      awaitRetained(centre);
    }
  }

  @Test
  void withdrawingNeedsThePermissionToPublish() {
    try (SmallNode centre = SmallNode.start(CENTRE, BridgeTest::feature)) {
      assertThat(SmallNode.outcome(join(centre), "starling.retained.withdraw", List.of("org.t"), 7))
          .startsWith("wamp.error.not_authorized");
    }
  }
}
