package io.starling.router.dealer;

import io.starling.router.dealer.PendingCall.Chunk;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Counter;
import io.starling.router.port.Fate;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Rejection;
import io.starling.router.port.SendResult;
import io.starling.router.port.Told;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.Interrupt;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.InvocationDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Yield;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The callee's side of calls on one loop: INVOCATION, INTERRUPT, YIELD and the callee's ERROR.
 *
 * <p>Threads: belongs to the callee's loop.
 */
final class Invocations {

  private final Loop loop;
  private final Rules rules;
  private final CallerMail callers;
  private final CallTrace trace;

  Invocations(Loop loop, Rules rules, CallerMail callers) {
    this.loop = loop;
    this.rules = rules;
    this.callers = callers;
    this.trace = new CallTrace(loop, rules.settings().uri());
  }

  Loop loop() {
    return loop;
  }

  Uri realm() {
    return rules.settings().uri();
  }

  /** Returns why a callee currently refuses all calls, or null if it accepts them. */
  @Nullable Rejection refusal(LocalCallee callee) {
    Peer peer = callee.participant.peer;
    if (!callee.active || !peer.isOpen()) {
      return Rejection.GONE;
    }
    if (callee.isBusy() || rules.isBusy(peer, callee.participant.invocationCount())) {
      return Rejection.BUSY;
    }
    if (peer.link().isAbove(rules.limits().outboundSoft())) {
      return Rejection.OVER_BUDGET;
    }
    return null;
  }

  /** Invokes the callee and returns null, or returns why it rejects the call. */
  @Nullable Rejection take(OfferedCall call, LocalCallee callee, Payload payload) {
    Rejection refusal = refusal(callee);
    if (refusal != null) {
      return refusal;
    }
    if (TaskConcurrency.refuses(call, callee)) {
      return Rejection.BUSY;
    }
    if (!supports(callee.participant.peer, call)) {
      return Rejection.UNSUPPORTED;
    }
    call.invocation = callee.participant.addInvocation(call);
    call.taker = callee;
    call.part = trace.part(call);
    call.invokedIn = loop.rounds().present();
    call.invokedAt = loop.now();
    callee.invoked(payload.size(), loop.now());
    invoke(call, callee, payload, call.isProgressive());
    return null;
  }

  private static boolean supports(Peer callee, OfferedCall call) {
    if (!callee.supports(Role.CALLEE, call.told.passthru())) {
      return false;
    }
    return !call.isProgressive()
        || (callee.has(Role.CALLEE, Feature.PROGRESSIVE_CALL_INVOCATIONS)
            && callee.has(Role.CALLEE, Feature.CALL_CANCELING));
  }

  private void invoke(OfferedCall call, LocalCallee callee, Payload payload, boolean more) {
    Invocation message =
        new Invocation(call.invocation, callee.registration, details(call, callee, more), payload);
    callee.participant.peer.send(message);
    if (loop.isObserved(realm())) {
      loop.tell(passage(call, message, call.from(), callee.party(), Fate.DELIVERED));
    }
  }

  private static InvocationDetails details(OfferedCall call, LocalCallee callee, boolean more) {
    Told told = call.told.after(call.part);
    return InvocationDetails.of(
        callee.options.match() == MatchPolicy.EXACT ? null : call.procedure,
        told.disclosed(),
        told.trustlevel(),
        call.receiveProgress,
        more,
        call.forwardedTimeoutMillis(),
        told.passthru(),
        told.attributes());
  }

  /** Takes a later chunk; it is discarded when the invocation has ended. */
  void takeChunk(OfferedCall call, LocalCallee callee, Chunk chunk) {
    if (isInvoked(call, callee)) {
      call.continued = true;
      invoke(call, callee, chunk.payload(), chunk.more());
    }
  }

  private static boolean isInvoked(OfferedCall call, LocalCallee callee) {
    return call.invocation != 0 && callee.participant.invocation(call.invocation) == call;
  }

  /** Called when the caller has stopped waiting, or wants the callee interrupted. */
  void release(OfferedCall call, LocalCallee callee, @Nullable CancelMode interrupt) {
    if (!isInvoked(call, callee)) {
      return;
    }
    if (callee.participant.stranded != null) {
      callee.participant.stranded.released();
    }
    if (interrupt != null) {
      callee.participant.peer.send(new Interrupt(call.invocation, interrupt, null));
    }
    if (interrupt != CancelMode.KILL) {
      TaskConcurrency.released(call, callee);
      end(call, callee, time(call), false);
    }
  }

  /** Ends a detached callee's invocation as if the callee had left. */
  void giveBack(PendingCall call, LocalCallee callee) {
    if (isInvoked(call, callee)) {
      release(call, callee, callee.has(Feature.CALL_CANCELING) ? CancelMode.KILLNOWAIT : null);
      callers.abandon(call);
    }
  }

  /** Returns how long the callee has had a call. */
  private long time(OfferedCall call) {
    return loop.now() - loop.rounds().endOf(call.invokedIn, call.invokedAt);
  }

  private void end(OfferedCall call, LocalCallee callee, long time, boolean isAnswered) {
    callee.participant.removeInvocation(call.invocation);
    callee.finished(time, isAnswered, loop.now());
    call.part.end(null);
    call.ended();
  }

