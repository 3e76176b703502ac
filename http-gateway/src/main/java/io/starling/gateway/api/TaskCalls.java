package io.starling.gateway.api;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.ValueText;
import io.starling.gateway.endpoint.Arguments;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.specification.TaskPaths;
import io.starling.kit.session.ActingSession;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.TaskUris;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the task procedures as a request's user. A result's keyword arguments are the HTTP body.
 *
 * @param procedure the path's procedure; the tasks of other procedures are not found
 */
record TaskCalls(ActingSession session, Uri procedure, CallOptions options) {

  /** HTTP clients do not see the procedure's URI, or the advice for operators. */
  private static final List<String> FIELDS =
      List.of(
          "id",
          "state",
          "attempt",
          "created",
          "updated",
          "due",
          "expires",
          "result",
          "error",
          "conflict");

  /** Returns the keywords for starting a task. The action's own key overrides the request's. */
  static Map<String, Object> keywords(
      Action.StartTask action, Context context, @Nullable String requestKey) {
    Map<String, Object> keywords = new LinkedHashMap<>();
    Object key = action.key() == null ? requestKey : action.key().valueIn(context);
    if (key != null) {
      keywords.put("key", key instanceof Number ? ValueText.of(key) : key);
    }
    Object delay = action.delay() == null ? null : action.delay().valueIn(context);
    if (delay != null) {
      keywords.put("delay", delay);
    }
    return keywords;
  }

  /**
   * Returns the payload for {@link #start}.
   *
   * @param source the webhook path whose delivery id is the key, or null
   */
  Payload input(
      Action.StartTask action,
      Context context,
      @Nullable String requestKey,
      @Nullable String source) {
    Map<String, Object> keywords = keywords(action, context, requestKey);
    if (source != null) {
      keywords.put(TaskUris.KEY_SOURCE, source);
    }
    List<?> args = Arguments.list(action.arguments().args(), context);
    Map<String, ?> kwargs = Arguments.map("kwargs", action.arguments().kwargs(), context);
    return Payload.of(
        context.written(List.of(procedure.text(), args, kwargs)), context.written(keywords));
  }

  CompletableFuture<CallOutcome> start(Payload input, String path, LongConsumer memory) {
    return session
        .call(TaskUris.START, input, options, memory)
        .thenApply(
            outcome ->
                outcome instanceof CallOutcome.Result
                    ? result(TaskPaths.links(path, String.valueOf(value(outcome).get("id"))))
                    : outcome);
  }

  /** A webhook's body can change when it is redelivered. Its first delivery started the task. */
  static CallOutcome acceptingRedelivery(CallOutcome outcome) {
    return outcome instanceof CallOutcome.Failure failure
            && failure.error().equals(TaskUris.KEY_CONFLICT)
        ? result(Map.of())
        : outcome;
  }

  CompletableFuture<CallOutcome> get(String id, LongConsumer memory) {
    return status(TaskUris.GET, id, memory);
  }

  CompletableFuture<CallOutcome> cancel(String id, LongConsumer memory) {
    return get(id, memory)
        .thenCompose(
            found ->
                found instanceof CallOutcome.Result
                    ? status(TaskUris.CANCEL, id, memory)
                    : completedFuture(found));
  }

  private CompletableFuture<CallOutcome> status(Uri called, String id, LongConsumer memory) {
    return session
        .call(called, Payload.of(List.of(id), Map.of()), options, memory)
        .thenApply(
            outcome -> outcome instanceof CallOutcome.Result ? view(value(outcome)) : outcome);
  }

  /** Returns the fields of a task that HTTP clients see. */
  CallOutcome view(@Nullable Object value) {
    if (!(value instanceof Map<?, ?> task) || !procedure.text().equals(task.get("procedure"))) {
      return CallOutcome.Failure.of(TaskUris.NO_SUCH_TASK, "this path has no task with that id");
    }
    Map<String, @Nullable Object> view = Untyped.dict(task);
    view.keySet().retainAll(FIELDS);
    return result(view);
  }

  /** Every task procedure returns one object. */
  static Map<?, ?> value(CallOutcome result) {
    return result.args().getFirst() instanceof Map<?, ?> value ? value : Map.of();
  }

  private static CallOutcome result(Map<String, ?> body) {
    return new CallOutcome.Result(List.of(), Untyped.dict(body));
  }
}
