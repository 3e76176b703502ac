package io.starling.events;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a realm or history from deleted ones of the same name. A node that was unreachable
 * during the deletion still has the old events until it learns of it. So nodes mark the events that
 * they send each other, and refuse events with another mark.
 *
 * @param number how often a realm of this name was deleted
 */
record Incarnation(int number) {

  /** Marks events of a history's generation for another node. */
  byte[] mark(byte[] events, long generation) {
    int mark = withGeneration(generation);
    return ByteBuffer.allocate(Integer.BYTES + events.length).putInt(mark).put(events).array();
  }

  /** Returns the events that another node has marked; null if their mark is not ours. */
  @Nullable ByteBuffer open(byte[] marked, long generation) {
    ByteBuffer events = ByteBuffer.wrap(marked);
    return events.getInt() == withGeneration(generation) ? events : null;
  }

  private int withGeneration(long generation) {
    return number ^ Long.hashCode(generation);
  }
}
