package io.starling.agents;

import io.starling.transport.http.SentEvents;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The events of one stream. A client that has lost its connection comes back with the id of the
 * last one that it got, and gets those behind it.
 *
 * <p>Threads: safe for all.
 */
final class EventLog {

  /** How many octets are kept at most; older events are forgotten. */
  private static final int KEPT_MAX = 1 << 20;

  private record Kept(long number, String data) {

    /** What Java takes for the text. */
    int size() {
      boolean isLatin = data.chars().allMatch(character -> character <= 0xFF);
      return isLatin ? data.length() : 2 * data.length();
    }
  }

  private final String name;
  private final KeptEvents all;
  private final Deque<Kept> kept = new ArrayDeque<>();
  private int size;
  private long last;

  /** The last event that is not kept any more. */
  private long forgotten;

  private boolean hasEnded;
  private volatile boolean isKept = true;
  private @Nullable SentEvents reader;

  /**
   * Makes an empty one.
   *
   * @param all is told how much is kept
   */
  EventLog(String name, KeptEvents all) {
    this.name = name;
    this.all = all;
  }

  /** Returns the stream that an id of an event is of. */
  static String nameIn(String eventId) {
    int dash = eventId.lastIndexOf('-');
    return dash < 0 ? eventId : eventId.substring(0, dash);
  }

  void send(String data) {
    int more = keep(data);
    if (more != 0) {
      all.add(this, more);
    }
  }

  /** Nobody comes back for it: events still go to who listens, but none is kept. */
  void forgetAll() {
    isKept = false;
    all.remove(this);
    forget();
  }

  /** Returns how much more is kept than before. */
  private synchronized int keep(String data) {
    int before = size;
    Kept event = new Kept(++last, data);
    write(event);
    if (!isKept) {
      forgotten = last;
      return 0;
    }
    kept.add(event);
    size += event.size();
    while (size > KEPT_MAX && kept.size() > 1) {
      Kept eldest = kept.remove();
      forgotten = eldest.number;
      size -= eldest.size();
    }
    return size - before;
  }

  /** Keeps nothing of what it has had so far. */
  synchronized void forget() {
    kept.clear();
    size = 0;
    forgotten = last;
  }

  /**
   * Returns whether a client that has events up to one still gets the last one, which has the
   * answer: it is kept, or yet to come.
   */
  synchronized boolean hasAnswerBehind(String eventId) {
    return !hasEnded || forgotten < last || number(eventId) >= last;
  }

  private void write(Kept event) {
    SentEvents present = reader;
    if (present != null) {
      present.send(name + "-" + event.number, event.data);
    }
  }

  /** Nothing more will come. */
  synchronized void end() {
    hasEnded = true;
    SentEvents present = reader;
    if (present != null) {
      present.end();
      reader = null;
    }
  }

  /**
   * Sends what comes to a connection, in place of another one.
   *
   * @param after the id of the last event that the client has; null for a new client
   */
  synchronized void attach(SentEvents next, @Nullable String after) {
    SentEvents before = reader;
    if (before != null && before != next) {
      before.end();
    }
    reader = next;
    if (after != null) {
      long seen = number(after);
      kept.stream().filter(event -> event.number > seen).forEach(this::write);
    }
    if (hasEnded) {
      end();
    }
  }

  /** The connection is gone. */
  synchronized void detach(SentEvents gone) {
    if (reader == gone) {
      reader = null;
    }
  }

  private static long number(String eventId) {
    try {
      return Long.parseLong(eventId.substring(eventId.lastIndexOf('-') + 1));
    } catch (NumberFormatException foreign) {
      return 0;
    }
  }
}
