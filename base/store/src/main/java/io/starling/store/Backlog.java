package io.starling.store;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The end of the log that is in memory only: what other nodes have changed while the disk takes
 * nothing. It is in force, and is written as soon as there is room.
 *
 * <p>Threads: one at a time.
 */
final class Backlog {

  private record Waiting(int kind, ByteBuffer payload) {}

  private final Deque<Waiting> records = new ArrayDeque<>();
  private long bytes;

  void add(int kind, List<ByteBuffer> payloads) {
    for (ByteBuffer payload : payloads) {
      records.add(new Waiting(kind, payload));
      bytes += payload.remaining();
    }
  }

  boolean isEmpty() {
    return records.isEmpty();
  }

  long bytes() {
    return bytes;
  }

  /** Returns the kind of the record that comes next. */
  int kind() {
    return records.element().kind;
  }

  /** Returns the next records of one kind, at least one and about as much as is wanted. */
  List<ByteBuffer> next(int wanted) {
    List<ByteBuffer> next = new ArrayList<>();
    long length = 0;
    for (Waiting waiting : records) {
      if (waiting.kind != kind() || length >= wanted) {
        break;
      }
      next.add(waiting.payload.duplicate()); // The log reads it, and may fail to write it.
      length += waiting.payload.remaining();
    }
    return next;
  }

  /** Lets go the first records, which are on the medium. */
  void remove(int count) {
    for (int i = 0; i < count; i++) {
      bytes -= records.remove().payload.remaining();
    }
  }

  void clear() {
    records.clear();
    bytes = 0;
  }
}
