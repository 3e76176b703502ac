package io.starling.client;

import static io.starling.client.RouterValues.field;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A call that outlives its caller; see {@link WampClient#tasks}. The handle is immutable, holds no
 * resources, and works across sessions and nodes.
 *
 * @param <R> the result
 * @param <P> a progressive result
 */
public final class Task<R extends @Nullable Object, P extends @Nullable Object> {

  private final Tasks tasks;
  private final String id;
  private final Function<CallResult, R> resultReader;
  private final Function<CallResult, P> progressReader;

  Task(
      Tasks tasks,
      String id,
      Function<CallResult, R> resultReader,
      Function<CallResult, P> progressReader) {
    this.tasks = tasks;
    this.id = id;
    this.resultReader = resultReader;
    this.progressReader = progressReader;
  }

  /** Returns the id, for {@link Tasks#attach}. */
  public String id() {
    return id;
  }

  /** Returns a handle that maps the result and the output as {@link CallResult#as} does. */
  public <T, U> Task<T, U> as(Class<T> result, Class<U> progress) {
    return readWith(it -> it.as(result), it -> it.as(progress));
  }

  /** Returns a handle that reads the result and the output with these functions. */
  public <T extends @Nullable Object, U extends @Nullable Object> Task<T, U> readWith(
      Function<CallResult, T> result, Function<CallResult, U> progress) {
    return new Task<>(tasks, id, result, progress);
  }

  /** Reads the current status. */
  public CompletableFuture<TaskStatus> status() {
    return tasks.ask("get", List.of(id), Map.of(), TaskStatus::of);
  }

  /** Cancels the task, unless it has ended. The returned state says which happened. */
  public CompletableFuture<TaskStatus> cancel() {
    return tasks.ask("cancel", List.of(id), Map.of(), TaskStatus::of);
  }

  /**
   * Waits for the task to end, and fails with its {@link WampException} if it has one. Canceling
   * the future leaves the task running.
   */
  public CompletableFuture<R> result() {
    return new Follower(page -> {}).start();
  }

  /**
   * Like {@link #result}, and reports the output so far and each change.
   *
   * @param listener gets one update at a time on the client's executor; its exception fails the
   *     future
   */
  public CompletableFuture<R> follow(Consumer<TaskUpdate<P>> listener) {
    List<P> output = new ArrayList<>();
    return new Follower(page -> listener.accept(apply(page, output))).start();
  }

  private TaskUpdate<P> apply(Map<String, Object> page, List<P> output) {
    int kept = RouterValues.count(page, "offset");
    List<Map<?, ?>> added = field(page, "output");
    output.subList(kept, output.size()).clear();
    added.forEach(item -> output.add(progressReader.apply(tasks.resultOf(item))));
    TaskStatus status = TaskStatus.of(field(page, "task"));
    TaskState state =
        isLast(page) || status.state() == TaskState.WAITING ? status.state() : TaskState.RUNNING;
    return new TaskUpdate<>(
        state, status.attempt(), Collections.unmodifiableList(new ArrayList<>(output)), kept);
  }

  private R outcomeOf(Map<?, ?> task) {
    if (task.get("error") instanceof Map<?, ?> error) {
      throw new WampException(
          field(error, "uri"), RouterValues.args(error), RouterValues.kwargs(error));
    }
    return resultReader.apply(tasks.resultOf(field(task, "result")));
  }

  private static boolean isLast(Map<String, Object> page) {
    return field(page, "done");
  }

  /** Reads each page after the previous one is handled, so a slow listener causes no backlog. */
  private final class Follower {
    private final CompletableFuture<R> outcome = new CompletableFuture<>();
    private final Consumer<Map<String, Object>> onPage;
    private volatile CompletableFuture<?> reading = CompletableFuture.completedFuture(null);

    Follower(Consumer<Map<String, Object>> onPage) {
      this.onPage = onPage;
    }

    CompletableFuture<R> start() {
      CompletableFuture<?> ignored =
          outcome.whenComplete((value, failure) -> reading.cancel(false));
      read(Map.of());
      return outcome;
    }

    private void read(Map<String, ?> keywords) {
      CompletableFuture<Map<String, Object>> page = tasks.output(id, keywords);
      reading = page;
      if (outcome.isDone()) {
        page.cancel(false);
      }
      CompletableFuture<?> ignored =
          page.thenAcceptAsync(this::handle, tasks.dispatcher()::run)
              .whenComplete(
                  (handled, failure) -> {
                    if (failure != null) {
                      outcome.completeExceptionally(Retries.causeOf(failure));
                    }
                  });
    }

    private void handle(Map<String, Object> page) {
      onPage.accept(page);
      if (isLast(page)) {
        outcome.complete(outcomeOf(field(page, "task")));
      } else {
        read(Map.of("after", field(page, "position")));
      }
    }
  }
}
