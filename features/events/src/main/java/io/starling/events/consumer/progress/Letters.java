package io.starling.events.consumer.progress;

import io.starling.router.history.api.Place;
import io.starling.wamp.uri.Uri;
import java.io.DataInput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's progress in its dead-letter topic. Owners and operators each save one, and all are
 * merged, so no update can undo another. Immutable.
 *
 * @param topic the dead-letter topic that the numbers belong to
 * @param dead the consumer's dead letters are open here until they are replayed or discarded
 * @param released the dead letters that operators have released for replay
 * @param replayed the released dead letters that need no further work
 * @param retries the released dead letters that have failed again
 */
public record Letters(
    Uri topic,
    Acknowledged dead,
    EventSet released,
    EventSet replayed,
    Map<EventNumber, Retry> retries) {

  /** The limit for {@code dead} and for {@code released}, so that they fit in a store entry. */
  public static final long BYTES_MAX = 100 << 10;

  /** Returns the state in which nothing has been read after a position. */
  public static Letters after(Uri topic, Place start) {
    return new Letters(topic, Acknowledged.upTo(start), new EventSet(), new EventSet(), Map.of());
  }

  /** Returns the combined progress, or this one if the other is null or about another topic. */
  public Letters merged(@Nullable Letters other) {
    if (other == null || !other.topic.equals(topic)) {
      return this;
    }
    Map<EventNumber, Retry> failed = new HashMap<>(retries);
    other.retries.forEach((event, retry) -> failed.merge(event, retry, Retry::latest));
    return new Letters(
        topic,
        dead.merged(other.dead),
        released.plus(other.released),
        replayed.plus(other.replayed),
        failed);
  }

  /** Returns the released dead letters that are not processed yet. */
  public EventSet replaying() {
    return released.minus(replayed);
  }

  /** Returns the position before the first dead letter that is open or being replayed, or null. */
  public @Nullable Place beforeFirstNeeded() {
    EventSet needed = dead.open().plus(replaying());
    return needed.isEmpty() ? null : new Acknowledged(dead.read(), needed).place();
  }

  /** Returns the state from which a {@code Feed} replays; null if there is nothing to replay. */
  public @Nullable Acknowledged replay() {
    EventSet open = replaying();
    Place read = dead.read();
    Place unmarked = new Place(read.since(), read.numbers(), new TreeMap<>(), read.scope());
    return open.isEmpty() ? null : new Acknowledged(unmarked, open, retries, Long.MAX_VALUE);
  }

  /** Returns the state after a feed has worked on {@link #replay}. */
  public Letters afterReplay(Acknowledged progress) {
    return new Letters(topic, dead, released, released.minus(progress.open()), progress.retries());
  }

  /**
   * Returns the state that an owner saves, with only the still released part of {@code replayed}.
   */
  public Letters ofOwner() {
    Map<EventNumber, Retry> failed = new HashMap<>(retries);
    failed.keySet().removeIf(event -> !released.contains(event) || replayed.contains(event));
    return new Letters(topic, dead, new EventSet(), replayed.intersection(released), failed);
  }

  /** Returns the state to save after an operator has closed or released dead letters. */
  public Letters ofOperator(Acknowledged left, EventSet moreReleased) {
    return new Letters(topic, left, replaying().plus(moreReleased), new EventSet(), Map.of());
  }

  public Letters withRetriesDue() {
    return new Letters(topic, dead, released, replayed, Retry.allDue(retries));
  }

  public Letters withDead(Acknowledged other) {
    return new Letters(topic, other, released, replayed, retries);
  }

  public String write() {
    return Blob.write(
        out -> {
          out.writeUTF(topic.text());
          dead.write(out);
          released.write(out);
          replayed.write(out);
          Retry.writeAll(retries, out);
          Retry.writeExcused(retries, out);
        });
  }

  /** Reads a string from {@link #write}; returns null for any other type. */
  public static @Nullable Letters read(@Nullable Object written) {
    return written instanceof String blob ? Blob.read(blob, Letters::readFrom) : null;
  }

  private static Letters readFrom(DataInput in) throws IOException {
    return new Letters(
        Uri.of(in.readUTF()),
        Acknowledged.read(in),
        EventSet.read(in),
        EventSet.read(in),
        Retry.readExcused(Retry.readAll(in), in));
  }
}
