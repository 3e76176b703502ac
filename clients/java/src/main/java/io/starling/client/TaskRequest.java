package io.starling.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A task to start. Immutable; each {@code with} method returns a changed copy. The arguments'
 * values must not change until the start has completed.
 */
public record TaskRequest(
    String procedure, List<?> args, Map<String, ?> kwargs, Optional<String> key, Duration delay) {

  /** Returns a task without arguments, which is due at once. Each start gives it a random key. */
  public static TaskRequest to(String procedure) {
    return new TaskRequest(procedure, List.of(), Map.of(), Optional.empty(), Duration.ZERO);
  }

  /** Sets the positional arguments. */
  public TaskRequest withArgs(@Nullable Object... values) {
    return withArgs(Values.list(values));
  }

  /** Sets the positional arguments. */
  public TaskRequest withArgs(List<?> values) {
    return new TaskRequest(procedure, Values.list(values), kwargs, key, delay);
  }

  /** Sets the keyword arguments. */
  public TaskRequest withKwargs(Map<String, ?> values) {
    return new TaskRequest(procedure, args, Values.map(values), key, delay);
  }

  /** Sets the idempotency key. Requests with the same user, procedure and key get the same task. */
  public TaskRequest withKey(String value) {
    return new TaskRequest(procedure, args, kwargs, Optional.of(value), delay);
  }

  /** Sets the delay before the first attempt. A negative delay means now. */
  public TaskRequest withDelay(Duration value) {
    return new TaskRequest(procedure, args, kwargs, key, value);
  }

  /** Like {@link #withDelay(Duration)}, in the form {@code 5s}. */
  public TaskRequest withDelay(String value) {
    return withDelay(Durations.parse(value));
  }
}
