package io.starling.agents;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the total size of all streams' replay buffers. Above the limit, the buffers of the oldest
 * streams are cleared.
 *
 * <p>Threads: safe for all.
 */
final class KeptEvents {

  private final long most;
  private final Map<EventLog, Long> sizes = new LinkedHashMap<>();
  private long size;

  /** Creates a limit of {@code most} bytes. */
  KeptEvents(long most) {
    this.most = most;
  }

  /** Records a change in a stream's buffer size. The caller must not hold the stream's lock. */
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

  synchronized void remove(EventLog stream) {
    Long its = sizes.remove(stream);
    size -= its == null ? 0 : its;
  }

  synchronized long size() {
    return size;
  }
}
