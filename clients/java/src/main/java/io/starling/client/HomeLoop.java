package io.starling.client;

import java.time.Duration;

/** The single thread that owns a client's state, and its clock. */
interface HomeLoop {

  /** Queues a task, from any thread. Returns false if the loop has shut down. */
  boolean execute(Runnable task);

  /** Runs a task after a delay. Call it only on the loop. */
  Timer after(Duration delay, Runnable task);

  /** Returns the time of the clock that all deadlines use. */
  long nowNanos();

  /** A scheduled task. */
  interface Timer {

    /** Call it only on the loop. Has no effect if the task has run. */
    void cancel();
  }
}
