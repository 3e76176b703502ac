package io.starling.kit.session;

import io.starling.client.session.CallListener;
import io.starling.client.session.RequestListener;
import io.starling.client.session.SessionEnd;
import io.starling.documents.expression.EncodedJson;
import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.ValueMemory;
import io.starling.transport.LocalClient;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Published;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Turns the reply to a call into its outcome.
 *
 * @param ended runs before a reply completes the outcome
 * @param progress receives progressive results
 * @param memory is charged before values are parsed
 * @param elsewhere runs its first argument on another thread, or its second if it cannot
 * @param passesJson whether a sole result may stay an {@link EncodedJson}
 */
record PendingOutcome(
    CompletableFuture<CallOutcome> outcome,
    Runnable ended,
    Consumer<Payload> progress,
    LongConsumer memory,
    BiConsumer<Runnable, Runnable> elsewhere,
    boolean passesJson)
    implements CallListener {

  /** Larger payloads are parsed on another thread, so that they do not block the loop. */
  private static final int LARGE = 64 << 10;

  @Override
  public void answered(Result reply) {
    complete(reply.payload(), this::result, ApiError::ofLostAnswer);
  }

  private CallOutcome result(Payload payload) {
    EncodedJson passed = passesJson ? PassedJson.ofSoleArgument(payload, memory) : null;
    return passed == null
        ? new CallOutcome.Result(args(payload, memory), kwargs(payload, memory))
        : new CallOutcome.Result(List.of(passed), Map.of());
  }

  @Override
  public void refused(Error error) {
    complete(
        error.payload(),
        payload ->
            new CallOutcome.Failure(
                error.error(),
                args(payload, memory),
                kwargs(payload, memory),
                error.details().isUndelivered()),
        UnaryOperator.identity());
  }

  /**
   * Parses a reply, and completes the outcome.
   *
   * @param unread adapts the error if there is no capacity to parse the reply
   */
  private void complete(
      Payload payload, Function<Payload, CallOutcome> made, UnaryOperator<ApiError> unread) {
    ended.run();
    attempt(
        () -> {
          Payload readable = readable(payload);
          if (readable.size() <= LARGE) {
            outcome.complete(made.apply(readable));
          } else {
            readElsewhere(readable, made, unread);
          }
        },
        unread);
  }

  /** The router's own results can embed stored payloads. Those are parsed and charged like any. */
  private static Payload readable(Payload payload) {
    return payload instanceof ValuePayload values
            && (EncodedValue.occursIn(values.args()) || EncodedValue.occursIn(values.kwargs()))
        ? LocalClient.encoded(payload)
        : payload;
  }

  /** Runs a parse step. An unreadable reply fails only its own call. */
  private void attempt(Runnable reading, UnaryOperator<ApiError> unread) {
    try {
      reading.run();
    } catch (ProtocolViolation unsound) {
      outcome.complete(
          CallOutcome.Failure.of(
              WampUris.INVALID_ARGUMENT, "the callee's answer: " + unsound.text()));
    } catch (IllegalArgumentException full) {
      outcome.completeExceptionally(unread.apply(ApiError.ofArgument(full)));
    }
  }

  private void readElsewhere(
      Payload payload, Function<Payload, CallOutcome> made, UnaryOperator<ApiError> unread) {
    memory.accept(payload.size());
    Payload kept = payload.onHeap();
    elsewhere.accept(
        () -> attempt(() -> outcome.complete(made.apply(kept)), unread),
        () -> outcome.completeExceptionally(unread.apply(ApiError.busy(SessionPool.TOO_MANY))));
  }

  /** Converts an ERROR message. */
  static CallOutcome.Failure failure(Error error) {
    ValueBound bound = new ValueBound();
    return new CallOutcome.Failure(
        error.error(), args(error.payload(), bound), kwargs(error.payload(), bound));
  }

  /** Returns a listener that completes the outcome for a publication. */
  RequestListener<Published> ofPublication() {
    return new RequestListener<>() {
      @Override
      public void answered(Published reply) {
        complete(new CallOutcome.Result(List.of(), Map.of("publication_id", reply.publication())));
      }

      @Override
      public void refused(Error error) {
        PendingOutcome.this.refused(error);
      }

      @Override
      public void lost(SessionEnd end) {
        PendingOutcome.this.lost(end);
      }
    };
  }

  private void complete(CallOutcome found) {
    ended.run();
    outcome.complete(found);
  }

  @Override
  public void progressed(Result result) {
    if (!outcome.isDone()) { // An earlier result may have failed the call.
      attempt(() -> progress.accept(result.payload()), UnaryOperator.identity());
    }
  }

  /** Parses a progressive result, and charges its values only while the consumer has them. */
  static void passProgress(
      Payload payload, ValueMemory.Share request, Consumer<CallOutcome.Result> consumer) {
    try (ValueMemory.Share share = request.openSibling()) {
      LongConsumer memory = new ValueBound().andThen(share);
      consumer.accept(new CallOutcome.Result(args(payload, memory), kwargs(payload, memory)));
    }
  }

  @Override
  public void endedHere(Uri error) {
    complete(CallOutcome.Failure.of(error, "the call took too long"));
  }

  @Override
  public void lost(SessionEnd end) {
    String why =
        switch (end) {
          case SessionEnd.Aborted aborted -> aborted.reason().text();
          case SessionEnd.ClosedByRouter closed -> closed.reason().text();
          case SessionEnd.Left _ -> "the client left the realm";
          case SessionEnd.TransportLost _ -> "the router closed the connection";
          case SessionEnd.Violated violated -> violated.text();
        };
    outcome.completeExceptionally(new SessionEnded("the session has ended: " + why));
  }

  static List<@Nullable Object> args(Payload payload, LongConsumer memory) {
    return new ArrayList<>(readerFor(payload).args(payload, memory));
  }

  static Map<String, @Nullable Object> kwargs(Payload payload, LongConsumer memory) {
    return new LinkedHashMap<>(readerFor(payload).kwargs(payload, memory));
  }

  private static PayloadReader readerFor(Payload payload) {
    // The size of a deferred payload does not include the list around its argument.
    return new PayloadReader(Serializers.nestingOf(payload.size() + 1));
  }
}
