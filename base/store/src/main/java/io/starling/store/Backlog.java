package io.starling.store;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The tail of the log that is only in memory: changes from other nodes that could not be written to
 * disk. They are already applied, and are written as soon as there is space.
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

  /** Returns the next records of one kind: at least one, and about {@code wanted} bytes. */
  List<ByteBuffer> next(int wanted) {
    List<ByteBuffer> next = new ArrayList<>();
    long length = 0;
    for (Waiting waiting : records) {
      if (waiting.kind != kind() || length >= wanted) {
        break;
      }
      next.add(waiting.payload.duplicate()); // A failed write would consume the original.
      length += waiting.payload.remaining();
    }
    return next;
  }

  /** Removes the first records, after they were synced. */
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
