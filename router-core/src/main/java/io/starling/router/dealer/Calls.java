package io.starling.router.dealer;

import io.starling.router.dealer.PendingCall.Chunk;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.policy.RetryBudget.Cause;
import io.starling.router.port.Counter;
import io.starling.router.port.Fate;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Resource;
import io.starling.router.port.SendResult;
import io.starling.router.realm.Errors;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Cancel;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The open calls of the callers on one loop, from their {@linkplain CallAdmission admission} to
 * their single final answer.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class Calls {

  private final Loop loop;
  private final Rules rules;
  private final Procedures procedures;
  private final CallRerouting rerouting;
  private final CalleeMail callees;
  private final Offers offers;
  private final EndedCalls ended;
  private final CallTimeouts timeouts;
  private final CallChunks chunks;
  private final BondyAttempts attempts;
  private final CallTrace trace;
  private final CalleeBreakers breakers;
  private final PolicyLookup lookup;
  private final VacancyQuestions vacancies;
  private final MetaProcedures meta;

  /** Created for the first call that has a policy. */
  private @Nullable PolicyOffers policies;

  /** The last answered call. It has already ended if the link fails to send the answer. */
  private @Nullable Uri answeredProcedure;

  private long answeredSession;
  private long answeredRequest;

  Calls(
      Loop loop,
      Rules rules,
      Procedures procedures,
      CalleeMail callees,
      PolicyLookup lookup,
      VacancyQuestions vacancies,
      MetaProcedures meta) {
    this.meta = meta;
    this.lookup = lookup;
    this.vacancies = vacancies;
    this.loop = loop;
    this.rules = rules;
    this.procedures = procedures;
    this.callees = callees;
    this.ended = new EndedCalls(loop, rules, procedures.measured());
    this.timeouts = new CallTimeouts(loop, rules);
    this.chunks = new CallChunks(this, rules, callees);
    this.attempts = new BondyAttempts(this, rules, procedures.bondyOptions, lookup);
    this.trace = new CallTrace(loop, rules.settings().uri());
    this.rerouting = new CallRerouting(loop);
    this.breakers = new CalleeBreakers(loop, rules);
    this.offers = new Offers(loop, rules, procedures, callees, this, rerouting);
  }

  Loop loop() {
    return loop;
  }

  Uri realm() {
    return rules.settings().uri();
  }

  CallTrace trace() {
    return trace;
  }

  CallTimeouts timeouts() {
    return timeouts;
  }

  CallChunks chunks() {
    return chunks;
  }

  BondyAttempts attempts() {
    return attempts;
  }

  Offers offers() {
    return offers;
  }

  PolicyOffers policies() {
    if (policies == null) {
      policies = new PolicyOffers(this, rules, procedures, lookup, vacancies);
    }
    return policies;
  }

  boolean hasPolicies() {
    return policies != null;
  }

  CalleeBreakers breakers() {
    return breakers;
  }

  EndedCalls ended() {
    return ended;
  }

  /** Passes a call to a built-in procedure or a connector, which may answer later. */
  void answerItself(PendingCall call, Call request) {
    Call traced = CallTrace.within(call.span(), request);
    meta.handle(call.caller.peer, traced, new MetaAnswers(this, call));
  }

  // ------------------------------------------------------------------------- ending early

  /** Handles CANCEL, and ignores it if the call is not open. */
  void cancel(Participant caller, Cancel request) {
    PendingCall call = caller.call(request.request());
    if (call == null || call.killed) {
      return;
    }
    if (call.isCancelableOnlyWhileWaiting()) {
      PolicyCall policy = call.policy();
      if (policy != null) {
        policies().withdraw(policy);
      }
      return;
    }
    loop.count(Counter.CALLS_CANCELED);
    CancelMode mode = canInterrupt(call) ? request.mode() : CancelMode.SKIP;
    if (mode == CancelMode.KILL) {
      call.killed = true;
    } else {
      if (call.callee != null && timeouts.isAboutToExpire(call)) {
        // The caller's own timer has won the race, and the callee is just as slow.
        PolicyCall policy = call.policy();
        if (policy != null) {
          policies().canceledAtDeadline(policy);
        }
        breakers.timedOut(call);
      }
      finish(call, WampUris.CANCELED, "cancelled by the caller");
    }
    release(call, mode == CancelMode.SKIP ? null : mode);
  }

  void interrupt(Participant caller, long request) {
    PendingCall call = caller.call(request);
    if (call != null && !call.killed && canInterrupt(call)) {
      call.killed = true;
      release(call, CancelMode.KILL);
    }
  }

  private static boolean canInterrupt(PendingCall call) {
    return call.callee != null && call.callee.has(Feature.CALL_CANCELING);
  }

  /** Releases the callee of an ended call. Interrupts it, if possible and not yet done. */
  void giveUp(PendingCall call) {
    release(call, canInterrupt(call) && !call.killed ? CancelMode.KILLNOWAIT : null);
  }

  /** Tells the callee that the caller has stopped waiting, optionally with an INTERRUPT. */
  void release(PendingCall call, @Nullable CancelMode interrupt) {
    if (call.callee != null) {
      callees.release(call, call.callee, interrupt);
    }
  }

  void timedOut(PendingCall call) {
    loop.count(Counter.CALL_TIMEOUTS);
    PolicyCall policy = call.policy();
    if (policy != null && policies().timedOut(policy)) {
      return;
    }
    breakers.timedOut(call);
    if (attempts.repeat(call, Cause.REFUSAL)) {
      return;
    }
    finish(call, WampUris.TIMEOUT, "no answer within the call's time limit");
    if (call.bondy() != null && call.caller.peer.link().isWampTransport()) {
      release(call, null); // Bondy lets the callee finish.
    } else {
      giveUp(call);
    }
  }

  /** Answers the calls of a session that the router is about to end. */
  void answer(Participant caller) {
    for (PendingCall call : caller.takeCalls()) {
      finish(call, WampUris.CANCELED, Errors.dispatchedUnknown("the caller's session is closing"));
      giveUp(call);
    }
  }

  /** Ends the calls of a leaving session. */
  void leave(Participant caller) {
    caller.takeCalls().forEach(this::drop);
  }

  /** Ends a call without an answer. */
  void drop(PendingCall call) {
    end(call);
    call.span().end(WampUris.CANCELED.text());
    giveUp(call);
  }

  // --------------------------------------------------------------------------- the answer

  /** Handles an answer from the callee. */
  void answered(PendingCall call, Answer answer) {
    if (call.done) {
      return;
    }
    breakers.answered(call, answer);
    if (!answer.progress()) {
      invocationEnded(call, answer instanceof Answer.Failure(Error error) ? error.error() : null);
    }
    Peer caller = call.caller.peer;
    if (answer.unavailable()
        && call.callee != null
        && !call.callee.options.isLastResort()
        && rerouting.allows(call, call.callee)) {
      offers.reroute(call, call.callee);
    } else if ((answer.isGivenUpBy(call.callee) && goesOn(call)) || asksNextResort(call, answer)) {
      return;
    } else if (!caller.supports(Role.CALLER, answer.passthru())) {
      finish(
          call,
          WampUris.FEATURE_NOT_SUPPORTED,
          "the result is a passthru payload, but the caller did not announce"
              + " payload_passthru_mode");
      giveUp(call);
    } else if (!answer.progress()) {
      end(call);
      ended.add(call, answer);
      deliver(call, answer.toMessage(call.request));
    } else if (caller.link().isAbove(rules.limits().outboundSoft())) {
      finish(call, WampUris.CANCELED, "the caller is not reading its progressive results");
      giveUp(call);
    } else {
      call.progressed = true;
      timeouts.restart(call);
      deliver(call, answer.toMessage(call.request));
    }
  }

  private void invocationEnded(PendingCall call, @Nullable Uri error) {
    PolicyCall policy = call.policy();
    if (policy != null) {
      policies().invocationEnded(policy, error);
    }
  }

  void deliver(PendingCall call, Message answer) {
    call.caller.peer.send(answer);
    answeredProcedure = call.procedure;
    answeredSession = call.caller.peer.id();
    answeredRequest = call.request;
    if (loop.isObserved(realm())) {
      loop.tell(
          new Passage(
              realm(), call.procedure, answer, call.answerer(), call.from(), Fate.DELIVERED));
    }
  }

  /** Called when a RESULT or ERROR could not be sent. The caller gets a router error instead. */
  void undelivered(Participant caller, long request, SendResult why) {
    Error error = unsendable(request, why, "the result");
    PendingCall open = caller.call(request);
    if (open == null) {
      ended.addUntimed(caller, error.error());
      boolean isLast = caller.peer.id() == answeredSession && request == answeredRequest;
      Uri procedure = isLast ? answeredProcedure : null;
      loop.lost(new Passage(realm(), procedure, error, Party.ROUTER, caller.peer.party()));
      caller.peer.send(error);
    } else {
      finish(open, error);
      giveUp(open);
    }
  }

  static Error unsendable(long request, SendResult why, String what) {
    return why == SendResult.TOO_LONG
        ? Errors.of(
            MessageType.CALL,
            request,
            WampUris.PAYLOAD_SIZE_EXCEEDED,
            what + " exceeds its receiver's message size limit")
        : Errors.of(
            MessageType.CALL,
            request,
            WampUris.INVALID_ARGUMENT,
            what + " has a value that its receiver's serializer cannot encode");
  }

  /** Retries a call whose callee is gone, so it may run twice. Returns false if it cannot. */
  private boolean goesOn(PendingCall call) {
    Callee gone = call.callee;
    return attempts.repeat(call, Cause.LOSS)
        || (gone != null
            && call.isIdempotent()
            && rerouting.allows(call, gone)
            && move(call, gone));
  }

  private boolean move(PendingCall call, Callee gone) {
    Duration wait = StrandedCalls.waitForReplacement(gone, procedures);
    Payload payload = rerouting.kept(call);
    return (wait.isZero() || payload == null)
        ? offers.retry(call, gone, Cause.LOSS)
        : policies().moveOrWait(call, gone, payload, wait);
  }

  /**
   * Tries the next last-resort callee, such as a bridge, if this one has no available callee on its
   * other side. The caller gets the last one's answer.
   */
  private boolean asksNextResort(PendingCall call, Answer answer) {
    Callee asked = call.callee;
    return asked != null
        && (answer.unknown() || answer.unavailable())
        && asked.options.isLastResort()
        && rerouting.allows(call, asked)
        && offers.retry(call, asked, Cause.REFUSAL);
  }

  /** Returns whether a call should stop waiting for its detached callee, and go to another one. */
  boolean mayTakeBack(PendingCall call, Callee detached) {
    return !call.done
        && call.callee == detached
        && (call.isRetriedByCaller() || rerouting.canRepeat(call, detached))
        && PolicyChoice.any(
            procedures.find(detached.options, detached.uri),
            other ->
                other != detached && PolicyChoice.isConnected(other) && !call.wasRejectedBy(other));
  }

  /** Called when the callee's session left before it answered. */
  void abandoned(PendingCall call) {
    invocationEnded(call, WampUris.CANCELED);
    if (!call.done && !goesOn(call)) {
      Departure departure = Departure.of(call.callee);
      finish(call, departure.error(), departure.payload());
    }
  }

  /** Called when the callee's node becomes unreachable. The callee may have been invoked. */
  void lost(PendingCall call, RemoteCallee callee) {
    invocationEnded(call, WampUris.NETWORK_FAILURE);
    if (!call.done && !goesOn(call)) {
      loop.count(Counter.CALLS_LOST);
      finish(
          call,
          WampUris.NETWORK_FAILURE,
          Payload.of(
              List.of("the callee's node is no longer reachable: " + callee.node.name()),
              Map.of("dispatched", "unknown", "node", callee.node.name())));
    }
  }

  /** Called when an internal error occurred while routing the call or its answer. */
  void failed(PendingCall call) {
    if (!call.done) {
      finish(call, WampUris.INTERNAL_ERROR, "the router failed while it handled the call");
    }
  }

  /** Ends a call because its next chunk is refused. */
  void refuseChunk(Participant caller, long request, Uri error, Payload payload) {
    PendingCall call = caller.call(request);
    if (call != null) {
      finish(call, error, payload);
      giveUp(call);
    }
  }

  /** Ends the call with a router error. */
  void finish(PendingCall call, Uri error, String text) {
    finish(call, error, Payload.of(text));
  }

  void finish(PendingCall call, Uri error, Payload payload) {
    finish(call, new Error(MessageType.CALL, call.request, ErrorDetails.DEFAULT, error, payload));
  }

  void finish(PendingCall call, Error answer) {
    end(call);
    ended.addError(call, answer.error());
    loop.lost(new Passage(realm(), call.procedure, answer, call.answerer(), call.from()));
    call.caller.peer.send(answer);
  }

  void end(PendingCall call) {
    endAttempt(call);
    call.caller.removeCall(call);
    call.caller.peer.leave(Resource.CALLS, CallSize.of(call.procedure, call.options));
  }

  /** Releases what one attempt holds. The call keeps its slot in the caller's session. */
  void endAttempt(PendingCall call) {
    call.done = true;
    callees.forget(call);
    for (Chunk chunk : call.takeParked()) {
      call.caller.peer.letGo(chunk.payload().size());
      chunk.payload().release();
    }
    rerouting.forget(call);
    CallExtras extras = call.extrasIfAny();
    if (extras != null) {
      loop.timers().cancel(extras);
      extras.releaseSessionInfo();
      if (extras.policy != null) {
        policies().callEnded(extras.policy);
      }
      if (extras.onEnd != null) {
        extras.onEnd.run();
      }
    }
  }
}
