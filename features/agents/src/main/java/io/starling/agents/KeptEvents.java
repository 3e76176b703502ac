package io.starling.agents;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How much the streams of all agents keep for clients that come back. When it is too much, the
 * streams that began first forget what they have.
 *
 * <p>Threads: safe for all.
 */
final class KeptEvents {

  private final long most;
  private final Map<EventLog, Long> sizes = new LinkedHashMap<>();
  private long size;

  /**
   * Has nothing yet.
   *
   * @param most octets that are kept
   */
  KeptEvents(long most) {
    this.most = most;
  }

  /** A stream keeps more than before, or less; to be called without its lock. */
  void add(EventLog stream, long change) {
    List<EventLog> forgotten = new ArrayList<>();
    synchronized (this) {
      sizes.merge(stream, change, Long::sum);
      size += change;
      while (size > most) {
        EventLog eldest = sizes.keySet().iterator().next();
        remove(eldest);
        forgotten.add(eldest);
      }
    }
    forgotten.forEach(EventLog::forget);
  }

  /** Nobody asks for a stream any more. */
  synchronized void remove(EventLog stream) {
    Long its = sizes.remove(stream);
    size -= its == null ? 0 : its;
  }

  /** Returns the octets that are kept. */
  synchronized long size() {
    return size;
  }
}
