package io.starling.events.consumer.progress;

import io.starling.kit.attempt.AttemptRules.Ruling;
import io.starling.kit.attempt.Suspicion;
import io.starling.kit.attempt.Tally;
import io.starling.wamp.retry.Backoff;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.EOFException;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The state of an event that has failed. It is saved with the consumer's progress, so it survives a
 * restart or failover.
 *
 * @param dueMillis when the next attempt starts, in milliseconds since 1970; 0 for at once
 * @param requestedMillis the delay that the worker asked for; 0 if the schedule set the delay
 */
public record Retry(Tally tally, long dueMillis, long requestedMillis) {

  /** The state of an event that has not failed. */
  public static final Retry NONE = new Retry(Tally.NONE, 0, 0);

  /** Returns the state after an attempt that has just failed. */
  public static Retry of(Ruling ruling, long nowMillis) {
    long pause = ruling.pauseMillis();
    return new Retry(ruling.tally(), nowMillis + pause, ruling.isPauseRequested() ? pause : 0);
  }

  /** Returns the number of attempts so far, including those that do not count. */
  public int attempts() {
    return tally.attempts();
  }

  /** Returns the state with more attempts, or else the one that an operator has made due. */
  Retry latest(Retry other) {
    return other.attempts() > attempts() || (other.attempts() == attempts() && other.dueMillis == 0)
        ? other
        : this;
  }

  /** Returns the same events without their delays. */
  static Map<EventNumber, Retry> allDue(Map<EventNumber, Retry> retries) {
    Map<EventNumber, Retry> due = new HashMap<>(retries);
    due.replaceAll((_, retry) -> new Retry(retry.tally, 0, 0));
    return due;
  }

  /**
   * Limits the remaining wait to one full delay. The saved time can be later if the schedule was
   * shortened, or if another node's clock is ahead.
   */
  Retry limitedBy(Backoff schedule, long nowMillis) {
    long delay = requestedMillis > 0 ? requestedMillis : schedule.nominal(attempts()).toMillis();
    return new Retry(tally, Math.min(dueMillis, nowMillis + delay), requestedMillis);
  }

  static void writeAll(Map<EventNumber, Retry> retries, DataOutput out) throws IOException {
    out.writeInt(retries.size());
    for (Map.Entry<EventNumber, Retry> entry : retries.entrySet()) {
      Retry retry = entry.getValue();
      out.writeLong(entry.getKey().sequence());
      out.writeLong(entry.getKey().number());
      out.writeInt(retry.attempts());
      out.writeLong(retry.dueMillis);
      out.writeLong(retry.requestedMillis);
      out.writeByte(retry.tally.suspicion().code());
    }
  }

  static Map<EventNumber, Retry> readAll(DataInput in) throws IOException {
    Map<EventNumber, Retry> retries = new HashMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      EventNumber event = new EventNumber(in.readLong(), in.readLong());
      int attempts = in.readInt();
      long due = in.readLong();
      long requested = in.readLong();
      Tally tally = new Tally(attempts, 0, 0, Suspicion.of(in.readByte()));
      retries.put(event, new Retry(tally, due, requested));
    }
    return retries;
  }

  /** Writes the attempts that do not count. They are optional, and so must end a blob. */
  static void writeExcused(Map<EventNumber, Retry> retries, DataOutput out) throws IOException {
    for (Map.Entry<EventNumber, Retry> entry : inOrder(retries)) {
      out.writeInt(entry.getValue().tally.crashes());
      out.writeInt(entry.getValue().tally.departures());
    }
  }

  /** Completes the result of {@link #readAll} with the end of its blob. */
  static Map<EventNumber, Retry> readExcused(Map<EventNumber, Retry> retries, DataInput in)
      throws IOException {
    Map<EventNumber, Retry> completed = new HashMap<>();
    try {
      for (Map.Entry<EventNumber, Retry> entry : inOrder(retries)) {
        completed.put(entry.getKey(), entry.getValue().excusing(in.readInt(), in.readInt()));
      }
      return completed;
    } catch (EOFException _) {
      return retries; // The blob excuses no attempt.
    }
  }

  private Retry excusing(int crashes, int departures) {
    int failures = attempts() - crashes - departures;
    return new Retry(
        new Tally(failures, crashes, departures, tally.suspicion()), dueMillis, requestedMillis);
  }

  private static List<Map.Entry<EventNumber, Retry>> inOrder(Map<EventNumber, Retry> retries) {
    Comparator<EventNumber> order =
        Comparator.comparingLong(EventNumber::sequence).thenComparingLong(EventNumber::number);
    return retries.entrySet().stream().sorted(Map.Entry.comparingByKey(order)).toList();
  }
}