  /** Handles YIELD. */
  void yielded(Participant participant, Yield message) {
    OfferedCall call = invoked(participant, message.request(), "YIELD");
    if (call == null) {
      if (!message.options().progress()) {
        TaskConcurrency.answeredLate(participant, message.request());
      }
      return;
    }
    Passthru passthru = message.options().passthru();
    if (rules.endsForPassthru(participant.peer, Role.CALLEE, passthru, message, "YIELD.Options")) {
      return;
    }
    if (message.options().progress() && !call.receiveProgress) {
      loop.count(Counter.PROGRESS_DROPPED);
    } else {
      answer(call, new Answer.Success(message));
    }
  }

  /** Handles ERROR of type INVOCATION. */
  void error(Participant participant, Error message) {
    OfferedCall call = invoked(participant, message.request(), "ERROR");
    if (call == null) {
      TaskConcurrency.answeredLate(participant, message.request());
      return;
    }
    Passthru passthru = message.details().passthru();
    if (rules.isValid(message.error(), MatchPolicy.EXACT)) {
      if (!rules.endsForPassthru(
          participant.peer, Role.CALLEE, passthru, message, "ERROR.Details")) {
        answer(call, new Answer.Failure(message));
      }
    } else if (rules.settings().strictMessages()) {
      participant.peer.violate("ERROR.Error: not a valid URI");
    } else {
      loop.count(Counter.MESSAGES_MALFORMED);
      answer(call, new Answer.Failure(named(message)));
    }
  }

  /**
   * Converts an error with an invalid URI to a runtime error, with that string as its first
   * argument. Many libraries send an exception's message instead of a URI.
   */
  private Error named(Error message) {
    List<Object> args = new ArrayList<>();
    args.add(message.error().text());
    Map<String, Object> kwargs = Map.of();
    try {
      if (message.details().passthru() == null) {
        ValueBound bound = new ValueBound();
        args.addAll(loop.payloads().args(message.payload(), bound));
        kwargs = loop.payloads().kwargs(message.payload(), bound);
      }
    } catch (ProtocolViolation _) {
      // Omit an unparsable payload; the string still describes the error.
    }
    return new Error(
        MessageType.INVOCATION,
        message.request(),
        ErrorDetails.DEFAULT,
        WampUris.RUNTIME_ERROR,
        Payload.of(args, kwargs));
  }

  /** Returns an open invocation, or null. An id that was never sent is a protocol violation. */
  private static @Nullable OfferedCall invoked(Participant participant, long id, String message) {
    OfferedCall call = participant.invocation(id);
    if (call == null && !participant.wasInvoked(id)) {
      participant.peer.violate(
          message + ".Request: the router never sent an invocation with the id " + id);
    }
    return call;
  }

  private Passage passage(OfferedCall call, Message message, Party from, Party to, Fate fate) {
    return new Passage(rules.settings().uri(), call.procedure, message, from, to, fate);
  }

  private void answer(OfferedCall call, Answer answer) {
    LocalCallee callee = call.taker;
    if (loop.isObserved(realm()) && callee != null) {
      loop.tell(passage(call, answer.message(), callee.party(), call.from(), Fate.RECEIVED));
    }
    if (answer instanceof Answer.Failure(Error error)) {
      call.part.end(error.error().text());
    }
    if (!answer.progress() && callee != null) {
      call.ofCallee = time(call);
      end(call, callee, call.ofCallee, answer instanceof Answer.Success);
      if (callee.isBridge) {
        callee.bridged(call.procedure, answer);
      }
    }
    callers.answer(call, answer);
  }

  /**
   * Called when an INVOCATION could not be sent. The caller gets an ERROR, and a callee that has
   * earlier chunks is interrupted.
   */
  void undelivered(Participant participant, long id, SendResult why) {
    OfferedCall call = participant.invocation(id);
    if (call != null) {
      if (call.continued) {
        participant.peer.send(new Interrupt(id, CancelMode.KILLNOWAIT, null));
      }
      Error error = Calls.unsendable(id, why, "the call");
      loop.lost(new Passage(realm(), call.procedure, error, call.from(), participant.peer.party()));
      answer(call, new Answer.Failure(error));
    }
  }

  /** Ends the invocations of a leaving session: each caller gets an ERROR. */
  void leave(Participant participant) {
    for (OfferedCall call : participant.takeInvocations()) {
      LocalCallee callee = call.taker;
      call.part.end(Departure.of(callee).error().text());
      if (callee != null) {
        end(call, callee, time(call), false);
      }
      if (call instanceof RemoteCall) {
        tellOfAbandoned(call, participant);
      }
      callers.abandon(call);
    }
  }

  /** Records the loss here, because the caller's node sees only an ordinary answer. */
  private void tellOfAbandoned(OfferedCall call, Participant callee) {
    Departure departure = Departure.of(call.taker);
    Error error =
        new Error(
            MessageType.INVOCATION,
            call.invocation,
            ErrorDetails.DEFAULT,
            departure.error(),
            departure.payload());
    loop.lost(new Passage(realm(), call.procedure, error, callee.peer.party(), call.from()));
  }
}
