package io.starling.kit.attempt;

/**
 * How strongly a job is suspected of crashing its worker. Each crash raises it by one step once the
 * job has no attempts left, and any answer of a worker ends it.
 */
public enum Suspicion {
  NONE(0),
  /** The job runs in a small group of suspects, so that most of them are cleared quickly. */
  WEAK(1),
  /** The job runs without other suspects. */
  STRONG(2),
  /** Ordinary jobs briefly make way for the job too. Its next crash ends it. */
  PRIME(3);

  private final int code;

  Suspicion(int code) {
    this.code = code;
  }

  /** Returns the stored form. A record can have a boolean instead, whose true is 1. */
  public int code() {
    return code;
  }

  /** Reads the result of {@link #code}. */
  public static Suspicion of(int code) {
    return values()[Math.clamp(code, NONE.code, PRIME.code)];
  }

  Suspicion raised() {
    return of(code + 1);
  }
}
