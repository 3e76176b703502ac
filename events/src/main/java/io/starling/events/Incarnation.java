package io.starling.events;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Tells a realm from earlier ones of its name. A node that was cut off while a realm was removed
 * and made anew still has the events of the old one, until it learns of that. So nodes mark the
 * events that they send each other, and take none of another incarnation.
 *
 * @param number how often a realm of this name was removed before
 */
record Incarnation(int number) {

  /** Marks events for another node. */
  byte[] mark(byte[] events) {
    return ByteBuffer.allocate(Integer.BYTES + events.length).putInt(number).put(events).array();
  }

  /** Returns the events that another node has marked; null when they are of another realm. */
  @Nullable ByteBuffer open(byte[] marked) {
    ByteBuffer events = ByteBuffer.wrap(marked);
    return events.getInt() == number ? events : null;
  }
}
