package io.starling.router.port;

import io.starling.wamp.uri.Uri;

/**
 * Raises an alarm when a thread that serves many clients is stuck in one task.
 *
 * <pre>{@code
 * try (Watchdog.Activity activity = watchdog.watch("graphql worker")) {
 *   for (Job job : jobs) {
 *     activity.begin(job.realm(), job.session());
 *     try {
 *       job.run();
 *     } finally {
 *       activity.end();
 *     }
 *   }
 * }
 * }</pre>
 *
 * <p>Threads: safe for all.
 */
@FunctionalInterface
public interface Watchdog {

  /**
   * Starts to watch a worker, until the result is closed.
   *
   * @param name what the alarm calls the worker
   */
  Activity watch(String name);

  /**
   * What one worker is doing.
   *
   * <p>Threads: one thread at a time.
   */
  interface Activity extends AutoCloseable {

    /**
     * Records that the current thread starts a task.
     *
     * @param session the session that asked for the task, or 0 if there is none
     */
    void begin(Uri realm, long session);

    /** Records that the task has ended. */
    void end();

    /** Stops watching the worker. */
    @Override
    void close();
  }
}
