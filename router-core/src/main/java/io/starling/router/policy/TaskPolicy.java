package io.starling.router.policy;

import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How the tasks of a durable procedure run.
 *
 * @param attempts how many attempts can fail before the task does
 * @param deadline the time from when a task is due until it must have ended
 * @param timeout the longest silence of a worker; null for no limit
 * @param concurrency the maximum number of running tasks of one procedure, in the cluster
 * @param keep how long a finished task is kept
 * @param detailsArg the keyword argument that repeats the task's details; null for none
 * @param backoff the pauses between attempts
 * @param retriesErrors whether a worker's own errors are retried
 */
public record TaskPolicy(
    int attempts,
    Duration deadline,
    @Nullable Duration timeout,
    int concurrency,
    Duration keep,
    @Nullable String detailsArg,
    Backoff backoff,
    boolean retriesErrors) {

  /** The pauses of a policy that sets none. */
  public static final Backoff DEFAULT_BACKOFF =
      Backoff.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));

  /** Creates a policy with the default pauses, under which a worker's own errors are final. */
  public TaskPolicy(
      int attempts,
      Duration deadline,
      @Nullable Duration timeout,
      int concurrency,
      Duration keep,
      @Nullable String detailsArg) {
    this(attempts, deadline, timeout, concurrency, keep, detailsArg, DEFAULT_BACKOFF, false);
  }
}
