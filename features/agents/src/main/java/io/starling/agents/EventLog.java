package io.starling.agents;

import io.starling.transport.http.SentEvents;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The replay buffer of one server-sent event stream. A client that reconnects sends the id of its
 * last event, and receives the later ones.
 *
 * <p>Threads: safe for all.
 */
final class EventLog {

  /** The buffer size in bytes. Above it, the oldest events are evicted. */
  private static final int KEPT_MAX = 1 << 20;

  private record Kept(long number, String data) {

    /** Returns the string's heap size in bytes. */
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

  /** The number of the newest event that has left the buffer. */
  private long forgotten;

  private boolean hasEnded;
  private volatile boolean isKept = true;
  private @Nullable SentEvents reader;

  /**
   * Creates an empty buffer.
   *
   * @param all accounts for the buffered bytes
   */
  EventLog(String name, KeptEvents all) {
    this.name = name;
    this.all = all;
  }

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

  /** Clears the buffer and stops buffering. A connected client still receives events. */
  void forgetAll() {
    isKept = false;
    all.remove(this);
    forget();
  }

  /** Sends and buffers an event, and returns the change in buffered bytes. */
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

  /** Clears the buffer. Later events are buffered again. */
  synchronized void forget() {
    kept.clear();
    size = 0;
    forgotten = last;
  }

  /**
   * Returns whether a client that resumes after an event has, or will get, the stream's last event,
   * which holds the response.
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

  /** Marks the stream as complete, and ends the HTTP response. */
  synchronized void end() {
    hasEnded = true;
    SentEvents present = reader;
    if (present != null) {
      present.end();
      reader = null;
    }
  }

  /**
   * Attaches a connection in place of the previous one, and replays the missed events.
   *
   * @param after the id of the client's last event; null for a new client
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

  /** Detaches a closed connection, unless another one has replaced it. */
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
