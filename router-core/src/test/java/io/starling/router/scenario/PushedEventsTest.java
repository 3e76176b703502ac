package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.scenario.PushedRooms.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A follower on node 0 and a publisher on node 1. No sweep runs unless a test waits for it. */
class PushedEventsTest {

  private static final Duration PATIENCE = Duration.ofMillis(300);

  private final PushedRooms rooms = new PushedRooms();
  private final Client follower = rooms.new Client(0).follow(0);
  private final Client publisher = rooms.new Client(1);

  @AfterEach
  void close() {
    rooms.close();
  }

  /** The first events start the pushes, and come from the logs. */
  private void warmUp(Client... publishers) {
    for (int round = 0; round < 4; round++) {
      for (Client each : publishers) {
        publish(each, 0);
      }
      rooms.pass(Duration.ofMillis(100));
    }
    follower.events.clear();
    follower.pushed.clear();
  }

  private void publish(Client by, int number) {
    by.publish(0, number);
    rooms.settle();
  }

  /** Returns a list that collects the names of a node's requests from now on. */
  private List<String> requestsOf(int node) {
    List<String> names = new ArrayList<>();
    rooms
        .cluster
        .network()
        .distort(
            node,
            message -> {
              if (message instanceof Asked asked) {
                names.add(asked.procedure().text());
              }
              return message;
            });
    return names;
  }

  @Test
  void eachCommitIsSentOnceToANodeWithFollowersOnSeveralLoops() {
    Client onOtherLoop = rooms.new Client(PushedRooms.NODES).follow(0);
    warmUp(publisher);
    int reads = rooms.reads();
    List<String> requests = requestsOf(1);

    List<Integer> numbers = IntStream.range(0, 600).boxed().toList();
    numbers.forEach(number -> publish(publisher, number));

    assertThat(follower.pushed).isEqualTo(numbers);
    assertThat(onOtherLoop.pushed).endsWith(numbers.toArray(Integer[]::new));
    assertThat(rooms.reads()).isEqualTo(reads);
    assertThat(requests).hasSize(600).containsOnly("starling.nodes.history_push");
  }

  @Test
  void aFollowerOnThePublishersNodeNeedsNoReadEither() {
    Client local = rooms.new Client(0);
    warmUp(local);

    publish(local, 1);

    assertThat(follower.pushed).containsExactly(1);
  }

  @Test
  void anEventWaitsForItsCommit() {
    warmUp(publisher);

    publisher.publish(0, 1);
    rooms.cluster.run();
    assertThat(follower.events).isEmpty();

    rooms.settle();
    assertThat(follower.pushed).containsExactly(1);
  }

  @Test
  void aLostPushIsReadFromTheLogAndPushesResume() {
    warmUp(publisher);

    publisher.publish(0, 1);
    rooms.cluster.run();
    rooms.commits(1).commitSilently();
    publish(publisher, 2);
    rooms.pass(PATIENCE);
    assertThat(follower.events).containsExactly(1, 2);

    rooms.pass(Duration.ofSeconds(1));
    publish(publisher, 3);
    rooms.pass(PATIENCE);
    IntStream.rangeClosed(4, 6).forEach(number -> publish(publisher, number));
    assertThat(follower.events).containsExactly(1, 2, 3, 4, 5, 6);
    assertThat(follower.pushed).contains(6);
  }

  @Test
  void anEventIsNotSkippedIfItsLiveEventAndItsPushAreBothLost() {
    warmUp(publisher);

    rooms.cluster.network().setLaneBytes(0);
    publisher.publish(0, 1);
    rooms.cluster.run();
    rooms.cluster.network().setLaneBytes(Long.MAX_VALUE);
    rooms.commits(1).commitSilently();
    publish(publisher, 2);

    assertThat(follower.events).containsExactly(1, 2);
  }

  @Test
  void aLargeBatchIsReadWithoutDelay() {
    warmUp(publisher);

    publisher.publish(0, 1);
    rooms.cluster.run();
    rooms.commits(1).commitLargeBatch();
    rooms.cluster.run();

    assertThat(follower.events).containsExactly(1);
  }

  @Test
  void anEventWaitsForEarlierOnesOfAWriterWhoseLinkIsSlow() {
    Client other = rooms.new Client(2);
    warmUp(publisher, other);

    rooms.cluster.network().hold(1, 0);
    publish(publisher, 1);
    rooms.cluster.after(Duration.ofMillis(1));
    publish(other, 2);
    assertThat(follower.events).isEmpty();

    rooms.cluster.network().release(1, 0);
    rooms.settle();
    assertThat(follower.pushed).containsExactly(1, 2);
  }

  @Test
  void anIdleWriterDelaysNothing() {
    warmUp(publisher, rooms.new Client(2));

    IntStream.rangeClosed(1, 3).forEach(number -> publish(publisher, number));

    assertThat(follower.pushed).containsExactly(1, 2, 3);
  }

  @Test
  void aRestoredLogDoesNotContinueAPositionWithTheSameNumber() {
    warmUp(publisher);
    publish(publisher, 1);
    var _ = rooms.new Client(PushedRooms.NODES).follow(1);

    rooms.histories.get(1).loseLatest(3);
    rooms.cluster.network().cut(0, 1);
    rooms.pass(Duration.ofSeconds(1));
    for (int number = 0; number < 3; number++) {
      publisher.publish(1, number);
      rooms.settle();
      rooms.pass(Duration.ofMillis(100));
    }
    publish(publisher, 2);

    assertThat(follower.events).contains(2);
    assertThat(follower.pushed).as("only a read can rewind the position").doesNotContain(2);
  }

  @Test
  void receiverListsApplyToPushedEvents() {
    warmUp(publisher);

    publisher.publish(0, "{\"eligible_authrole\":[\"auditor\"]}", "1");
    publish(publisher, 2);

    assertThat(follower.events).containsExactly(2);
    assertThat(follower.pushed).containsExactly(2);
  }

  @Test
  void anErasureEmptiesTheMemory() {
    warmUp(publisher);
    assertThat(rooms.pushedBytes()).isPositive();

    rooms.commits(0).erase();
    publish(publisher, 1);

    assertThat(follower.events).containsExactly(1);
    assertThat(follower.pushed).isEmpty();
    assertThat(rooms.pushedBytes()).isZero();
  }

  @Test
  void memoryIsChargedBoundedAndReleased() {
    warmUp(publisher);

    for (int number = 0; number < 30; number++) {
      publisher.publish(0, "{}", number + ",\"" + "x".repeat(100_000) + "\"");
      rooms.settle();
    }

    assertThat(follower.pushed).hasSize(30);
    assertThat(rooms.pushedBytes()).isBetween(900_000L, 1L << 20);
    rooms.pass(Duration.ofMillis(2_200));
    assertThat(rooms.pushedBytes()).isZero();
  }

  @Test
  void pushesEndWhenOnlyOtherRoomsAreBusy() {
    warmUp(publisher);
    List<String> requests = requestsOf(1);

    for (int number = 0; number < 100; number++) {
      publisher.publish(1, number);
      rooms.settle();
    }
    assertThat(requests).hasSizeLessThan(40).endsWith("starling.nodes.history_push_end");
    assertThat(rooms.commits(1).hasListener()).isFalse();

    publish(publisher, 1);
    assertThat(follower.events).containsExactly(1);
  }
}
