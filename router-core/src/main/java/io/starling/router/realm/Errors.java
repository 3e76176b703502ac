package io.starling.router.realm;

import io.starling.router.port.CallOutcome;
import io.starling.router.port.LimitExceeded;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.Unregister;
import io.starling.wamp.message.Unsubscribe;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the router's own ERROR messages: one positional argument, a text for people. */
public final class Errors {

  /** The text of errors that a stopping router sends. */
  public static final String STOPS = "the router is stopping";

  /** Tells programs whether a callee may have carried out a call that has failed. */
  private static final String DISPATCHED = "dispatched";

  private Errors() {}

  /** Returns the answer to a call that no callee was given: it may be made again. */
  public static Error notDispatched(long request, Uri error, String text) {
    return new Error(
        MessageType.CALL,
        request,
        ErrorDetails.UNDELIVERED,
        error,
        Payload.of(List.of(text), Map.of(DISPATCHED, "no")));
  }

  /** Returns what is told of a call that a callee was given, who may have carried it out. */
  public static Payload dispatchedUnknown(String text) {
    return Payload.of(List.of(text), Map.of(DISPATCHED, "unknown"));
  }

  /** Like {@link #dispatchedUnknown}, for a callee that has stopped on purpose. */
  public static Payload leftOrderly(String text) {
    return Payload.of(
        List.of(text), Map.of(DISPATCHED, "unknown", CallOutcome.Failure.ORDERLY, true));
  }

  /** Returns the refusal of a request because of a limit. */
  public static Error of(MessageType requestType, long request, LimitExceeded limitExceeded) {
    return new Error(
        requestType, request, ErrorDetails.DEFAULT, uri(limitExceeded), payload(limitExceeded));
  }

  /** Returns the error that tells of a limit. */
  public static Uri uri(LimitExceeded limitExceeded) {
    return switch (limitExceeded.quota().unit()) {
      case MESSAGES, BYTES -> WampUris.RATE_LIMITED;
      case SIZE -> WampUris.PAYLOAD_SIZE_EXCEEDED;
      case NUMBER, MEMORY -> WampUris.LIMIT_EXCEEDED;
    };
  }

  /** Returns what is told of a limit: a text for people, and the limit for programs. */
  public static Payload payload(LimitExceeded limitExceeded) {
    Map<String, Object> kwargs = new LinkedHashMap<>();
    kwargs.put("limit", limitExceeded.quota().key());
    kwargs.put("max", limitExceeded.max());
    if (limitExceeded.waitNanos() > 0) {
      kwargs.put("retry_after_ms", limitExceeded.waitMillis());
    }
    return Payload.of(List.of(limitExceeded.text()), kwargs);
  }

  /** Returns the refusal of a request. */
  public static Error of(MessageType requestType, long request, Uri error, String text) {
    return of(requestType, request, error, Payload.of(text));
  }

  /** Returns the refusal of a request, with more than a text. */
  public static Error of(MessageType requestType, long request, Uri error, Payload payload) {
    return new Error(requestType, request, ErrorDetails.DEFAULT, error, payload);
  }

  /** Returns the answer to a request that a session no longer takes; null if it has no answer. */
  public static @Nullable Error unavailable(Message message, String reason) {
    return switch (message) {
      case Call call -> notDispatched(call.request(), WampUris.UNAVAILABLE, reason);
      case Publish publish when publish.options().acknowledge() ->
          unavailable(message, publish.request(), reason);
      case Subscribe subscribe -> unavailable(message, subscribe.request(), reason);
      case Unsubscribe unsubscribe -> unavailable(message, unsubscribe.request(), reason);
      case Register register -> unavailable(message, register.request(), reason);
      case Unregister unregister -> unavailable(message, unregister.request(), reason);
      default -> null;
    };
  }

  private static Error unavailable(Message message, long request, String reason) {
    return of(message.type(), request, WampUris.UNAVAILABLE, reason);
  }
}
