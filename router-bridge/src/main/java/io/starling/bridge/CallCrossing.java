package io.starling.bridge;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.ConnectionException;
import io.starling.client.Invocation;
import io.starling.client.PassthruPayload;
import io.starling.client.PendingCall;
import io.starling.client.RegisterRequest;
import io.starling.client.Registration;
import io.starling.client.WampException;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.InvocationDetails;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.WampUris;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Has procedures of one end called at the other, where it is a callee of last resort.
 *
 * <p>Threads: safe for all.
 */
final class CallCrossing {

  private final Way way;

  /** Makes one that has not begun. */
  CallCrossing(Way way) {
    this.way = way;
  }

  /**
   * Registers. Other bridges may offer the same. The latest of them is called first: an earlier one
   * may be this very bridge, on a connection whose end the other side has not noticed yet.
   */
  CompletableFuture<Registration> begin() {
    RegisterOptions options =
        RegisterOptions.DEFAULT
            .withMatch(way.names().match())
            .withInvoke(InvocationPolicy.LAST)
            .asLastResort();
    return way.from()
        .client()
        .register(new RegisterRequest(way.names().from(), options), this::call);
  }

  private CompletionStage<?> call(Invocation invocation) {
    InvocationDetails details = invocation.details();
    Map<String, Object> attributes = way.from().attributesTo(way.to(), details.attributes());
    if (attributes == null) {
      throw new WampException(
          WampUris.NO_SUCH_PROCEDURE.text(), "no callee has registered " + invocation.procedure());
    }
    way.traffic().call();
    CallOptions options =
        CallOptions.DEFAULT
            .withTimeoutMillis(details.timeoutMillis())
            .withReceiveProgress(details.receiveProgress())
            .withProgress(details.progress())
            .withPassthru(details.passthru())
            .withAttributes(attributes);
    PendingCall call =
        way.to()
            .client()
            .start(
                new CallRequest(
                    way.names().rename(invocation.procedure()),
                    options,
                    invocation.args(),
                    invocation.kwargs(),
                    details.receiveProgress()
                        ? Optional.of(result -> progress(invocation, result))
                        : Optional.empty()));
    CompletionStage<?> _ = invocation.interrupted().thenAccept(call::cancel);
    if (details.progress()) {
      invocation.onChunk(
          chunk -> {
            CompletableFuture<?> _ =
                call.send(Payload.of(chunk.args(), chunk.kwargs()), chunk.isLast());
          });
    }
    return call.result().handle(CallCrossing::answer);
  }

  private static void progress(Invocation invocation, CallResult result) {
    if (answer(result) instanceof PassthruPayload packed) {
      invocation.progress(packed);
    } else {
      invocation.progress(Payload.of(result.args(), result.kwargs()));
    }
  }

  private static Object answer(@Nullable CallResult result, @Nullable Throwable failure) {
    if (result != null) {
      return answer(result);
    }
    throw failure instanceof ConnectionException broken
        ? new WampException(
            WampUris.NETWORK_FAILURE.text(), "the bridge has broken: " + broken.getMessage())
        : (RuntimeException) failure;
  }

  private static Object answer(CallResult result) {
    Passthru packed = result.details().passthru();
    return packed != null && result.value() instanceof byte[] bytes
        ? new PassthruPayload(packed, bytes)
        : Payload.of(result.args(), result.kwargs());
  }
}
