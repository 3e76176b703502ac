package io.starling.router.scenario;

import org.junit.jupiter.api.Test;

/** Publications that are repeated, since their publisher does not know whether they got through. */
class RepetitionScenarioTest extends ScenarioTest {

  /** Ann publishes once; she has two sessions, on different loops or nodes. */
  private static final String PUBLISHED =
      """
      A joins realm1 as ann/user
      B joins realm1 as ann/user
      C joins realm1 as cat/user
      C -> [32, 1, {}, 'com.sold']
      C <- [33, 1, $C1]
      A -> [16, 1, {'acknowledge': true, 'x_id': 'seven'}, 'com.sold', [1]]
      A <- [17, 1, $P]
      C <- [36, $C1, $P, {}, [1]]
      """;

  @Test
  void aRepetitionIsAnsweredAsTheFirstOneAndReachesNobody() {
    play(
        PUBLISHED
            + """
            A -> [16, 2, {'acknowledge': true, 'x_id': 'seven'}, 'com.sold', [1]]
            A <- [17, 2, $P]
            after 60000 ms
            B -> [16, 1, {'acknowledge': true, 'x_id': 'seven'}, 'com.sold', [1]]
            B <- [17, 1, $P]
            B -> [16, 2, {'x_id': 'seven'}, 'com.sold', [1]]
            C <- nothing
            """);
  }

  @Test
  void othersMayUseTheSameNameAndSoMayOtherTopics() {
    play(
        PUBLISHED
            + """
            C -> [32, 2, {}, 'com.returned']
            C <- [33, 2, $C2]
            A -> [16, 2, {'x_id': 'seven'}, 'com.returned', [2]]
            C <- [36, $C2, $Q, {}, [2]]
            D joins realm1 as dan/user
            D -> [16, 1, {'x_id': 'seven'}, 'com.sold', [3]]
            C <- [36, $C1, $R, {}, [3]]
            """);
  }

  @Test
  void aNumberIsANameToo() {
    play(
        PUBLISHED
            + """
            A -> [16, 2, {'acknowledge': true, 'x_id': 4711}, 'com.sold', [2]]
            A <- [17, 2, $Q]
            C <- [36, $C1, $Q, {}, [2]]
            A -> [16, 3, {'acknowledge': true, 'x_id': 4711}, 'com.sold', [2]]
            A <- [17, 3, $Q]
            C <- nothing
            """);
  }

  @Test
  void whatABridgeRepeatsAfterALongOutageReachesNobody() {
    play(
        PUBLISHED
            + """
            A -> [16, 2, {'acknowledge': true, 'x_id': 'bridge:7', 'x_via': [5]}, 'com.sold', [2]]
            A <- [17, 2, $Q]
            C <- [36, $C1, $Q, {'x_via': [5]}, [2]]
            after 600000 ms
            B -> [16, 1, {'acknowledge': true, 'x_id': 'bridge:7', 'x_via': [5]}, 'com.sold', [2]]
            B <- [17, 1, $Q]
            C <- nothing
            """);
  }

  @Test
  void aNameIsForgottenAfterSomeMinutes() {
    play(
        PUBLISHED
            + """
            after 250000 ms
            B -> [16, 1, {'x_id': 'seven'}, 'com.sold', [2]]
            C <- [36, $C1, $Q, {}, [2]]
            """);
  }
}
