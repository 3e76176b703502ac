package io.starling.graphql.execution;

import io.starling.graphql.engine.Binding;
import io.starling.graphql.engine.Failure;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.RunningCall;
import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls and publications of one execution. They are collected while a step resolves fields, and
 * sent after it. That forms batches, and refuses a list that needs too many calls before any of
 * them is made.
 *
 * <p>Threads: used by one step of its execution at a time.
 */
final class Calls {

  /** A field that waits for its value. */
  private record Field(ValuePayload payload, CompletableFuture<@Nullable Object> value) {}

  /** One WAMP request. It has several fields only if it is a batch. */
  private record Pending(Binding binding, Uri uri, List<Field> fields) {

    boolean isBatch() {
      return binding instanceof Binding.Call call && call.isBatch();
    }
  }

  private final Endpoint endpoint;
  private final Caller caller;
  private final Memory memory;
  private final Consumer<Runnable> steps;
  private final List<Pending> unsent = new ArrayList<>();
  private long unsentBytes;
  private int sent;
  private volatile @Nullable String lastFailure;

  /**
   * Creates an empty set.
   *
   * @param steps runs the execution's next step
   */
  Calls(Endpoint endpoint, Caller caller, Memory memory, Consumer<Runnable> steps) {
    this.endpoint = endpoint;
    this.caller = caller;
    this.memory = memory;
    this.steps = steps;
  }

  /** Charges a part of the payload for the next field. */
  void charge(long bytes) {
    memory.accept(bytes);
    unsentBytes += bytes;
  }

  /** Adds a field, and returns its future value; null if that needs more calls than allowed. */
  @SuppressWarnings("ReferenceEquality") // Each field of the schema has one binding.
  @Nullable CompletableFuture<@Nullable Object> add(
      Binding binding, Uri uri, ValuePayload payload) {
    Field field = new Field(payload, new CompletableFuture<>());
    for (Pending request : unsent) {
      if (request.binding() == binding && request.isBatch()) {
        request.fields().add(field);
        return field.value();
      }
    }
    if (sent + unsent.size() == endpoint.gateway().limits().calls()) {
      return null;
    }
    unsent.add(new Pending(binding, uri, new ArrayList<>(List.of(field))));
    return field.value();
  }

  /** Sends the collected requests. Each outcome becomes a later step. */
  void send(@Nullable TraceContext trace) {
    if (unsent.isEmpty()) {
      return;
    }
    Map<String, Object> attributes = trace == null ? Map.of() : trace.addedTo(Map.of());
    boolean isLarge = unsentBytes > Execution.LOOP_BYTES_MAX;
    for (Pending request : unsent) {
      var _ =
          memory
              .heldBy(caller.session().thenCompose(it -> send(request, it, attributes, isLarge)))
              .whenComplete(
                  (outcome, thrown) -> steps.accept(() -> complete(request, outcome, thrown)));
    }
    sent += unsent.size();
    endpoint.counts().add(Counts.Of.CALLS, unsent.size());
    unsent.clear();
    unsentBytes = 0;
  }

  private CompletableFuture<CallOutcome> send(
      Pending request, ActingSession session, Map<String, Object> attributes, boolean isLarge) {
    Payload payload =
        request.isBatch() ? columns(request.fields()) : request.fields().getFirst().payload();
    if (isLarge) {
      payload = ActingSession.encoded(payload); // The session's loop would encode it otherwise.
    }
    if (request.binding() instanceof Binding.Publish) {
      PublishOptions options = PublishOptions.DEFAULT.withAcknowledge(true);
      return session.publish(request.uri(), payload, options.withAttributes(attributes));
    }
    CallOptions options =
        CallOptions.DEFAULT.withTimeoutMillis(endpoint.gateway().callTimeout().toMillis());
    RunningCall call =
        session.start(request.uri(), payload, options.withAttributes(attributes), memory);
    memory.onClose(
        () -> {
          if (!call.outcome().isDone()) {
            call.cancel();
          }
        });
    return call.outcome();
  }

  /** Turns each argument into a list that has one element for each field. */
  private static Payload columns(List<Field> fields) {
    List<List<@Nullable Object>> args = new ArrayList<>();
    Map<String, List<@Nullable Object>> kwargs = new LinkedHashMap<>();
    Supplier<List<@Nullable Object>> column =
        () -> new ArrayList<>(Collections.nCopies(fields.size(), null));
    for (int row = 0; row < fields.size(); row++) {
      ValuePayload payload = fields.get(row).payload();
      for (int i = 0; i < payload.args().size(); i++) {
        if (i == args.size()) {
          args.add(column.get());
        }
        args.get(i).set(row, payload.args().get(i));
      }
      for (Map.Entry<String, ?> keyword : payload.kwargs().entrySet()) {
        kwargs.computeIfAbsent(keyword.getKey(), _ -> column.get()).set(row, keyword.getValue());
      }
    }
    return Payload.of(args, kwargs);
  }

  /** Returns the URI and the error of the latest request that has failed, or null. */
  @Nullable String lastFailure() {
    return lastFailure;
  }

  private void complete(
      Pending request, @Nullable CallOutcome outcome, @Nullable Throwable thrown) {
    List<Field> fields = request.fields();
    switch (outcome) {
      case null -> fail(request, Failures.of(Objects.requireNonNull(thrown)));
      case CallOutcome.Failure failed -> fail(request, Failure.of(failed));
      case CallOutcome.Result result when request.binding() instanceof Binding.Publish publish ->
          fields
              .getFirst()
              .value()
              .complete(publish.isBoolean() ? true : result.kwargs().get("publication_id"));
      case CallOutcome.Result result when request.isBatch() ->
          distribute(request, Execution.valueOf(result.args(), result.kwargs()));
      case CallOutcome.Result result ->
          fields.getFirst().value().complete(Execution.valueOf(result.args(), result.kwargs()));
    }
  }

  private void distribute(Pending batch, @Nullable Object result) {
    List<Field> fields = batch.fields();
    if (result instanceof List<?> values && values.size() == fields.size()) {
      for (int i = 0; i < fields.size(); i++) {
        fields.get(i).value().complete(values.get(i));
      }
    } else {
      String message =
          batch.uri()
              + " must return a list of "
              + fields.size()
              + " values, one for each item in the batch";
      fail(batch, Failure.of(WampUris.INVALID_ARGUMENT, message));
    }
  }

  private void fail(Pending request, Failure failure) {
    lastFailure = request.uri() + ": " + failure.uri();
    request.fields().forEach(field -> field.value().completeExceptionally(failure));
  }
}
