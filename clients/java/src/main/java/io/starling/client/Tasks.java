package io.starling.client;

import io.starling.client.mapping.ReceivedArguments;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.WampUris;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Starts and finds tasks, which are calls that outlive their caller. Thread-safe. */
public final class Tasks {

  /**
   * Some of the tasks that the user can see, newest first.
   *
   * @param next the value of {@code after} for the next page, if there is one
   */
  public record Page(List<TaskStatus> tasks, Optional<String> next) {}

  private static final String PREFIX = "starling.task.";

  private static final Set<String> TEMPORARY_ERRORS =
      Set.of(
          WampUris.AUTHORIZATION_FAILED.text(),
          WampUris.CANCELED.text(),
          WampUris.NETWORK_FAILURE.text(),
          WampUris.RATE_LIMITED.text(),
          WampUris.TIMEOUT.text(),
          WampUris.UNAVAILABLE.text());

  private final ClientCore core;

  Tasks(ClientCore core) {
    this.core = core;
  }

  /** Starts a task; see {@link #start(TaskRequest)}. */
  public CompletableFuture<Task<CallResult, CallResult>> start(
      String procedure, @Nullable Object... args) {
    return start(TaskRequest.to(procedure).withArgs(args));
  }

  /**
   * Starts a task, and completes when it is stored. During an outage, it retries as the client's
   * {@link ReconnectPolicy} allows, and never creates a second task.
   */
  public CompletableFuture<Task<CallResult, CallResult>> start(TaskRequest request) {
    String key = request.key().orElseGet(() -> UUID.randomUUID().toString());
    Map<String, ?> keywords = Map.of("key", key, "delay", Math.max(0, request.delay().toMillis()));
    List<?> args = List.of(request.procedure(), request.args(), request.kwargs());
    return core.retries()
        .whileTemporary(
            request.procedure(),
            Tasks::isTemporary,
            () -> ask("start", args, keywords, it -> attach(RouterValues.field(it, "id"))));
  }

  /** Returns the handle of an existing task, without asking the router. */
  public Task<CallResult, CallResult> attach(String id) {
    return new Task<>(this, id, Function.identity(), Function.identity());
  }

  /** Lists the newest 100 tasks. */
  public CompletableFuture<Page> list() {
    return list(null, null, null);
  }

  /** Lists up to 100 tasks. A null parameter does not restrict the list. */
  public CompletableFuture<Page> list(
      @Nullable String procedure, @Nullable TaskState state, @Nullable String after) {
    Map<String, Object> query = new HashMap<>();
    Optional.ofNullable(procedure).ifPresent(it -> query.put("procedure", it));
    Optional.ofNullable(state)
        .ifPresent(it -> query.put("state", it.name().toLowerCase(Locale.ROOT)));
    Optional.ofNullable(after).ifPresent(it -> query.put("after", it));
    return ask("list", List.of(), query, Tasks::pageOf);
  }

  private static Page pageOf(Map<String, Object> page) {
    List<Map<String, Object>> tasks = RouterValues.field(page, "tasks");
    return new Page(
        tasks.stream().map(TaskStatus::of).toList(),
        Optional.ofNullable((String) page.get("next")));
  }

  /** Waits for a page of output. Unlike a start, a follower also waits for room under a limit. */
  CompletableFuture<Map<String, Object>> output(String id, Map<String, ?> keywords) {
    return core.retries()
        .whileTemporary(
            PREFIX + "follow",
            failure ->
                isTemporary(failure) || uriOf(failure).equals(WampUris.LIMIT_EXCEEDED.text()),
            () -> ask("follow", List.of(id), keywords, Function.identity()));
  }

  CallResult resultOf(Map<?, ?> stored) {
    List<Object> args = RouterValues.args(stored);
    Map<String, Object> kwargs = RouterValues.kwargs(stored);
    return new CallResult(
        new ReceivedArguments(Payload.of(args, kwargs), core.mapper()),
        kwargs,
        ResultDetails.DEFAULT);
  }

  Dispatcher dispatcher() {
    return core.dispatcher();
  }

  /** Calls one of the router's task procedures, all of which are safe to repeat. */
  @SuppressWarnings("unchecked") // Each returns one dictionary.
  <T> CompletableFuture<T> ask(
      String verb, List<?> args, Map<String, ?> keywords, Function<Map<String, Object>, T> reader) {
    CallRequest request = CallRequest.to(PREFIX + verb).withArgs(args).withKwargs(keywords);
    CompletableFuture<CallResult> call = core.verbs().call(request.withIdempotent()).result();
    CompletableFuture<T> answer =
        call.exceptionallyCompose(failure -> CompletableFuture.failedFuture(explained(failure)))
            .thenApply(result -> reader.apply((Map<String, Object>) result.args().getFirst()));
    CompletableFuture<?> ignored = answer.whenComplete((value, failure) -> call.cancel(false));
    return answer;
  }

  private Throwable explained(Throwable failure) {
    boolean isAnnounced = core.session().map(it -> it.hasExtension("tasks")).orElse(true);
    String uri = uriOf(failure);
    return uri.equals(WampUris.NO_SUCH_PROCEDURE.text())
            || (uri.equals(WampUris.NOT_AUTHORIZED.text()) && !isAnnounced)
        ? new WampException(WampUris.FEATURE_NOT_SUPPORTED.text(), "the router has no tasks")
        : failure;
  }

  private static boolean isTemporary(Throwable failure) {
    return failure instanceof ConnectionException || TEMPORARY_ERRORS.contains(uriOf(failure));
  }

  private static String uriOf(Throwable failure) {
    return failure instanceof WampException error ? error.uri() : "";
  }
}
