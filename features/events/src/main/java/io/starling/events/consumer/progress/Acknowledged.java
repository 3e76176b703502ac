package io.starling.events.consumer.progress;

import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.wamp.retry.Backoff;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The events that a consumer has processed: all up to a position, except the open ones. An event
 * that waits for days therefore does not bring back the events after it. Immutable.
 *
 * @param read the position up to which events were read
 * @param open the events up to there that are not processed; never changed afterwards
 * @param retries the open events that have failed
 * @param readMillis the latest publication time up to {@code read}. If an event up to there is
 *     newer, its log was restored and has reused the number.
 */
public record Acknowledged(
    Place read, EventSet open, Map<EventNumber, Retry> retries, long readMillis) {

  /** Drops the retries and the time that no open event needs. */
  public Acknowledged {
    Map<EventNumber, Retry> ofOpen = new HashMap<>(retries);
    ofOpen.keySet().removeIf(event -> !open.contains(event));
    retries = Map.copyOf(ofOpen);
    readMillis = open.isEmpty() ? 0 : readMillis;
  }

  /** Creates a state without failed events, whose publication times are unknown. */
  Acknowledged(Place read, EventSet open) {
    this(read, open, Map.of(), Long.MAX_VALUE);
  }

  /** Returns the state in which all events up to a position are processed. */
  public static Acknowledged upTo(Place place) {
    return new Acknowledged(place, new EventSet());
  }

  /** Returns the position before the first open event, from which reading restarts. */
  public Place place() {
    TreeMap<Long, Long> numbers = new TreeMap<>(read.numbers());
    open.sequences().forEach(sequence -> numbers.put(sequence, open.first(sequence) - 1));
    return read.withNumbers(numbers);
  }

  /** Returns the union of both sides' processed events. Of two generations, the later one wins. */
  public Acknowledged merged(Acknowledged other) {
    if (read.generation() != other.read.generation()) {
      return read.generation() > other.read.generation() ? this : other;
    }
    EventSet left = open.intersection(other.open);
    left.addAll(unreadBy(other));
    left.addAll(other.unreadBy(this));
    Map<EventNumber, Retry> failed = new HashMap<>(retries);
    other.retries.forEach((event, retry) -> failed.merge(event, retry, Retry::latest));
    return new Acknowledged(
        read.merged(other.read), left, failed, Math.max(readMillis, other.readMillis));
  }

  /** Returns the open events that the other side has not read. */
  private EventSet unreadBy(Acknowledged other) {
    EventSet unread = open.copy();
    other.read.numbers().forEach((sequence, last) -> unread.removeRange(sequence, 1, last));
    return unread;
  }

  /** Returns the state in which some open events count as processed. */
  public Acknowledged without(EventSet closed) {
    return closed.isEmpty()
        ? this
        : new Acknowledged(read, open.minus(closed), retries, readMillis);
  }

  /**
   * Returns the state for a log whose numbers have changed their meaning. Everything after the
   * first open event is delivered again.
   */
  public Acknowledged rewound() {
    return open.isEmpty() ? this : upTo(place().succeeding(read));
  }

  /** See {@link Retry#limitedBy}. */
  public Acknowledged limitedBy(Backoff schedule, long nowMillis) {
    Map<EventNumber, Retry> limited = new HashMap<>(retries);
    limited.replaceAll((_, retry) -> retry.limitedBy(schedule, nowMillis));
    return new Acknowledged(read, open, limited, readMillis);
  }

  public Acknowledged withRetriesDue() {
    return new Acknowledged(read, open, Retry.allDue(retries), readMillis);
  }

  public boolean isDone(PlacedEvent event) {
    return event.number() <= read.of(event.sequence()) && !open.contains(EventNumber.of(event));
  }

  /** Like {@link #write}, but also keeps which attempts do not count. */
  String toBlob() {
    return Blob.write(
        out -> {
          write(out);
          Retry.writeExcused(retries, out);
        });
  }

  static Acknowledged ofBlob(String blob) {
    return Blob.read(
        blob,
        in -> {
          Acknowledged state = read(in);
          return new Acknowledged(
              state.read, state.open, Retry.readExcused(state.retries, in), state.readMillis);
        });
  }

  public void write(DataOutput out) throws IOException {
    byte[] position = read.text().getBytes(StandardCharsets.US_ASCII);
    out.writeInt(position.length);
    out.write(position);
    open.write(out);
    Retry.writeAll(retries, out);
    out.writeLong(readMillis);
  }

  public static Acknowledged read(DataInput in) throws IOException {
    byte[] position = new byte[in.readInt()];
    in.readFully(position);
    Place read = Place.of(new String(position, StandardCharsets.US_ASCII));
    if (read == null) {
      throw new IOException("invalid position");
    }
    return new Acknowledged(read, EventSet.read(in), Retry.readAll(in), in.readLong());
  }
}
