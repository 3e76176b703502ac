package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.policy.CallPolicy;
import io.starling.router.policy.CallPolicy.Retries;
import io.starling.router.policy.CallPolicy.Waiting;
import io.starling.router.policy.PolicyCounts;
import io.starling.router.port.MemoryHolder;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Calls of {@code com.} can wait for a second, four at a time. A calls, and B is the callee. */
class WaitingCallScenarioTest extends ScenarioTest {

  private static final Uri REALM = Uri.of("lenient");

  @BeforeEach
  void join() {
    setPolicy(null);
    play("A joins lenient\nB joins lenient");
  }

  @AfterEach
  void noMemoryIsHeld() {
    assertThat(scenario().values().budget().usage())
        .noneMatch(usage -> usage.holder() == MemoryHolder.WAITING_CALLS);
  }

  private void setPolicy(@Nullable Boolean idempotent) {
    Waiting waiting = new Waiting(Duration.ofSeconds(1), 4);
    CallPolicy policy =
        new CallPolicy(
            "all",
            MatchPolicy.PREFIX,
            Uri.of("com."),
            waiting,
            idempotent,
            Retries.DEFAULT,
            null,
            Duration.ZERO,
            null);
    scenario().policies().set(REALM, List.of(policy));
  }

  @Test
  void callsWaitForTheirCalleeInOrderAndBlockNoOtherProcedure() {
    play(
        """
        A -> [48, 1, {}, 'com.absent']
        A -> [48, 2, {}, 'com.p', ['first']]
        A -> [48, 3, {}, 'com.p', ['second']]
        B -> [64, 1, {}, 'com.p']
        B <- [65, 1, $r]
        A -> [48, 4, {}, 'com.p', ['third']]
        B <- [68, 1, $r, {}, ['first']]
        B <- [68, 2, $r, {}, ['second']]
        B <- [68, 3, $r, {}, ['third']]
        after 1100 ms
        A <- [8, 48, 1, {}, 'wamp.error.no_such_procedure', *, {'dispatched': 'no'}]
        """);
  }

  @Test
  void callersTakeTurnsAtABusyCallee() {
    play(
        """
        C joins lenient
        B -> [64, 1, {'concurrency': 1}, 'com.p']
        B <- [65, 1, $r]
        A -> [48, 1, {}, 'com.p', ['a1']]
        A -> [48, 2, {}, 'com.p', ['a2']]
        A -> [48, 3, {}, 'com.p', ['a3']]
        C -> [48, 1, {}, 'com.p', ['c1']]
        B <- [68, 1, $r, {}, ['a1']]
        B <- nothing
        B -> [70, 1, {}]
        B <- [68, 2, $r, {}, ['a2']]
        B -> [70, 2, {}]
        B <- [68, 3, $r, {}, ['c1']]
        B -> [70, 3, {}]
        B <- [68, 4, $r, {}, ['a3']]
        A <- [50, 1, {}]
        A <- [50, 2, {}]
        C <- [50, 1, {}]
        """);
  }

  @Test
  void aWaitingCallObeysCancelTimeoutAndPermissions() {
    play(
        """
        A -> [48, 1, {}, 'com.p']
        A -> [48, 2, {'timeout': 100}, 'com.p']
        A -> [48, 3, {}, 'com.p']
        A -> [49, 1, {'mode': 'kill'}]
        A <- [8, 48, 1, {}, 'wamp.error.canceled', ...]
        after 120 ms
        A <- [8, 48, 2, {}, 'wamp.error.timeout', *, {'dispatched': 'no'}]
        """);
    scenario().authorizer().deny("a CALL com.p EXACT");
    play(
        """
        B -> [64, 1, {}, 'com.p']
        B <- [65, 1, $r]
        after 70 ms
        A <- [8, 48, 3, {}, 'wamp.error.not_authorized', ...]
        """);
  }

  @Test
  void aCallCanBeCancelableOnlyWhileItWaits() {
    play(
        """
        B -> [64, 1, {'concurrency': 1}, 'com.p']
        B <- [65, 1, $r]
        A -> [48, 1, {'x_cancel_waiting_only': true}, 'com.p']
        A -> [48, 2, {'x_cancel_waiting_only': true}, 'com.p']
        A -> [48, 3, {}, 'com.p', ['last']]
        B <- [68, 1, $r, {}]
        A -> [49, 1, {'mode': 'killnowait'}]
        A -> [49, 2, {'mode': 'killnowait'}]
        A <- [8, 48, 2, {}, 'wamp.error.canceled', *, {'dispatched': 'no'}]
        B <- nothing
        B -> [70, 1, {}]
        A <- [50, 1, {}]
        B <- [68, 2, $r, {}, ['last']]
        """);
  }

  @Test
  void aCallThatWasCanceledTooLateDoesNotWaitForAnotherCallee() {
    setPolicy(true);
    play(
        """
        B -> [64, 1, {}, 'com.p']
        B <- [65, 1, $r]
        A -> [48, 1, {'x_cancel_waiting_only': true}, 'com.p']
        B <- [68, 1, $r, {}]
        A -> [49, 1, {'mode': 'killnowait'}]
        B is lost
        A <- [8, 48, 1, {}, 'wamp.error.canceled', ...]
        """);
  }

