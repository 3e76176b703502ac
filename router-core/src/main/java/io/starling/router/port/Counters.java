package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * The counters of one loop. Only the loop writes them, and any thread can read slightly stale
 * values. The hot path pays one addition and shares no cache line with other loops.
 */
@SuppressWarnings("EnumOrdinal") // A counter is one addition to a plain array.
public final class Counters {

  private static final VarHandle ELEMENT = MethodHandles.arrayElementVarHandle(long[].class);

  private final long[] counts = new long[Counter.values().length];
  private final long[] reachedLimits = new long[Quota.values().length];
  private final long[] callErrors = new long[KnownErrors.ALL.size() + 1];
  private final long[] lost = new long[Fate.values().length];

  public Counters() {}

  /** Adds one; on the loop's thread. */
  public void add(Counter counter) {
    int i = counter.ordinal();
    ELEMENT.setOpaque(counts, i, counts[i] + 1);
  }

  /** Adds a number; on the loop's thread. */
  public void add(Counter counter, long number) {
    int i = counter.ordinal();
    ELEMENT.setOpaque(counts, i, counts[i] + number);
  }

  /** Counts a limit that was reached; on the loop's thread. */
  public void add(Quota reached) {
    int i = reached.ordinal();
    ELEMENT.setOpaque(reachedLimits, i, reachedLimits[i] + 1);
  }

  /** Counts an error that a caller gets; on the loop's thread. */
  public void addCallError(Uri error) {
    int i = KnownErrors.placeOf(error);
    ELEMENT.setOpaque(callErrors, i, callErrors[i] + 1);
  }

  /** Counts a message that was dropped or refused; on the loop's thread. */
  public void add(Fate cause) {
    int i = cause.ordinal();
    ELEMENT.setOpaque(lost, i, lost[i] + 1);
  }

  /** Returns how many messages were dropped or refused for a cause; from any thread. */
  public long get(Fate cause) {
    return (long) ELEMENT.getOpaque(lost, cause.ordinal());
  }

  /** Returns how often callers got an error. Unknown errors share one count. From any thread. */
  public long callErrors(Uri error) {
    return (long) ELEMENT.getOpaque(callErrors, KnownErrors.placeOf(error));
  }

  /** Returns how often a limit was reached; from any thread. */
  public long get(Quota reached) {
    return (long) ELEMENT.getOpaque(reachedLimits, reached.ordinal());
  }

  /** Returns a count; from any thread. */
  public long get(Counter counter) {
    return (long) ELEMENT.getOpaque(counts, counter.ordinal());
  }
}
