package io.starling.router.session;

import io.starling.router.dealer.Participant;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.router.port.CallRequest;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Counter;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.router.realm.Errors;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A call by the router itself. The dealer sees a caller with a single call, whose link is this
 * object. The disclosed caller is {@value RouterPeer#NAME}, with a session id that the meta API
 * does not know.
 *
 * <p>This class enforces the timeout, even if the callee has asked to handle timeouts.
 *
 * <p>Threads: belongs to one loop.
 */
final class RouterCall extends Timer implements DirectLink {

  private static final Logger LOG = LoggerFactory.getLogger(RouterCall.class);
  private static final long REQUEST = 1;

  private final LocalRealm realm;
  private final Loop loop;
  private final Participant caller;
  private final Duration timeout;
  private final Duration grace;
  private final Runnable onGrace;
  private @Nullable Consumer<CallOutcome> then;
  private boolean hasTimedOut;

  RouterCall(LocalRealm realm, Loop loop, CallRequest request, Consumer<CallOutcome> then) {
    this.realm = realm;
    this.loop = loop;
    this.then = then;
    this.caller = new Participant(new RouterPeer(loop, this, request.trustedKeyword()));
    this.timeout = request.timeout();
    this.grace = request.grace();
    this.onGrace = request.onGrace();
  }

  void begin(CallRequest request) {
    expireAfter(timeout);
    realm
        .dealer()
        .callFromInside(
            caller, new Call(REQUEST, request.options(), request.procedure(), request.payload()));
  }

  private void expireAfter(Duration time) {
    loop.timers().schedule(this, loop.now() + time.toNanos());
  }

  @Override
  public void expired(long nowNanos) {
    if (!hasTimedOut) {
      hasTimedOut = true;
      loop.count(Counter.CALL_TIMEOUTS);
      if (caller.isStrandedAttempt(REQUEST)) {
        realm.dealer().leave(caller);
        answer(
            read(WampUris.TIMEOUT, false, Errors.dispatchedUnknown("the callee has disconnected")));
        return;
      }
      if (grace.isPositive()) {
        expireAfter(grace);
        realm.dealer().interrupt(caller, REQUEST);
        onGrace.run();
        return;
      }
    }
    realm.dealer().leave(caller);
    answer(CallRequest.TIMED_OUT);
  }

  /** Ends the call unless it has ended, and releases its arguments. */
  void cancel() {
    if (then != null) {
      realm.dealer().leave(caller);
      answer(Failure.of(WampUris.CANCELED, "the result is no longer needed"));
    }
  }

  private void answer(CallOutcome outcome) {
    Consumer<CallOutcome> waiting = then;
    then = null;
    if (waiting == null) {
      return;
    }
    loop.timers().cancel(this);
    realm.insideCallEnded();
    try {
      waiting.accept(outcome);
    } catch (RuntimeException e) {
      loop.count(Counter.INTERNAL_ERRORS);
      LOG.atError().setCause(e).log("Handling the result of a call made by the router failed");
    }
  }

  // ---------------------------------------------------------------------------- the link

  @Override
  public SendResult send(Message message, @Nullable SharedFrames frames) {
    switch (message) {
      case Result result when result.details().progress() -> {
        if (!hasTimedOut && then != null) {
          expireAfter(timeout);
        }
      }
      case Result result -> answer(read(null, false, result.payload()));
      case Error error ->
          answer(read(error.error(), error.details().isUndelivered(), error.payload()));
      default -> throw new IllegalStateException("no answer to a call: " + message.type());
    }
    return SendResult.SENT;
  }

  @SuppressWarnings("NullAway") // Decoded values can be null, despite their type.
  private CallOutcome read(@Nullable Uri error, boolean isUndelivered, Payload payload) {
    try {
      ValueBound bound = new ValueBound();
      List<@Nullable Object> args = loop.payloads().args(payload, bound);
      Map<String, @Nullable Object> kwargs = loop.payloads().kwargs(payload, bound);
      return error == null
          ? new CallOutcome.Result(args, kwargs)
          : new Failure(error, args, kwargs, isUndelivered);
    } catch (ProtocolViolation e) {
      return Failure.of(WampUris.INVALID_ARGUMENT, "the callee's answer is malformed: " + e.text());
    }
  }

  @Override
  public void close(CloseCause cause) {
    answer(Failure.of(WampUris.INTERNAL_ERROR, "the router failed while it handled the call"));
  }
}
