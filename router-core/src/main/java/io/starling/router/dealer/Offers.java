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
 * Finds a callee for a call. It tries each callee at most once, and moves to the next one if a
 * callee rejects the offer, or is invoked and answers that it is unavailable.
 *
 * <p>Threads: belongs to the caller's loop.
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
   * Tries callees until one on this loop takes the call, an offer is sent to another loop or node,
   * or none is left.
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
   * The specification also requires {@code call_canceling}, but deployed callees often announce
   * only progressive results.
   */
  private boolean mayProgress(Callee callee) {
    return callee.has(Feature.PROGRESSIVE_CALL_RESULTS)
        && (!rules.settings().strictRoles() || callee.has(Feature.CALL_CANCELING));
  }

  /** Called when a callee on another loop or node has rejected the call. */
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

  /** Offers a call whose callee is unavailable to the registration's other callees. */
  void reroute(PendingCall call, Callee callee) {
    if (!retry(call, callee, Cause.REFUSAL)) {
      finishRejected(call);
    }
  }

  /**
   * Offers the call to another callee. Returns false, without answering the call, if there is none.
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