  @Test
  void aPolicyIsStarvedWhileAnyOfItsProceduresHasNoCallee() {
    play(
        """
        B -> [64, 1, {'concurrency': 1}, 'com.p']
        B <- [65, 1, $r]
        A -> [48, 1, {}, 'com.absent']
        A -> [48, 2, {}, 'com.p']
        A -> [48, 3, {}, 'com.p']
        B <- [68, 1, $r, {}]
        after 70 ms
        """);
    PolicyCounts counts = scenario().policies().find(REALM, "all").counts();
    assertThat(counts.isStarved()).isTrue();
    play("A -> [49, 1, {}]\nA <- [8, 48, 1, {}, 'wamp.error.canceled', ...]");
    assertThat(counts.isStarved()).isFalse();
    assertThat(counts.waiting()).isOne();
    play("B -> [70, 1, {}]\nA <- [50, 2, {}]\nB <- [68, 2, *, {}]");
  }

  @Test
  void aCalleeThatKeepsTheTimeoutGetsWhatIsLeftOfIt() {
    play(
        """
        A -> [48, 1, {'timeout': 900}, 'com.p']
        B -> [64, 1, {'forward_timeout': true}, 'com.p']
        B <- [65, 1, $r]
        after 400 ms
        B <- [68, 1, $r, {'timeout': 500}]
        """);
  }

  @Test
  void chunksWaitWithTheirCall() {
    play(
        """
        A -> [48, 1, {'progress': true}, 'com.p', [1]]
        A -> [48, 1, {}, 'com.p', [2]]
        B -> [64, 1, {}, 'com.p']
        B <- [65, 1, $r]
        after 70 ms
        B <- [68, 1, $r, {'progress': true}, [1]]
        B <- [68, 1, $r, {}, [2]]
        """);
  }

  @PerNode("the number of waiting calls")
  void aUserWhoFillsThePolicyLeavesRoomForTheCallsOfOthers() {
    for (int request = 1; request <= 4; request++) {
      play("A -> [48, %d, {}, 'com.missing']".formatted(request));
    }
    play(
        """
        C joins lenient
        C -> [48, 1, {}, 'com.p']
        C -> [48, 2, {}, 'com.p']
        C <- [8, 48, 2, {}, 'wamp.error.unavailable', *, {'dispatched': 'no'}]
        A is lost
        B -> [64, 1, {}, 'com.p']
        B <- [65, 1, $r]
        after 70 ms
        B <- [68, 1, $r, {}]
        """);
  }

  @Test
  void aFullQueueShedsNewCallsAndADeletedPolicyLosesNone() {
    for (int request = 1; request <= 5; request++) {
      play("A -> [48, %d, {}, 'com.p']".formatted(request));
    }
    play("A <- [8, 48, 5, {}, 'wamp.error.unavailable', *, {'dispatched': 'no'}]");
    scenario().policies().set(REALM, List.of());
    play("B -> [64, 1, {}, 'com.p']\nB <- [65, 1, $r]\nafter 70 ms");
    play("B <- [68, *, $r, {}]\n".repeat(4));
  }

  @Test
  void onlyAnIdempotentCallSurvivesTheLossOfItsOnlyCallee() {
    play("B -> [64, 1, {}, 'com.p']\nB <- [65, 1, *]\nA -> [48, 1, {}, 'com.p', ['once']]");
    setPolicy(true);
    play(
        """
        A -> [48, 2, {}, 'com.p', ['twice']]
        B <- [68, 1, *, {}, ['once']]
        B <- [68, 2, *, {}, ['twice']]
        B is lost
        A <- [8, 48, 1, {}, 'wamp.error.canceled', ...]
        C joins lenient
        C -> [64, 1, {}, 'com.p']
        C <- [65, 1, *]
        after 70 ms
        C <- [68, 1, *, {}, ['twice']]
        C is lost
        after 1100 ms
        A <- [8, 48, 2, {}, 'wamp.error.no_available_callee', *, {'dispatched': 'unknown'}]
        """);
  }

  @Test
  void aDescriptionMarksAProcedureAsIdempotentWithoutAPolicy() {
    play(
        """
        C joins lenient
        B -> [64, 1, {'invoke': 'first', 'x_description': {'hints': {'idempotent': true}}}, 'org.p']
        B <- [65, 1, *]
        C -> [64, 1, {'invoke': 'first'}, 'org.p']
        C <- [65, 1, *]
        A -> [48, 1, {}, 'org.p', [7]]
        B <- [68, 1, *, {}, [7]]
        B is lost
        C <- [68, 1, *, {}, [7]]
        """);
  }

  @Test
  void invalidLabelsAreRefused() {
    play(
        """
        B -> [64, 1, {'x_labels': {'version': ['v1']}}, 'com.p']
        B <- [8, 64, 1, {}, 'wamp.error.invalid_argument', ...]
        """);
  }
}
