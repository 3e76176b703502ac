package io.starling.kit.attempt;

import org.jspecify.annotations.Nullable;

/**
 * Counts the running attempts that can share a worker, and lets a suspect run only alone.
 *
 * <p>Threads: one at a time.
 *
 * @param <J> a job
 */
public final class Isolation<J> {

  private int running;
  private boolean hasSuspect;

  /** The job that has started last, if no other job was running then. */
  private @Nullable J alone;

  /** Creates one without running attempts. */
  public Isolation() {}

  /** Returns whether a job with this tally can start now. */
  public boolean admits(Tally tally) {
    return running == 0 || !(hasSuspect || tally.isSuspect());
  }

  public void started(J job, Tally tally) {
    alone = running == 0 ? job : null;
    hasSuspect = tally.isSuspect();
    running++;
  }

  public void ended() {
    running--;
    alone = null;
  }

  /** Returns whether no other attempt has overlapped with this running one. */
  public boolean isAlone(J job) {
    return job.equals(alone);
  }

  public int running() {
    return running;
  }
}
