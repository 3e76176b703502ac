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
 * A call of one of our procedures, to be answered by its {@link InvocationHandler}. May be used
 * from any thread; it ends with the answer.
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

  /**
   * Returns the procedure that was called; of a pattern registration, the one that the caller
   * named.
   */
  public String procedure() {
    Uri called = details.procedure();
    return called == null ? registration.procedure() : called.text();
  }

  /** Returns the positional arguments, may hold nulls. */
  public List<Object> args() {
    return args;
  }

  /** Returns the keyword arguments, may hold null values. */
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

  /** Returns the caller, when disclosed, and what it can take. */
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
   * @return false when the caller takes none or too much waits to leave; nothing was sent then
   */
  public boolean progress(@Nullable Object... values) {
    return progress(Payload.of(Values.list(values), Map.of()));
  }

  /**
   * Sends a progressive result.
   *
   * @return false when the caller takes none or too much waits to leave; nothing was sent then
   */
  public boolean progress(Payload payload) {
    return details.receiveProgress() && run.progress(null, payload);
  }

  /**
   * Sends a progressive result that the application has packed itself.
   *
   * @return false when the caller takes none, the router does not do passthru or too much waits to
   *     leave; nothing was sent then
   */
  public boolean progress(PassthruPayload payload) {
    return details.receiveProgress() && run.progress(payload.attributes(), payload.payload());
  }

  /**
   * Passes the result of another call on as a progressive result.
   *
   * @return false if the caller accepts none or too much waits to be sent; nothing was sent then
   */
  public boolean progress(CallResult result) {
    return details.receiveProgress()
        && run.progress(Values.passthru(result), Values.payload(result));
  }

  /** Returns whether nobody waits for the answer any more, or the caller wants it soon. */
  public boolean isInterrupted() {
    return run.isInterrupted();
  }

  /**
   * Completes when the caller cancels the call, its time is over, or the session ends. An answer
   * given later does no harm; with {@link CancelMode#KILL} the caller still waits for it, best
   * {@code wamp.error.canceled}.
   */
  public CompletionStage<CancelMode> interrupted() {
    return run.interrupted();
  }

  /**
   * Receives the further chunks of a progressive call, of which these arguments are the first (see
   * {@link InvocationDetails#progress()}). Chunks that came before are handed over first.
   *
   * @param consumer called on the client's executor, one chunk at a time and in order
   */
  public void onChunk(Consumer<CallChunk> consumer) {
    run.onChunk(consumer);
  }
}
