package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.CONSUMER;
import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.PROCEDURE;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.client.SessionListener;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of two nodes is lost, and the other one keeps working. */
@FullTier
@InVirtualTime
class SurvivorTest extends AlarmScenarios {

  private static final Duration TAKEOVER = Duration.ofSeconds(40);

  private final List<Object> received = new ArrayList<>();
  private Host lost;
  private Host survivor;

  @Test
  void storedWritesOutlastACrashAndReachTheReturningNode() throws Exception {
    startTwo();
    items = new StoredItems(fleet.cluster, EnumSet.of(ItemKind.VALUE));
    items.writeAt(lost);
    fleet.kill(lost);

    items.tryDeleteAt(survivor);
    items.writeAt(survivor);
    fleet.start(fleet.kill(survivor));
    fleet.awaitReady(fleet.start(lost));

    assertThat(items.deleted(ItemKind.VALUE).cardinality()).isOne();
    assertThat(items.missing(survivor)).isEmpty();
    assertThat(items.missing(lost)).isEmpty();
  }

  @Test
  void aStoredWriteThatWaitsForAFrozenNodeSucceedsWhenItsLinkEnds() throws Exception {
    startTwo();
    createRealm();
    WampClient writer = join(survivor);
    lost.freeze();

    CompletableFuture<?> write =
        writer.publish(PublishRequest.to("com.value").withStored(true).withAcknowledge());

    Thread.sleep(Duration.ofSeconds(1));
    assertThat(write).isNotDone();
    Thread.sleep(TAKEOVER);
    assertThat(write).isCompleted();
  }

  /** The consumer has a position among the lost node's events only if it has processed some. */
  @ParameterizedTest
  @ValueSource(ints = {0, 5})
  void aConsumerBehindTheOldestEventGetsTheRest(int processed) throws Exception {
    startWithShortHistory();
    change("consumer.create", Map.of("name", CONSUMER, "topic", ORDERS, "procedure", PROCEDURE));
    try (WampClient _ = work()) {
      publish(1, processed);
    }
    publish(processed + 1, 200);
    fleet.kill(lost);
    Thread.sleep(TAKEOVER);

    WampClient _ = work();
    Thread.sleep(TAKEOVER);

    assertThat(received).containsSubsequence(numbers(181, 200).toArray());
    Map<?, ?> status = (Map<?, ?>) fleet.call(survivor, "consumer.get", REALM, CONSUMER);
    assertThat(status.get("missed")).as("%s", status).isEqualTo(200L - received.size());
  }

  @Test
  void aFollowerBehindTheOldestEventGetsTheRest() throws Exception {
    startWithShortHistory();
    publish(1, 5);
    List<String> positions = new ArrayList<>();
    try (WampClient first = join(survivor)) {
      first.subscribe(
          SubscribeRequest.to(ORDERS).withAfter("earliest"),
          event -> positions.add((String) event.details().attributes().get("x_place")));
      Thread.sleep(Duration.ofSeconds(1));
    }
    publish(6, 200);
    fleet.kill(lost);

    List<Object> gaps = new ArrayList<>();
    join(survivor)
        .subscribe(
            SubscribeRequest.to(ORDERS).withAfter(positions.getLast()),
            event -> {
              received.add(event.value());
              gaps.add(event.details().attributes().get("x_missed"));
            });
    Thread.sleep(TAKEOVER);

    assertThat(received).isEqualTo(numbers(181, 200));
    assertThat(gaps.getFirst()).isEqualTo(175L);
  }

  @Test
  void aBridgeBehindTheOldestEventSendsTheRest() throws Exception {
    startWithShortHistory();
    Host remote = new Host(folder, "centre", 2, false);
    Cluster centre = new Cluster(List.of(remote), new Random());
    centre.startAll();
    centre.change("realm.create", Deployment.realm(Application.USER, Deployment.BRIDGE_USER));
    centre.change("history.set", REALM, Map.of("uri", ORDERS, "durable", true));
    fleet.cluster.change(
        "bridge.load", Deployment.bridgeTo(remote, Map.of("uri", ORDERS, "durable", true)));
    Thread.sleep(TAKEOVER);
    publish(1, 5);
    remote.stop();
    publish(6, 200);
    fleet.kill(lost);
    Thread.sleep(TAKEOVER);

    remote.start();
    centre
        .join(remote, REALM, Application.USER, new SessionListener() {})
        .subscribe(
            SubscribeRequest.to(ORDERS).withAfter("earliest"),
            event -> received.add(event.value()));
    Thread.sleep(TAKEOVER.multipliedBy(3));

    assertThat(received).containsSubsequence(numbers(181, 200).toArray());
  }

  private void startTwo() throws Exception {
    survivor = start(2);
    lost = fleet.hosts.getFirst();
  }

  private void startWithShortHistory() throws Exception {
    startTwo();
    createRealm();
    change("history.set", Map.of("uri", ORDERS, "durable", true, "events", 20));
  }

  private WampClient work() {
    WampClient worker = join(survivor);
    worker.register(PROCEDURE, call -> received.add(call.args().getFirst())).join();
    return worker;
  }

  /** Publishes on the node that will be lost, and lets the readers save their progress. */
  private void publish(long first, long last) throws InterruptedException {
    try (WampClient publisher = join(lost)) {
      for (long number : numbers(first, last)) {
        publisher.publish(PublishRequest.to(ORDERS).withArgs(number).withAcknowledge()).join();
      }
    }
    Thread.sleep(Duration.ofSeconds(5));
  }

  private static List<Long> numbers(long first, long last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }
}
