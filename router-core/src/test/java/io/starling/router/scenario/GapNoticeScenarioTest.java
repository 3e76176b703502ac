package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Counter;
import io.starling.router.port.Limits;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A subscriber that asks for gap notices gets one wherever the router drops its events. */
class GapNoticeScenarioTest extends ScenarioTest {

  private static final String DISCONNECTED =
      "[36, $sub, *, {'x_gap': true}, [], {'gap': true, 'reason': 'disconnected'}]";

  private void subscribe(Limits limits) {
    begin(limits);
    play(
        """
        P joins
        A joins
        A -> [32, 1, {'x_gaps': true}, 'com.topic']
        A <- [33, 1, $sub]
        """);
  }

  private void expectGap(String fields) {
    play("A <- [36, $sub, *, {'x_gap': true}, [], {'gap': true, " + fields + "}]");
  }

  private void awaitGap(String fields) {
    play("after 1100 ms");
    play("after 1100 ms");
    expectGap(fields);
  }

  /** The third event is not for A, so A must not learn of it. */
  private void dropTwoEvents() {
    subscribe(SMALL);
    scenario().client("A").queuedBytes(251);
    play(
        """
        P -> [16, 1, {}, 'com.topic', [1]]
        P -> [16, 2, {}, 'com.topic', [2]]
        P -> [16, 3, {'exclude': [$A]}, 'com.topic', [3]]
        after 3000 ms
        A <- nothing
        """);
    scenario().client("A").queuedBytes(0);
  }

  @Test
  void theNoticePrecedesTheNextEvent() {
    dropTwoEvents();
    play("P -> [16, 4, {}, 'com.topic', [4]]");
    expectGap("'reason': 'overflow', 'missed': 2");
    play("A <- [36, $sub, *, {}, [4]]");
    play("after 3000 ms");
  }

  @Test
  void theNoticeNeedsNoFurtherEvent() {
    dropTwoEvents();
    awaitGap("'reason': 'overflow', 'missed': 2");
  }

  @Test
  void noNoticeFollowsUnsubscribed() {
    dropTwoEvents();
    play(
        """
        A -> [34, 2, $sub]
        A <- [35, 2]
        after 3000 ms
        A <- nothing
        """);
  }

  @PlayedEncoded
  void anOversizedEventLeavesAGap() {
    subscribe(Limits.DEFAULT);
    scenario().client("A").messageBytesMax(512);
    play("P -> [16, 1, {}, 'com.topic', ['%s']]".formatted("x".repeat(600)));
    awaitGap("'reason': 'undeliverable', 'missed': 1");
  }

  @PlayedIn(Topology.TWO_LOOPS)
  void aFullMailboxLeavesAGap() {
    Limits usual = Limits.DEFAULT;
    subscribe(
        new Limits(
            usual.uriLength(),
            usual.outboundSoft(),
            usual.outboundHard(),
            usual.slowReceiver(),
            usual.helloTimeout(),
            usual.goodbyeTimeout(),
            usual.idleTimeout(),
            200,
            usual.events()));
    for (int i = 1; i <= 20; i++) {
      play("P => [16, %d, {}, 'com.topic']".formatted(i));
    }
    scenario().client("P").runBurst(20);
    scenario().cluster().run();
    for (long i = scenario().cluster().count(Counter.EVENTS_DROPPED_MAILBOX); i < 20; i++) {
      play("A <- [36, $sub, *, {}]");
    }
    awaitGap("'reason': 'overflow'");
  }

  @PlayedIn(Topology.THREE_NODES_ENCODED)
  void aFullLinkLeavesAGap() {
    subscribe(Limits.DEFAULT);
    scenario().cluster().network().setLaneBytes(1000);
    play(
        """
        node 2 ignores node 1
        P -> [16, 1, {}, 'com.topic', [1, 'text']]
        P -> [16, 2, {}, 'com.topic', [2, 'text']]
        node 2 hears node 1
        A <- [36, $sub, *, {}, [1, *]]
        """
            .replace("text", "x".repeat(700)));
    awaitGap("'reason': 'overflow'");
  }

  @PlayedInClusters
  void aPartitionLeavesAGap() {
    subscribe(Limits.DEFAULT);
    play(
        """
        node 1 loses node 2
        P -> [16, 1, {}, 'com.topic', [1]]
        node 1 finds node 2
        """);
    awaitGap("'reason': 'disconnected'");
  }

  @PlayedInClusters
  void aFailedNodeLeavesAGap() {
    subscribe(Limits.DEFAULT);
    play("node 1 dies");
    play("node 1 is dead");
    awaitGap("'reason': 'disconnected'");
  }

  @PlayedInClusters
  void aSmallRealmGetsItsNoticesAtOnce() {
    subscribe(Limits.DEFAULT);
    play("node 1 dies");
    play("node 1 is dead");
    play("after 70 ms");
    expectGap("'reason': 'disconnected'");
  }

  @PlayedIn(Topology.THREE_NODES_ENCODED)
  void aLargeRealmGetsItsNoticesInTurnsThatAFurtherFailureDoesNotPostpone() {
    List<String> crowd = loseNodeOfLargeRealm();

    play("after 70 ms");
    assertThat(informed(crowd)).isBetween(crowd.size() / 4L, crowd.size() * 5L / 12);
    play("node 1 dies");
    play("node 1 is dead");
    play("after 100 ms");
    assertThat(informed(crowd)).isBetween(crowd.size() * 7L / 12, crowd.size() * 3L / 4);
    play("after 100 ms");
    assertThat(informed(crowd)).isEqualTo(crowd.size());

    for (String name : crowd) {
      do {
        play(name + " <- " + DISCONNECTED);
      } while (!scenario().actor(name).unexpected().isEmpty());
    }
  }

  @PlayedIn(Topology.THREE_NODES_ENCODED)
  void noEventOvertakesADelayedNotice() {
    List<String> crowd = loseNodeOfLargeRealm();

    play(
        """
        Late connects to node 2
        Late joins
        Late -> [32, 1, {'x_gaps': true}, 'com.topic']
        Late <- [33, 1, $sub]
        Late -> [16, 2, {}, 'com.topic', [1]]
        after 6000 ms
        Late <- nothing
        """);

    for (String name : crowd) {
      play(name + " <- " + DISCONNECTED);
      play(name + " <- [36, $sub, *, {}, [1]]");
      play(name + " <- nothing");
    }
  }

  /** Returns the subscribers on node 2. The two remaining nodes give the notices three slots. */
  private List<String> loseNodeOfLargeRealm() {
    begin(Limits.DEFAULT);
    List<String> crowd = IntStream.range(0, 1_500).mapToObj(i -> "S" + i).toList();
    for (String name : crowd) {
      play(
          """
          NAME connects to node 2
          NAME joins
          NAME -> [32, 1, {'x_gaps': true}, 'com.topic']
          NAME <- [33, 1, $sub]
          """
              .replace("NAME", name));
    }
    play("node 3 dies");
    play("node 3 is dead");
    return crowd;
  }

  private long informed(List<String> names) {
    return names.stream().filter(name -> !scenario().actor(name).unexpected().isEmpty()).count();
  }
}
