package io.starling.events;

import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a realm or history from deleted ones of the same name. A node that was unreachable
 * during the deletion still has the old events until it learns of it. So nodes mark the events that
 * they send each other, and refuse events with another mark.
 *
 * <p>Older nodes know only the realm's incarnation. While one is linked, marks leave the history's
 * generation out, so that replication continues during a rolling upgrade.
 *
 * @param number how often a realm of this name was deleted
 * @param generation of the history; 0 if it was never deleted
 * @param hasOlderPeer whether a linked node does not know generations
 */
record Incarnation(int number, LongSupplier generation, BooleanSupplier hasOlderPeer) {

  /** For events that belong to a realm, but to no history. */
  Incarnation(int number) {
    this(number, () -> 0, () -> false);
  }

  private int withGeneration() {
    return number ^ Long.hashCode(generation.getAsLong());
  }

  /** Marks events for another node. */
  byte[] mark(byte[] events) {
    int full = withGeneration();
    int mark = full != number && hasOlderPeer.getAsBoolean() ? number : full;
    return ByteBuffer.allocate(Integer.BYTES + events.length).putInt(mark).put(events).array();
  }

  /** Returns the events that another node has marked; null if their mark is not ours. */
  @Nullable ByteBuffer open(byte[] marked) {
    ByteBuffer events = ByteBuffer.wrap(marked);
    int mark = events.getInt();
    boolean isOurs = mark == withGeneration() || (mark == number && hasOlderPeer.getAsBoolean());
    return isOurs ? events : null;
  }
}
