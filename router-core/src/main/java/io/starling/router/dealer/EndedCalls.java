package io.starling.router.dealer;

import io.starling.router.diagnostics.traffic.MeasuredProcedures;
import io.starling.router.diagnostics.traffic.SlowCalls.SlowCall;
import io.starling.router.diagnostics.traffic.Traffic;
import io.starling.router.loop.Loop;
import io.starling.router.port.CallTimes;
import io.starling.router.port.CallTimes.Outcome;
import io.starling.router.port.Principal;
import io.starling.router.realm.ReservedUris;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Error;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * Records the durations and errors of ended calls, and reports slow ones.
 *
 * <p>Threads: belongs to the caller's loop; {@link #times} may be read anywhere.
 */
final class EndedCalls {

  private static final String ANONYMOUS = "anonymous";

  private final Loop loop;
  private final Rules rules;
  private final MeasuredProcedures measured;
  private final CallTimes times = new CallTimes();

  EndedCalls(Loop loop, Rules rules, MeasuredProcedures measured) {
    this.measured = measured;
    this.loop = loop;
    this.rules = rules;
  }

  CallTimes times() {
    return times;
  }

  /** Counts a call that was refused before it was opened. */
  void addRefused(Participant caller, Uri procedure, Uri error) {
    addUntimed(caller, error);
    if (measured.isSelected(procedure)) {
      measured.countsOf(procedure, null).add(true);
    }
  }

  /** Counts an error without recording a duration. */
  void addUntimed(Participant caller, Uri error) {
    loop.counters().addCallError(error);
    caller.peer.callFailed();
  }

  /** Adds a call that has its final answer. */
  void add(PendingCall call, Answer answer) {
    if (answer instanceof Answer.Failure(Error error)) {
      addError(call, error.error());
    } else {
      addResult(call);
    }
  }

  void addError(PendingCall call, Uri error) {
    loop.counters().addCallError(error);
    call.caller.peer.callFailed();
    call.span().end(error.text());
    add(call, Outcome.ERROR);
  }

  void addResult(PendingCall call) {
    call.span().end(null);
    add(call, Outcome.RESULT);
  }

  private void add(PendingCall call, Outcome outcome) {
    long time = Math.max(0, loop.now() - call.begun);
    long ofCallee = Math.clamp(call.ofCallee, 0, time);
    // Many built-in procedures wait on purpose, such as a trace or the wait for a task.
    boolean isBuiltIn = call.callee == null && ReservedUris.contain(call.procedure);
    if (!isBuiltIn) {
      times.add(outcome, ofCallee, time - ofCallee);
    }
    if (call.callee != null) {
      addToCaller(call, outcome, time);
    } else {
      addToSplit(call, outcome);
    }
    if (measured.isSelected(call.procedure)) {
      addToProcedure(call, outcome, time);
    }
    if (loop.slowCalls().isSlow(time) && !(isBuiltIn && call.progressed)) {
      tell(call, time, ofCallee);
    }
  }

  /** Counts a connector's call for the label value whose share it was. */
  private void addToSplit(PendingCall call, Outcome outcome) {
    CallExtras extras = call.extrasIfAny();
    PolicyCall state = extras == null ? null : extras.leftPolicy;
    if (state != null) {
      long nanos = loop.now() - state.offeredAt;
      state.counts.addInvocation(state.variant, outcome == Outcome.RESULT, nanos);
    }
  }

  private void addToProcedure(PendingCall call, Outcome outcome, long time) {
    MeasuredProcedures.Counts counts = measured.countsOf(call.procedure, servedAs(call));
    counts.add(outcome == Outcome.ERROR);
    counts.times().add(time);
  }

  /** Only a policy opens a call of a procedure that has no registration and is not built in. */
  private static @Nullable Uri servedAs(PendingCall call) {
    if (call.callee != null) {
      return call.callee.uri;
    }
    return call.policy() == null ? call.procedure : null;
  }

  /** Anonymous sessions count as one user, because each of them has a name of its own. */
  private void addToCaller(PendingCall call, Outcome outcome, long time) {
    Principal caller = call.caller.peer.principal();
    String user = caller.authmethod().equals(ANONYMOUS) ? ANONYMOUS : caller.authid();
    long now = loop.now();
    Traffic traffic = loop.traffic().ofCaller(rules.settings().uri(), user, call.procedure, now);
    if (traffic != null) {
      traffic.addCall(time, outcome == Outcome.ERROR, now);
    }
  }

  private void tell(PendingCall call, long time, long ofCallee) {
    loop.slowCalls()
        .add(
            new SlowCall(
                rules.settings().uri(),
                call.procedure,
                call.from().toString(),
                call.answerer().toString(),
                time,
                ofCallee),
            loop.now());
  }
}
