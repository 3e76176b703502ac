package io.starling.kit.attempt;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Separates the suspects among jobs that can share a worker, while the other jobs keep flowing.
 *
 * <pre>
 *   setAside --> waiting --admit--> in its owner's queue --started--> running --> remove
 * </pre>
 *
 * <p>The strongest suspect is admitted first, because its end also ends the crashes.
 *
 * <p>Threads: one at a time.
 *
 * @param <J> a job
 */
public final class Isolation<J> {

  /** How many weak suspects run together. It needs the fewest rounds for 100 suspects. */
  private static final int GROUP_SIZE = 10;

  /**
   * How long a prime suspect waits for running jobs, and how long new jobs then wait for it. This
   * keeps a second poison job from causing the crash that ends the suspect.
   */
  private static final long QUIET_MILLIS = 5_000;

  private static final long NEVER = Long.MIN_VALUE;

  private final NavigableMap<Suspicion, SequencedSet<J>> waiting =
      new TreeMap<>(Comparator.reverseOrder());
  private final Map<J, Suspicion> admitted = new HashMap<>();
  private long quietUntil = NEVER;
  private int running;

  /** Leaves time for ordinary jobs between two prime suspects. */
  private long nextPrimeAt = NEVER;

  /** The job that has started last, if no other job was running then. */
  private @Nullable J alone;

  public Isolation() {}

  // ---------------------------------------------------------------------------- waiting

  /** Keeps a due job if it is a suspect that has not been admitted, and returns whether it is. */
  public boolean setAside(J job, Tally tally) {
    if (!tally.isSuspect() || admitted.containsKey(job)) {
      return false;
    }
    waiting.computeIfAbsent(tally.suspicion(), _ -> new LinkedHashSet<>()).add(job);
    return true;
  }

  /** Returns the waiting suspect whose turn has come, or null. */
  public @Nullable J nextSuspect(long nowMillis) {
    return millisToNextSuspect(nowMillis) == 0 ? waiting.firstEntry().getValue().getFirst() : null;
  }

  /** Returns the wait for a {@link #nextSuspect}; {@link Long#MAX_VALUE} if waiting cannot help. */
  public long millisToNextSuspect(long nowMillis) {
    if (waiting.isEmpty() || !hasRoomFor(waiting.firstKey())) {
      return Long.MAX_VALUE;
    }
    boolean isEarly = waiting.firstKey() == Suspicion.PRIME && nowMillis < nextPrimeAt;
    return isEarly ? nextPrimeAt - nowMillis : 0;
  }

  private boolean hasRoomFor(Suspicion next) {
    return admitted.isEmpty()
        || (next == Suspicion.WEAK && admitted.containsValue(next) && admitted.size() < GROUP_SIZE);
  }

  /** Gives the turn to the {@link #nextSuspect}, until it is {@linkplain #remove removed}. */
  public void admit(J suspect) {
    Suspicion suspicion = waiting.firstKey();
    remove(suspect);
    admitted.put(suspect, suspicion);
  }

  /** Ends a suspect's wait or turn. Other jobs are ignored. */
  public void remove(J job) {
    if (admitted.remove(job) == Suspicion.PRIME) {
      quietUntil = NEVER;
    }
    if (!waiting.isEmpty()) {
      waiting.values().forEach(suspects -> suspects.remove(job));
      waiting.values().removeIf(Collection::isEmpty);
    }
  }

  public Stream<J> waiting() {
    return waiting.values().stream().flatMap(Collection::stream);
  }

  public int waitingCount() {
    return waiting.isEmpty() ? 0 : waiting.values().stream().mapToInt(Collection::size).sum();
  }

  // ---------------------------------------------------------------------------- running

  /** Returns whether an ordinary job or an admitted suspect can start now. */
  public boolean mayStart(J job, long nowMillis) {
    if (isPrime(job) && quietUntil == NEVER) {
      quietUntil = nowMillis + QUIET_MILLIS;
    }
    return running == 0 || nowMillis >= quietUntil;
  }

  /** Returns the time from which {@link #mayStart} allows every job. */
  public long quietUntil() {
    return quietUntil;
  }

  public void started(J job, long nowMillis) {
    if (isPrime(job)) {
      quietUntil = nowMillis + QUIET_MILLIS;
      nextPrimeAt = quietUntil + QUIET_MILLIS;
    }
    alone = running == 0 ? job : null;
    running++;
  }

  private boolean isPrime(J job) {
    return admitted.get(job) == Suspicion.PRIME;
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
