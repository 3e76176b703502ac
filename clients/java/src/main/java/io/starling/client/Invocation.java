package io.starling.client;

import io.starling.client.mapping.Mapper;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.InvocationDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An incoming call, which an {@link InvocationHandler} answers. It ends with the response, and may
 * be used from any thread.
 *
 * {@snippet :
 * client.register("com.shop.count", invocation -> {
 *   for (int i = 0; i < 10 && !invocation.isInterrupted(); i++) {
 *     invocation.progress(i);
 *   }
 *   return 10;
 * });
 * }
 */
public final class Invocation {

  private final Registration registration;
  private final InvocationDetails details;
  private final List<Object> args;
  private final Map<String, Object> kwargs;
  private final InvocationRun run;

  Invocation(
      Registration registration,
      InvocationDetails details,
      List<Object> args,
      Map<String, Object> kwargs,
      InvocationRun run) {
    this.registration = registration;
    this.details = details;
    this.args = args;
    this.kwargs = kwargs;
    this.run = run;
  }

  /** Returns the registration that was called. */
  public Registration registration() {
    return registration;
  }

  /** Returns the URI that the caller called, even if the registration is a pattern. */
  public String procedure() {
    Uri called = details.procedure();
    return called == null ? registration.procedure() : called.text();
  }

  /** Returns the positional arguments, which may hold nulls. */
  public List<Object> args() {
    return args;
  }

  /** Returns the keyword arguments, which may hold null values. */
  public Map<String, Object> kwargs() {
    return kwargs;
  }

  /**
   * Maps a positional argument to a type. If there are only keyword arguments, they are argument 0.
   *
   * @throws WampException {@code wamp.error.invalid_argument} if the value is missing or null, or
   *     does not fit the type; unless the handler catches it, the caller receives it
   */
  public <T> T arg(int index, Class<T> type) {
    try {
      return TypedValues.require(args, kwargs, index, type);
    } catch (IllegalArgumentException e) {
      throw new WampException(WampUris.INVALID_ARGUMENT.text(), String.valueOf(e.getMessage()));
    }
  }

  /** Returns the details, such as the caller, if disclosed, and whether it accepts progress. */
  public InvocationDetails details() {
    return details;
  }

  /** Returns the task that this invocation runs; empty in an ordinary call. */
  public Optional<TaskAttempt> task() {
    if (!(details.attributes().get("x_task") instanceof Map<?, ?> task)) {
      return Optional.empty();
    }
    return Optional.of(
        new TaskAttempt(
            RouterValues.field(task, "id"),
            RouterValues.count(task, "attempt"),
            Optional.ofNullable(task.get("checkpoint"))));
  }

  /**
   * Maps the last checkpoint that an earlier attempt of this task has saved.
   *
   * @throws IllegalArgumentException if the checkpoint does not fit the type
   */
  @SuppressWarnings("unchecked") // Class.cast would refuse a primitive type.
  public <T> Optional<T> checkpoint(Class<T> type) {
    return task()
        .flatMap(TaskAttempt::checkpoint)
        .flatMap(it -> Optional.ofNullable((T) Mapper.convert(args, it, type)));
  }

  /**
   * Sends a progressive result. A task's later attempt continues after it, and gets the checkpoint.
   * An ordinary caller gets only the value.
   *
   * @return false if nothing was sent; that ends a task's attempt
   */
  public boolean progressWithCheckpoint(@Nullable Object value, Object checkpoint) {
    Map<String, ?> keywords = task().isPresent() ? Map.of("x_checkpoint", checkpoint) : Map.of();
    return progress(Payload.of(Collections.singletonList(value), keywords));
  }

  /**
   * Sends a progressive result.
   *
   * @return false if nothing was sent, because the caller accepts none or the send queue is full
   */
  public boolean progress(@Nullable Object... values) {
    return progress(Payload.of(Values.list(values), Map.of()));
  }

  /**
   * Sends a progressive result.
   *
   * @return false if nothing was sent, because the caller accepts none or the send queue is full
   */
  public boolean progress(Payload payload) {
    return details.receiveProgress() && run.progress(null, payload);
  }

  /**
   * Sends a progressive result that the application has serialized itself.
   *
   * @return false if nothing was sent, because the caller accepts none, the router does not support
   *     passthru, or the send queue is full
   */
  public boolean progress(PassthruPayload payload) {
    return details.receiveProgress() && run.progress(payload.attributes(), payload.payload());
  }

  /**
   * Forwards the result of another call as a progressive result.
   *
   * @return false if nothing was sent, because the caller accepts none or the send queue is full
   */
  public boolean progress(CallResult result) {
    return details.receiveProgress()
        && run.progress(Values.passthru(result), Values.payload(result));
  }

  /** Returns whether the call was canceled, has timed out or has lost its session. */
  public boolean isInterrupted() {
    return run.isInterrupted();
  }

  /**
   * Completes when the caller cancels the call, the call times out, or the session ends. A later
   * response is harmless. With {@link CancelMode#KILL}, the caller still waits for a response,
   * which should be {@code wamp.error.canceled}.
   */
  public CompletionStage<CancelMode> interrupted() {
    return run.interrupted();
  }

  /**
   * Sets the consumer for the remaining chunks of a progressive call, whose first chunk is this
   * invocation (see {@link InvocationDetails#progress()}). Chunks that have already arrived are
   * delivered first.
   *
   * @param consumer called on the client's executor, one chunk at a time and in order
   */
  public void onChunk(Consumer<CallChunk> consumer) {
    run.onChunk(consumer);
  }
}
