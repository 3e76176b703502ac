package io.starling.kit.attempt;

/**
 * How the attempts of a job have ended so far.
 *
 * @param failures the attempts that count against the job
 * @param crashes those whose worker crashed while other jobs were running too
 * @param departures those whose worker stopped on purpose
 * @param suspicion how {@link Isolation} separates the next attempt from others
 */
public record Tally(int failures, int crashes, int departures, Suspicion suspicion) {

  public static final Tally NONE = new Tally(0, 0, 0, Suspicion.NONE);

  public boolean isSuspect() {
    return suspicion != Suspicion.NONE;
  }

  public int attempts() {
    return failures + crashes + departures;
  }

  /** Returns the tally of a job that has saved progress, so that departures cannot starve it. */
  public Tally afterProgress() {
    return new Tally(failures, crashes, 0, suspicion);
  }
}
