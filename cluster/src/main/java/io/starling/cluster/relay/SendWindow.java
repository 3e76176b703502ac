package io.starling.cluster.relay;

import java.util.ArrayDeque;
import java.util.function.ObjLongConsumer;
import java.util.function.ToIntFunction;

/** The relayed messages of one link that the other end has not acknowledged. */
final class SendWindow<M> {

  /** Limits on the load that one link puts on other nodes. More needs a direct connection. */
  static final int MESSAGE_BYTES_MAX = 16 << 10;

  private static final int BYTES_MAX = 64 << 10;

  private final ToIntFunction<M> size;
  private final ArrayDeque<M> messages = new ArrayDeque<>(1);
  private long first;
  private int bytes;
  private int stalledTicks;

  SendWindow(ToIntFunction<M> size) {
    this.size = size;
  }

  boolean hasRoomFor(M message) {
    int more = size.applyAsInt(message);
    return more <= MESSAGE_BYTES_MAX && bytes + more <= BYTES_MAX;
  }

  /** Adds a message, and returns its sequence number. */
  long add(M message) {
    messages.add(message);
    bytes += size.applyAsInt(message);
    return first + messages.size() - 1;
  }

  /** Drops the messages with a sequence number below {@code count}. */
  void acknowledge(long count) {
    while (first < count && !messages.isEmpty()) {
      bytes -= size.applyAsInt(messages.remove());
      first++;
      stalledTicks = 0;
    }
  }

  void clear() {
    acknowledge(first + messages.size());
  }

  /** Passes each message with its sequence number, oldest first. */
  void forEach(ObjLongConsumer<M> action) {
    long sequence = first;
    for (M message : messages) {
      action.accept(message, sequence++);
    }
  }

  void tick() {
    stalledTicks += messages.isEmpty() ? 0 : 1;
  }

  /** Returns the number of ticks for which the oldest message has been waiting. */
  int stalledTicks() {
    return stalledTicks;
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }
}
