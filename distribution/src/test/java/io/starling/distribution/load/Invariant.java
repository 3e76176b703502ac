package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.CONSUMER;
import static io.starling.distribution.load.Deployment.DEAD_LETTERS;
import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.REALM;
import static io.starling.distribution.load.Deployment.RETURNS;

import io.starling.client.Event;
import io.starling.client.SessionListener;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.distribution.load.Ledger.Account;
import io.starling.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Every acknowledged event is delivered, dead-lettered, or counted as lost with an alarm, and
 * deleted events stay deleted. It is checked after all operations have ended, so an event that was
 * pending has to arrive. It uses only what clients and administrators can see.
 */
final class Invariant {

  /** Longer than the longest pause between the retries of a consumer or a bridge. */
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final Duration READING = Duration.ofSeconds(1);

  private final Deployment on;

  Invariant(Deployment on) {
    this.on = on;
  }

  /** Waits for pending events, then throws if the invariant does not hold. */
  void check() throws InterruptedException {
    checkDeletedEvents();
    Duration deadline = Simulation.current().elapsed().plus(PATIENCE);
    try (WampClient site = join(on.site);
        WampClient centre = join(on.centre)) {
      readAll(site, DEAD_LETTERS, on.consumed::received);
      readAll(centre, ORDERS, on.bridged::received);
      List<String> violations;
      do {
        Thread.sleep(READING);
        violations = violations();
      } while (!violations.isEmpty() && Simulation.current().elapsed().compareTo(deadline) < 0);
      if (!violations.isEmpty()) {
        throw new AssertionError(String.join("; ", violations));
      }
    }
  }

  private void checkDeletedEvents() throws InterruptedException {
    BitSet stored = new BitSet();
    BitSet retained = new BitSet();
    try (WampClient reader = join(on.site)) {
      readAll(reader, ORDERS, stored::set);
      reader
          .subscribe(
              SubscribeRequest.to(RETURNS).withRetained(), event -> retained.set(number(event)))
          .join();
      Thread.sleep(READING);
    }
    stored.and(on.ledger.deletedFromHistory());
    retained.and(on.ledger.deletedWithRealm());
    if (!stored.isEmpty() || !retained.isEmpty()) {
      throw new AssertionError(
          "deleted events are back: " + stored + " in the history, " + retained + " retained");
    }
  }

  private List<String> violations() {
    List<String> violations = new ArrayList<>();
    if (on.followed.missing().cardinality() > on.follower.missed()) {
      violations.add(describe(on.followed, on.follower.missed(), "x_missed"));
    }
    if (!on.consumed.missing().isEmpty()) {
      Map<?, ?> status = on.site.get("consumer.get", REALM, CONSUMER);
      checkCounted(on.consumed, count(status, "missed"), CONSUMER, status, violations);
    }
    if (!on.bridged.missing().isEmpty()) {
      List<Map<?, ?>> status = on.site.listOnAllNodes("bridge.status");
      long lost = status.stream().mapToLong(row -> count(row, "durable_lost")).max().orElse(0);
      checkCounted(on.bridged, lost, Deployment.BRIDGE, status, violations);
    }
    return violations;
  }

  private void checkCounted(
      Account account, long counted, String subject, Object status, List<String> violations) {
    if (account.missing().cardinality() > counted) {
      violations.add(describe(account, counted, status));
    } else if (on.site.listOnAllNodes("alarm.list").stream()
        .noneMatch(alarm -> isLoss(alarm, subject))) {
      violations.add(account + " has lost " + account.missing() + " without an alarm");
    }
  }

  private static boolean isLoss(Map<?, ?> alarm, String subject) {
    return alarm.get("name").toString().matches(".*(lost|missed).*")
        && alarm.get("subject").toString().contains(subject);
  }

  private static String describe(Account account, long counted, Object status) {
    return "%s lacks %s, but %d are counted as lost: %s"
        .formatted(account, account.missing(), counted, status);
  }

  private static long count(Object status, String key) {
    return status instanceof Map<?, ?> map && map.get(key) instanceof Long count ? count : 0;
  }

  private static WampClient join(Cluster cluster) {
    return cluster.join(REALM, Application.USER, new SessionListener() {});
  }

  private static void readAll(WampClient client, String topic, IntConsumer reader) {
    client
        .subscribe(
            SubscribeRequest.to(topic).withAfter("earliest"), event -> reader.accept(number(event)))
        .join();
  }

  private static int number(Event event) {
    return ((Number) event.value()).intValue();
  }
}
