package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * What was read of a client and waits for the loop's next {@link LoopBudget}, in its order. It
 * takes room from the {@link ReceiveBudget}.
 *
 * <p>Threads: belongs to one loop.
 */
final class Backlog {

  private final ReceiveBudget budget;
  private final Deque<ByteBuf> reads = new ArrayDeque<>(2);

  Backlog(ReceiveBudget budget) {
    this.budget = budget;
  }

  /** Adds a copy of the readable bytes, so that a few of them do not keep a large read buffer. */
  void add(ByteBuf in) {
    if (in.isReadable()) {
      ByteBuf copy = in.copy();
      budget.take(copy.capacity());
      reads.addLast(copy);
    }
  }

  /** Puts the rest of what was taken last in front again; takes over the reference. */
  void putBack(ByteBuf rest) {
    budget.take(rest.capacity());
    reads.addFirst(rest);
  }

  /** Takes the next out, with its reference; null when there is none. */
  @Nullable ByteBuf poll() {
    ByteBuf next = reads.pollFirst();
    if (next != null) {
      budget.take(-next.capacity());
    }
    return next;
  }

  void release() {
    for (ByteBuf next = poll(); next != null; next = poll()) {
      next.release();
    }
  }
}
