package io.starling.client;

import static io.starling.client.RouterValues.field;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;

/**
 * What the router knows about a task.
 *
 * @param attempt 0 before the first attempt
 * @param details all that the router reports, such as {@code owner} and {@code waiting}
 */
public record TaskStatus(
    String id,
    String procedure,
    TaskState state,
    int attempt,
    Instant created,
    Map<String, Object> details) {

  static TaskStatus of(Map<String, Object> task) {
    String state = field(task, "state");
    String created = field(task, "created");
    return new TaskStatus(
        field(task, "id"),
        field(task, "procedure"),
        TaskState.valueOf(state.toUpperCase(Locale.ROOT)),
        RouterValues.count(task, "attempt"),
        Instant.parse(created),
        task);
  }
}
