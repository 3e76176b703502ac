package io.starling.router.diagnostics.traffic;

import io.starling.router.port.Passage.Party;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The traffic of one session, callee or topic in a sliding window of about a minute: the current
 * minute, plus a proportional part of the previous one.
 *
 * <p>Threads: belongs to one loop.
 */
@SuppressWarnings("EnumOrdinal") // Indexes an array that is never stored.
public final class Traffic {

  /** What is counted. */
  public enum Measure {
    /** Calls that a session made, or that a callee received. */
    CALLS,
    /** Events that a session published, or that a topic received. */
    EVENTS,
    /** The payload bytes of those calls and events. */
    BYTES,
    /** Calls that were not answered with a result. */
    ERRORS,
    /** The time that calls spent at callees, in nanoseconds. */
    TIME,
    /** Events that slow sessions have missed. */
    DROPS,
    /** The current backlog: bytes for a session, calls for a callee. */
    QUEUE
  }

  private static final int MEASURES = Measure.values().length;
  private static final long[] NONE = {};

  /** Replaces the session id in a subject that covers all sessions of a user. */
  private static final long CALLER = -1;

  /**
   * The owner of some traffic.
   *
   * @param client the session; unknown for a topic, and only a user for a caller
   * @param uri the topic, or the procedure of a callee or caller; null for all that a session sends
   */
  public record Subject(Uri realm, Party client, @Nullable Uri uri) {

    static Subject ofTopic(Uri realm, Uri topic) {
      return new Subject(realm, Party.UNKNOWN, topic);
    }

    static Subject ofCaller(Uri realm, String user, Uri procedure) {
      return new Subject(realm, new Party("", CALLER, user, null), procedure);
    }

    /** Returns whether this stands for one user's calls of one procedure. */
    public boolean isCaller() {
      return client.session() == CALLER;
    }

    boolean isCaller(Uri inRealm, String user, Uri procedure) {
      return uri != null
          && uri.equals(procedure)
          && user.equals(client.authid())
          && realm.equals(inRealm);
    }

    boolean isTopic(Uri inRealm, Uri topic) {
      return uri != null && uri.equals(topic) && realm.equals(inRealm);
    }
  }

  private final RecentTraffic recent;
  private final Subject subject;

  /** The counters of two minutes, the even one first. Allocated lazily. */
  private long[] counts = NONE;

  private int minute;

  /** How often other subjects have competed for its slot in this minute. */
  private int challenges;

  /** Creates empty counters, which take no slot until something is counted. */
  public Traffic(RecentTraffic recent, Subject subject) {
    this.recent = recent;
    this.subject = subject;
  }

  /** Returns the measures of one open call. Only its time within the last minute counts. */
  public static long[] ofOpenCall(long ageNanos) {
    long[] sums = new long[MEASURES];
    sums[Measure.TIME.ordinal()] = Math.min(ageNanos, RecentTraffic.MINUTE);
    sums[Measure.QUEUE.ordinal()] = 1;
    return sums;
  }

  /** Adds to a measure, at a time in nanoseconds. */
  public void add(Measure measure, long number, long now) {
    if (isCounted(now)) {
      counts[placeOf(minute) + measure.ordinal()] += number;
    }
  }

  /** Adds one call or event with its payload. */
  public void addMessage(Measure one, int bytes, long now) {
    if (isCounted(now)) {
      int place = placeOf(minute);
      counts[place + one.ordinal()]++;
      counts[place + Measure.BYTES.ordinal()] += bytes;
    }
  }

  /** Adds a completed call, with its duration in nanoseconds. */
  public void addCall(long time, boolean hasFailed, long now) {
    if (isCounted(now)) {
      int place = placeOf(minute);
      counts[place + Measure.CALLS.ordinal()]++;
      counts[place + Measure.ERRORS.ordinal()] += hasFailed ? 1 : 0;
      counts[place + Measure.TIME.ordinal()] += time;
    }
  }

  private boolean isCounted(long now) {
    int present = recent.minute(now);
    return minute == present || begins(present);
  }

  private boolean begins(int present) {
    if (!recent.takes(this)) {
      return false;
    }
    if (minute == present - 1) {
      Arrays.fill(counts, placeOf(present), placeOf(present) + MEASURES, 0);
    } else {
      counts = new long[2 * MEASURES];
    }
    minute = present;
    challenges = 0;
    return true;
  }

  private static int placeOf(int minute) {
    return (minute & 1) * MEASURES;
  }

  Subject subject() {
    return subject;
  }

  /** Returns the last minute in which it had traffic, or 0. */
  int minute() {
    return minute;
  }

  /**
   * Records that other subjects have competed for its slot.
   *
   * @return whether it must give up the slot, because it has more challenges than messages
   */
  boolean yields(int times) {
    int place = placeOf(minute);
    challenges += times;
    return challenges
        > counts[place + Measure.CALLS.ordinal()] + counts[place + Measure.EVENTS.ordinal()];
  }

  /** Resets it after it lost its slot or was idle. It needs a new slot to count again. */
  void forget() {
    minute = 0;
    counts = NONE;
  }

  /**
   * Returns all measures.
   *
   * @param present the current minute
   * @param rest the fraction of the previous minute that is still in the window, from 0 to 1
   */
  long[] sums(int present, double rest) {
    long[] sums = new long[MEASURES];
    for (int i = 0; i < MEASURES; i++) {
      sums[i] =
          Math.round(counts[placeOf(present - 1) + i] * rest)
              + (minute == present ? counts[placeOf(present) + i] : 0);
    }
    return sums;
  }
}
