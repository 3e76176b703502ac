package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Counter;
import io.starling.router.port.Limits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Durable events whose receiver lists name sessions. F reads the history, and S gets live events.
 */
class ExcludedSessionsScenarioTest {

  private final Scenario scenario = new Scenario(Topology.THREE_NODES_ENCODED, Limits.DEFAULT);

  @BeforeEach
  void subscribe() {
    scenario.put(FollowScenarioTest.DURABLE);
    TestHistories.of(scenario);
    scenario.play(
        """
        P connects to node 1
        P joins durable
        F connects to node 2
        F joins durable
        F -> [32, 1, {'x_after': 'now'}, 'com.log']
        F <- [33, 1, $log]
        S connects to node 2
        S joins durable
        S -> [32, 1, {}, 'com.log']
        S <- [33, 1, $log]
        L connects to node 3
        L joins durable
        """);
  }

  @AfterEach
  void close() {
    scenario.play("after 3000 ms");
    scenario.close();
  }

  @Test
  void allOtherSessionsGetTheEventOnceEvenIfTheySubscribeLater() {
    scenario.play(
        """
        P -> [16, 1, {'exclude': [$S]}, 'com.log', [1]]
        F <- [36, $log, *, {'x_place': *, ...}, [1]]
        P -> [16, 2, {'exclude': [$F]}, 'com.log', [2]]
        S <- [36, $log, *, {}, [2]]
        L -> [32, 1, {'x_after': 'earliest'}, 'com.log']
        L <- [33, 1, $log]
        L <- [36, $log, *, *, [1]]
        L <- [36, $log, *, *, [2]]
        """);
    assertSkipped(0);
  }

  @Test
  void onlyTheStandardQueryOmitsTheEvent() {
    scenario.play(
        """
        P -> [16, 1, {'exclude': [$S, $F]}, 'com.log', [1]]
        L -> [48, 1, {}, 'wamp.subscription.get_events', [$log]]
        L <- [50, 1, {}, [[]]]
        L -> [48, 2, {}, 'wamp.subscription.get_events', [$log], {'after_place': 'earliest'}]
        L <- [50, 2, {}, [[{'args': [1], ...}]], *]
        L -> [48, 3, {}, 'starling.topic.history', ['com.log']]
        L <- [50, 3, {}, [{'events': [{'args': [1], ...}], ...}]]
        S -> [48, 2, {}, 'starling.topic.history', ['com.log']]
        S <- [50, 2, {}, [{'events': [], ...}]]
        """);
  }

  @Test
  void anEventForEligibleSessionsIsDeliveredLiveAndCounted() {
    scenario.play(
        """
        P -> [16, 1, {'eligible': [$F], 'exclude': [$S]}, 'com.log', [1]]
        F <- [36, $log, *, {}, [1]]
        P -> [16, 2, {'eligible': [$F]}, 'org.plain', [2]]
        """);
    assertSkipped(1);
  }

  private void assertSkipped(long events) {
    assertThat(scenario.cluster().count(Counter.HISTORY_EVENTS_SKIPPED)).isEqualTo(events);
  }
}
