package io.starling.router.scenario;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls and registrations while a callee waits for resumption. */
class DetachedCalleeScenarioTest extends ScenarioTest {

  private static final String RESUME =
      """
      A returns
      A -> [1, 'lenient', {'x_resume_token': '$token', 'x_resume_received': 1, 'roles': {'callee': {}}}]
      A <- [2, *, {'x_resumed': true, ...}]
      """;

  /** A, which is resumable, and B share a registration. Then A loses its connection. */
  private void registerAndDetach(String policy) {
    play(
        """
        A connects
        A -> [1, 'lenient', {'x_resumable': true, 'roles': {'callee': {}}}]
        A <- [2, *, {'x_resume_token': $token, ...}]
        B joins lenient
        C joins lenient
        A -> [64, 1, {'invoke': 'POLICY'}, 'com.work']
        A <- [65, 1, $reg]
        B -> [64, 1, {'invoke': 'POLICY'}, 'com.work']
        B <- [65, 1, $reg]
        A is lost
        """
            .replace("POLICY", policy));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "first",
        "roundrobin",
        "random",
        "jump_consistent_hash",
        "queue_least_loaded",
        "queue_least_loaded_sample"
      })
  void callsGoToTheConnectedCallee(String policy) {
    registerAndDetach(policy);
    for (int call = 1; call <= 6; call++) {
      play(
          """
          C -> [48, N, {'rkey': 'key N'}, 'com.work']
          B <- [68, N, $reg, {}]
          B -> [70, N, {}]
          C <- [50, N, {}]
          """
              .replace("N", String.valueOf(call)));
    }
  }

  /** A, which is resumable, is the only callee of a procedure that is not shared. */
  private void registerAlone() {
    play(
        """
        A connects
        A -> [1, 'lenient', {'x_resumable': true, 'roles': {'callee': {}}}]
        A <- [2, *, {'x_resume_token': $token, ...}]
        B joins lenient
        C joins lenient
        A -> [64, 1, {}, 'com.work']
        A <- [65, 1, $reg]
        """);
  }

  @Test
  void aRestartedServiceReplacesItsDetachedSession() {
    registerAlone();
    play(
        """
        C -> [48, 1, {}, 'com.work']
        A <- [68, 1, $reg, {}]
        A is lost
        B -> [64, 1, {}, 'com.work']
        B <- [65, 1, $new]
        C <- [8, 48, 1, {}, 'wamp.error.canceled', [*], {'dispatched': 'unknown'}]
        C -> [48, 2, {}, 'com.work']
        B <- [68, 1, $new, {}]
        B -> [70, 1, {}]
        C <- [50, 2, {}]
        A returns
        A -> [1, 'lenient', {'x_resume_token': '$token', 'x_resume_received': 2, 'roles': {'callee': {}}}]
        A <- [3, {...}, 'starling.error.not_resumable']
        B -> [66, 2, $new]
        B <- [67, 2]
        C -> [48, 3, {}, 'com.work']
        C <- [8, 48, 3, {...}, 'wamp.error.no_such_procedure', [*], {...}]
        """);
  }

  @Test
  void aResumedCalleeCannotBeReplaced() {
    registerAlone();
    play("A is lost");
    play(RESUME);
    play(
        """
        B -> [64, 1, {}, 'com.work']
        B <- [8, 64, 1, {}, 'wamp.error.procedure_already_exists', [*]]
        """);
  }

  @PlayedIn(Topology.THREE_NODES_ENCODED)
  void aCalleeThatResumesBeforeAPartitionHealsStays() {
    registerAlone();
    play(
        """
        A is lost
        node 1 loses node 2
        B -> [64, 1, {}, 'com.work']
        B <- [65, 1, $new]
        A connects to node 1
        A -> [1, 'lenient', {'x_resume_token': '$token', 'x_resume_received': 1, 'roles': {'callee': {}}}]
        A <- [2, *, {'x_resumed': true, ...}]
        node 1 finds node 2
        B <- [67, 0, {'registration': $new, ...}]
        C -> [48, 1, {}, 'com.work']
        A <- [68, 1, $reg, {}]
        A -> [70, 1, {}]
        C <- [50, 1, {}]
        A -> [66, 2, $reg]
        A <- [67, 2]
        C -> [48, 2, {}, 'com.work']
        C <- [8, 48, 2, {...}, 'wamp.error.no_such_procedure', [*], {...}]
        """);
  }

  @PlayedIn(Topology.THREE_NODES_ENCODED)
  void aCalleeThatIsStillDetachedWhenAPartitionHealsGivesWay() {
    registerAlone();
    play(
        """
        node 1 loses node 2
        B -> [64, 1, {}, 'com.work']
        B <- [65, 1, $new]
        A is lost
        node 1 finds node 2
        C -> [48, 1, {}, 'com.work']
        B <- [68, 1, $new, {}]
        B -> [70, 1, {}]
        C <- [50, 1, {}]
        C -> [48, 2, {}, 'wamp.session.count']
        C <- [50, 2, {}, [2]]
        """);
  }

  @Test
  void aResumedCalleeGetsCallsAgain() {
    registerAndDetach("first");
    play(RESUME);
    play(
        """
        C -> [48, 1, {}, 'com.work']
        A <- [68, 1, $reg, {}]
        A -> [70, 1, {}]
        C <- [50, 1, {}]
        """);
  }

  @Test
  void callsWaitIfNoOtherCalleeIsLeft() {
    registerAndDetach("roundrobin");
    play(
        """
        B -> [66, 2, $reg]
        B <- [67, 2]
        C -> [48, 1, {}, 'com.work']
        C <- nothing
        """);
    play(RESUME);
    play(
        """
        A <- [68, 1, $reg, {}]
        A -> [70, 1, {}]
        C <- [50, 1, {}]
        """);
  }

  /** A, the only worker, has an idempotent call and an ordinary one when its connection breaks. */
  private void strandTwoCalls() {
    registerWorker();
    play(
        """
        C -> [48, 1, {'x_idempotent': true}, 'com.work', [7]]
        A <- [68, 1, $reg, {}, [7]]
        C -> [48, 2, {}, 'com.work']
        A <- [68, 2, $reg, {}]
        A is lost
        after 3000 ms
        C <- nothing
        """);
    registerReplacement();
  }

  private void registerWorker() {
    play(
        """
        A connects
        A -> [1, 'lenient', {'x_resumable': true, 'roles': {'callee': {'features': {'call_canceling': true}}}}]
        A <- [2, *, {'x_resume_token': $token, ...}]
        B joins lenient
        C joins lenient
        A -> [64, 1, {'invoke': 'roundrobin'}, 'com.work']
        A <- [65, 1, $reg]
        """);
  }

  private void registerReplacement() {
    play("B -> [64, 1, {'invoke': 'roundrobin'}, 'com.work']");
    play("B <- [65, 1, $reg]");
  }

  @Test
  void onlyAnIdempotentCallMovesToTheReplacement() {
    strandTwoCalls();
    play("after 2100 ms");
    play("B <- [68, 1, $reg, {}, [7]]");
    play(RESUME.replace("received': 1", "received': 3"));
    play(
        """
        A <- [69, 1, {'mode': 'killnowait'}]
        A -> [70, 1, {}, ['late']]
        A -> [70, 2, {}]
        C <- [50, 2, {}]
        B -> [70, 1, {}, ['moved']]
        C <- [50, 1, {}, ['moved']]
        """);
  }

  @Test
  void aMovedCallWaitsForRoomAtABusyReplacement() {
    registerWorker();
    play(
        """
        C -> [48, 1, {'x_idempotent': true}, 'com.work', [7]]
        A <- [68, 1, $reg, {}, [7]]
        A is lost
        B -> [64, 1, {'invoke': 'roundrobin', 'concurrency': 1}, 'com.work']
        B <- [65, 1, $reg]
        C -> [48, 2, {}, 'com.work']
        B <- [68, 1, $reg, {}]
        after 2100 ms
        after 5000 ms
        C <- nothing
        B -> [70, 1, {}]
        C <- [50, 2, {}]
        B <- [68, 2, $reg, {}, [7]]
        B -> [70, 2, {}]
        C <- [50, 1, {}]
        """);
  }

  @Test
  void anIdempotentCallIsCanceledIfNoReplacementComes() {
    registerAlone();
    play(
        """
        C -> [48, 1, {'x_idempotent': true}, 'com.work']
        A <- [68, 1, $reg, {}]
        A is lost
        after 31000 ms
        after 2100 ms
        C <- [8, 48, 1, {}, 'wamp.error.canceled', [*], {'dispatched': 'unknown'}]
        """);
  }

  @Test
  void aCalleeThatResumesInTimeKeepsItsCalls() {
    strandTwoCalls();
    play(RESUME.replace("received': 1", "received': 3"));
    play(
        """
        after 5000 ms
        A -> [70, 1, {}]
        C <- [50, 1, {}]
        A -> [70, 2, {}]
        C <- [50, 2, {}]
        """);
  }

  @Test
  void aCalleeNeverStartsACallThatHasMoved() {
    strandTwoCalls();
    play(
        """
        after 2100 ms
        B <- [68, 1, $reg, {}, [7]]
        B -> [70, 1, {}]
        C <- [50, 1, {}]
        A returns
        A -> [1, 'lenient', {'x_resume_token': '$token', 'x_resume_received': 1, 'roles': {'callee': {}}}]
        A <- [3, {...}, 'starling.error.not_resumable']
        C <- [8, 48, 2, {}, 'wamp.error.canceled', ...]
        """);
  }

  @Test
  void aCallerThatRetriesGetsAnErrorOnceThereIsAReplacement() {
    registerWorker();
    play(
        """
        C -> [48, 1, {'x_caller_retries': true}, 'com.work']
        A <- [68, 1, $reg, {}]
        A is lost
        after 3000 ms
        C <- nothing
        """);
    registerReplacement();
    play("after 2100 ms");
    play("C <- [8, 48, 1, {}, 'wamp.error.canceled', [*], {'dispatched': 'unknown'}]");
  }

  @Test
  void anIdempotentCallMovesToARestartedService() {
    registerAlone();
    play(
        """
        C -> [48, 1, {'x_idempotent': true}, 'com.work', [7]]
        A <- [68, 1, $reg, {}, [7]]
        A is lost
        B -> [64, 1, {}, 'com.work']
        B <- [65, 1, $new]
        after 100 ms
        B <- [68, 1, $new, {}, [7]]
        B -> [70, 1, {}]
        C <- [50, 1, {}]
        """);
  }
}
