package io.starling.router.scenario;

import org.junit.jupiter.api.Test;

/** Callees that are called only when nobody else could be, on whatever nodes they all are. */
class LastResortScenarioTest extends ScenarioTest {

  /** B serves all of {@code com.price} when nobody else does. */
  private static final String LAST_RESORT_B =
      """
      A joins
      B joins
      C joins
      B -> [64, 1, {'match': 'prefix', 'x_last_resort': true}, 'com.price']
      B <- [65, 1, $far]
      """;

  @Test
  void theyAreCalledWhenThereIsNobodyElse() {
    play(
        LAST_RESORT_B
            + """
            A -> [48, 1, {}, 'com.price.book']
            B <- [68, 1, $far, {'procedure': 'com.price.book'}]
            B -> [70, 1, {}, [12]]
            A <- [50, 1, {}, [12]]
            A -> [48, 2, {}, 'com.stock.book']
            A <- [8, 48, 2, {}, 'wamp.error.no_such_procedure', ...]
            """);
  }

  @Test
  void anyOtherCalleeComesFirstHoweverVagueItsPattern() {
    play(
        LAST_RESORT_B
            + """
            C -> [64, 1, {'match': 'prefix'}, 'com']
            C <- [65, 1, $near]
            A -> [48, 1, {}, 'com.price.book']
            C <- [68, 1, $near, {'procedure': 'com.price.book'}]
            C -> [66, 2, $near]
            C <- [67, 2]
            A -> [48, 2, {}, 'com.price.book']
            B <- [68, 1, $far, {'procedure': 'com.price.book'}]
            """);
  }

  @Test
  void theyTakeNoProcedureFromAnybody() {
    play(
        LAST_RESORT_B
            + """
            C -> [64, 1, {'match': 'prefix'}, 'com.price']
            C <- [65, 1, $near]
            A -> [48, 1, {}, 'com.price.book']
            C <- [68, 1, $near, {'procedure': 'com.price.book'}]
            C -> [64, 2, {'match': 'prefix', 'x_last_resort': true}, 'com.price']
            C <- [8, 64, 2, {}, 'wamp.error.procedure_already_exists', ...]
            """);
  }

  /** A has replaced B, whose node does not know that yet. Then A waits for resumption. */
  @PlayedIn(Topology.THREE_NODES_ENCODED)
  void oneThatUnregistersDoesNotAffectTheOrdinaryCallees() {
    scenario().authorizer().setOpen(true);
    play(
        """
        A connects
        A -> [1, 'lenient', {'x_resumable': true, 'roles': {'callee': {}}}]
        A <- [2, *, {'x_resume_token': $token, ...}]
        B joins lenient
        C connects to node 1
        C -> [1, 'lenient', {'roles': {'caller': {}, 'callee': {}}}]
        C <- [2, *, {...}]
        C -> [64, 1, {'x_last_resort': true}, 'com.stock']
        C <- [65, 1, $far]
        B -> [64, 1, {}, 'com.stock']
        B <- [65, 1, $old]
        node 2 freezes
        A -> [64, 1, {'force_reregister': true}, 'com.stock']
        A <- [65, 1, $new]
        A is lost
        C -> [66, 2, $far]
        C <- [67, 2]
        A connects to node 1
        A -> [1, 'lenient', {'x_resume_token': '$token', 'x_resume_received': 1, 'roles': {'callee': {}}}]
        A <- [2, *, {'x_resumed': true, ...}]
        node 2 thaws
        B <- [67, 0, {'registration': $old, ...}]
        C -> [48, 3, {}, 'com.stock']
        A <- [68, 1, $new, {}]
        A -> [70, 1, {}]
        C <- [50, 3, {}]
        """);
  }

  @Test
  void theNextOneIsAskedWhenOneHasNobodyBehindIt() {
    play(
        """
        A joins
        B joins
        C joins
        B -> [64, 1, {'invoke': 'first', 'x_last_resort': true}, 'com.stock']
        B <- [65, 1, $far]
        C -> [64, 1, {'invoke': 'first', 'x_last_resort': true}, 'com.stock']
        C <- [65, 1, $far]
        A -> [48, 1, {}, 'com.stock', ['book']]
        B <- [68, 1, $far, {}, ['book']]
        B -> [8, 68, 1, {}, 'wamp.error.no_such_procedure']
        C <- [68, 1, $far, {}, ['book']]
        C -> [70, 1, {}, [12]]
        A <- [50, 1, {}, [12]]
        A -> [48, 2, {}, 'com.stock']
        B <- [68, 2, $far, {}]
        B -> [8, 68, 2, {}, 'wamp.error.unavailable']
        C <- [68, 2, $far, {}]
        C -> [8, 68, 2, {}, 'wamp.error.no_such_procedure']
        A <- [8, 48, 2, {}, 'wamp.error.no_such_procedure', ...]
        """);
  }

  @Test
  void theCallsOfOneThatIsLostEndAsThoseOfALostNode() {
    play(
        LAST_RESORT_B
            + """
            A -> [48, 1, {}, 'com.price']
            B <- [68, 1, $far, {'procedure': 'com.price'}]
            B is lost
            A <- [8, 48, 1, {}, 'wamp.error.network_failure', $why, {'dispatched': 'unknown'}]
            """);
  }

  @Test
  void anIdempotentCallGoesToTheNextOneWhenOneIsLost() {
    play(
        """
        A joins
        B joins
        C joins
        B -> [64, 1, {'invoke': 'first', 'x_last_resort': true}, 'com.stock']
        B <- [65, 1, $far]
        C -> [64, 1, {'invoke': 'first', 'x_last_resort': true}, 'com.stock']
        C <- [65, 1, $far]
        A -> [48, 1, {'x_idempotent': true}, 'com.stock']
        B <- [68, 1, $far, {}]
        B is lost
        C <- [68, 1, $far, {}]
        """);
  }

  @Test
  void whatTheNodeItselfServesComesFirst() {
    play(
        """
        A joins
        B joins
        B -> [64, 1, {'x_last_resort': true}, 'com.served']
        B <- [65, 1, $far]
        A -> [48, 1, {}, 'com.served']
        A <- [50, 1, {}, ...]
        """);
  }
}
