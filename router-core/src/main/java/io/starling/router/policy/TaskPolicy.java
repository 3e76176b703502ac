package io.starling.router.policy;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How the tasks of a durable procedure run.
 *
 * @param attempts how many attempts can lose their worker before the task fails
 * @param deadline the time from when a task is due until it must have ended
 * @param timeout the longest silence of a worker; null for no limit
 * @param concurrency the maximum number of running tasks of one procedure, in the cluster
 * @param keep how long a finished task is kept
 * @param detailsArg the keyword argument that repeats the task's details; null for none
 */
public record TaskPolicy(
    int attempts,
    Duration deadline,
    @Nullable Duration timeout,
    int concurrency,
    Duration keep,
    @Nullable String detailsArg) {}
