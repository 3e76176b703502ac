package io.starling.kit.attempt;

import io.starling.kit.attempt.Verdict.Cause;
import io.starling.wamp.retry.Backoff;
import java.util.random.RandomGenerator;

/**
 * Decides what a failed attempt costs, and whether and when its job runs again.
 *
 * <p>A worker that crashes fails all its jobs, although usually only one is the cause. A job that
 * loses its last attempt in this way therefore comes under {@link Suspicion}, and runs again.
 *
 * @param attempts how many attempts can fail, or {@link #UNLIMITED}
 * @param retriesErrors whether errors are retried even if they are not transient
 * @param retriesSuspects false if every crash counts against all jobs of its worker
 */
public record AttemptRules(
    int attempts, Backoff backoff, boolean retriesErrors, boolean retriesSuspects) {

  public static final int UNLIMITED = Integer.MAX_VALUE;

  /** A job can make its worker exit in an orderly way, so further departures count as crashes. */
  private static final int FREE_DEPARTURES = 10;

  /** What becomes of a job. */
  public enum Fate {
    RETRIED,
    /** Its error is final. */
    REJECTED,
    /** It has used all its attempts. */
    EXHAUSTED
  }

  /**
   * The consequences of an attempt. The pause is for a job that runs again, whatever its fate.
   *
   * @param isPauseRequested whether the worker has set the pause, and not the schedule
   */
  public record Ruling(Fate fate, Tally tally, long pauseMillis, boolean isPauseRequested) {}

  /**
   * Applies the rules to an attempt that has just failed.
   *
   * @param ranAlone see {@link Isolation#isAlone}
   */
  public Ruling judge(Tally before, Verdict verdict, boolean ranAlone, RandomGenerator random) {
    boolean isFinal =
        verdict.cause() == Cause.REJECTION || !(verdict.isTransient() || retriesErrors);
    if (!isFinal && verdict.cause() == Cause.DEPARTURE && before.departures() < FREE_DEPARTURES) {
      Tally excused =
          new Tally(
              before.failures(), before.crashes(), before.departures() + 1, before.suspicion());
      return new Ruling(Fate.RETRIED, excused, 0, false);
    }

    boolean isCrash = verdict.cause() == Cause.CRASH || verdict.cause() == Cause.DEPARTURE;
    boolean isBlamed = !isCrash || isBlamedForCrash(before, ranAlone);
    int failures = before.failures() + (isBlamed ? 1 : 0);
    int crashes = before.crashes() + (isBlamed ? 0 : 1);
    int used = isCrash ? failures + crashes : failures;
    boolean isSuspect = isCrash && used >= attempts;
    Tally tally =
        new Tally(
            failures,
            crashes,
            before.departures(),
            isSuspect ? before.suspicion().raised() : Suspicion.NONE);
    Fate fate = isBlamed && used >= attempts ? Fate.EXHAUSTED : Fate.RETRIED;

    long requested = Math.max(verdict.afterMillis(), verdict.notBeforeMillis());
    int step = isSuspect && !isBlamed ? 1 : failures + crashes; // Most suspects are innocent.
    long scheduled = verdict.afterMillis() > 0 ? 0 : backoff.delay(step, random).toMillis();
    return new Ruling(
        isFinal ? Fate.REJECTED : fate,
        tally,
        Math.max(requested, scheduled),
        requested > scheduled);
  }

  private boolean isBlamedForCrash(Tally tally, boolean isAlone) {
    return isAlone || !retriesSuspects || tally.suspicion() == Suspicion.PRIME;
  }

  /** Returns whether the loss of its worker can make a starting attempt its job's last one. */
  public boolean mayBeLast(Tally tally, boolean isAlone) {
    return isBlamedForCrash(tally, isAlone) && tally.failures() + tally.crashes() >= attempts - 1;
  }
}
