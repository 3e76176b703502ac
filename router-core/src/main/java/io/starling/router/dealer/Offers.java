package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.policy.RetryBudget.Cause;
import io.starling.router.port.Counter;
import io.starling.router.port.Rejection;
import io.starling.router.realm.Errors;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import org.jspecify.annotations.Nullable;

/**
 * Finds the callee that takes a call: offers it to one after the other, each at most once, and goes
 * on when one elsewhere did not take it or one that was invoked is unavailable.
 *
 * <p>Threads: belongs to one loop, that of the caller.
 */
final class Offers {

  private final Loop loop;
  private final Rules rules;
  private final Procedures procedures;
  private final CalleeMail callees;
  private final Calls calls;
  private final CallRerouting rerouting;
  private final CalleeChoice choice;
  private final CalleeBreakers breakers;

  Offers(
      Loop loop,
      Rules rules,
      Procedures procedures,
      CalleeMail callees,
      Calls calls,
      CallRerouting rerouting) {
    this.loop = loop;
    this.rules = rules;
    this.procedures = procedures;
    this.callees = callees;
    this.calls = calls;
    this.rerouting = rerouting;
    this.choice = new CalleeChoice(loop.random());
    this.breakers = calls.breakers();
  }

  /**
   * Offers a call to one callee after the other until one on this loop takes it, one elsewhere is
   * asked, or none is left.
   */
  void offer(PendingCall call, Registration registration, Payload payload) {
    while (true) {
      Callee callee = choice.choose(registration, call);
      if (callee == null) {
        finishRejected(call);
        return;
      }
      Rejection rejection = offerTo(call, registration, callee, payload);
      if (rejection == null) {
        return;
      }
      call.extras().reject(callee, rejection);
    }
  }

  /** Offers a call to one callee. Returns why it has refused at once, or null. */
  @Nullable Rejection offerTo(
      PendingCall call, Registration registration, Callee callee, Payload payload) {
    if (call.bondy() != null) {
      Rejection refusal = CallerSessionInfo.prepare(call, callee, !rules.forbidsDisclosure());
      if (refusal != null) {
        return refusal;
      }
    }
    if (!breakers.admit(call, callee)) {
      return Rejection.CIRCUIT_OPEN;
    }
    prepare(call, callee);
    rerouting.prepare(call, registration, callee, payload);
    callee.burdened();
    Rejection rejection = callees.offer(call, callee, payload);
    if (rejection != null) {
      callee.unburdened();
    } else if (callees.isHere(callee)) {
      calls.chunks().taken(call, callee);
    }
    return rejection;
  }

  private void prepare(PendingCall call, Callee callee) {
    call.callee = callee;
    call.ofCallee = Long.MAX_VALUE;
    call.receiveProgress = call.options.receiveProgress() && mayProgress(callee);
    call.told =
        call.told.disclosing(
            call.disclosed
                    || rules.wantsDisclosure(
                        callee.options.discloseCaller(), callee.options.hidesCaller())
                ? call.caller.peer.discloser()
                : null);
    if (call.timeoutMillis() > 0) {
      limitTime(call, callee);
    }
  }

  private void limitTime(PendingCall call, Callee callee) {
    boolean forwarded =
        callee.options.forwardTimeout()
            && !call.hasDeadline()
            && callee.has(Feature.CALL_TIMEOUT)
            && call.rejection() != Rejection.DECLINED;
    CallExtras extras = call.extras();
    extras.forwardedTimeoutMillis =
        forwarded ? Math.max(1, calls.timeouts().limitMillis(call) - call.waitedMillis()) : 0;
    if (forwarded) {
      loop.timers().cancel(extras);
    } else if (extras.policy != null) {
      calls.timeouts().resume(call);
    } else if (!extras.isScheduled()) {
      calls.timeouts().start(call);
    }
  }

  /**
   * The specification wants call canceling announced as well; deployed callees that send progress
   * often announce progressive results alone.
   */
  private boolean mayProgress(Callee callee) {
    return callee.has(Feature.PROGRESSIVE_CALL_RESULTS)
        && (!rules.settings().strictRoles() || callee.has(Feature.CALL_CANCELING));
  }

  /** Called when a callee elsewhere did not take the call. */
  void rejected(PendingCall call, Callee callee, Rejection rejection, Payload payload) {
    if (call.done) {
      return;
    }
    PolicyCall policy = call.policy();
    if (call.killed) {
      calls.finish(call, WampUris.CANCELED, "the call was cancelled before a callee was invoked");
    } else if (policy != null) {
      calls.policies().rejected(policy, callee, rejection, payload);
    } else {
      call.extras().reject(callee, rejection);
      offerAgain(call, callee, payload);
    }
  }

  private void offerAgain(PendingCall call, Callee last, Payload payload) {
    Registration present = procedures.find(last.options, last.uri);
    Registration next = present != null ? present : procedures.match(call.procedure);
    if (next == null) {
      finishRejected(call);
    } else {
      offer(call, next, payload);
    }
  }

  /** Offers a call whose callee is unavailable to the others of the same registration. */
  void reroute(PendingCall call, Callee callee) {
    if (!retry(call, callee, Cause.REFUSAL)) {
      finishRejected(call);
    }
  }

  /**
   * Offers the call to another callee; false when there is none, and the call is then left without
   * an answer.
   */
  boolean retry(PendingCall call, Callee callee, Cause cause) {
    Registration registration = procedures.find(callee.options, callee.uri);
    Payload payload = rerouting.kept(call);
    boolean hasAlternative =
        PolicyChoice.any(registration, other -> other != callee && !call.wasRejectedBy(other));
    PolicyCall policy = call.policy();
    if (policy != null
        && payload != null
        && (hasAlternative || !callee.options.isLastResort())
        && calls.policies().retry(policy, callee, payload, cause, hasAlternative)) {
      return true;
    }
    call.decline(callee);
    if (policy != null || registration == null || payload == null || !hasAlternative) {
      return false;
    }
    loop.count(Counter.CALLS_REROUTED);
    offer(call, registration, payload);
    return true;
  }

  private void finishRejected(PendingCall call) {
    Rejection found = call.rejection();
    Rejection reason = found == null ? Rejection.GONE : found;
    if (reason.error().equals(WampUris.UNAVAILABLE)) {
      loop.count(Counter.CALLS_REFUSED_UNAVAILABLE);
    }
    calls.finish(
        call,
        reason == Rejection.DECLINED
            ? Errors.of(MessageType.CALL, call.request, reason.error(), reason.text())
            : Errors.notDispatched(call.request, reason.error(), reason.text()));
  }
}
