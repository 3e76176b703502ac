package io.starling.cluster.lane;

import io.netty.buffer.ByteBufAllocator;
import io.starling.cluster.wire.LaneWriter;
import io.starling.router.memory.ValueSize;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the waiting messages at either end of a connection. It encodes them into blocks, and puts
 * those into {@link RealmQueues}. So they take little more memory than on the network.
 *
 * <p>Threads: guarded by its owner.
 */
final class WaitingFrames {

  /** A block ends before this size, unless it has only one frame. */
  static final int BLOCK_BYTES = 16 << 10;

  /** Room for the usual fields before a payload. */
  private static final int ENVELOPE = 256;

  private final ByteBufAllocator allocator;
  private final LinkMemory memory;
  private final RealmQueues<FrameBlock> queues;
  private final LaneWriter writer = LaneWriter.ofSingles();
  private final Map<Integer, Long> bytesByKey = new HashMap<>();
  private final Map<Integer, Long> relayedByKey = new HashMap<>();
  private volatile long bytes;

  /**
   * Creates empty queues; a block costs at least 1 for each byte. See {@link
   * RealmQueues#RealmQueues}.
   */
  WaitingFrames(ByteBufAllocator allocator, LinkMemory memory, long turnCost) {
    this.allocator = allocator;
    this.memory = memory;
    this.queues = new RealmQueues<>(turnCost);
  }

  /** May be called without the owner's guard, like {@link #bytes()}. */
  boolean isEmpty() {
    return bytes == 0;
  }

  long bytes() {
    return bytes;
  }

  long bytes(int key) {
    return bytesByKey.getOrDefault(key, 0L);
  }

  /** Returns the part of a queue that belongs to relayed sessions. */
  long relayedBytes(int key) {
    return relayedByKey.getOrDefault(key, 0L);
  }

  /** Returns whether a queue may grow by some bytes, under its limit and the node's memory. */
  boolean hasRoom(int key, long more, long limit) {
    long queued = bytes(key);
    return queued + more <= limit && memory.admits(queued, more);
  }

  /** Adds a message, whatever the limits. Returns the size of its frame. */
  int add(int key, NodeMessage message) {
    int size = encode(key, message);
    adjust(relayedByKey, key, message instanceof NodeMessage.Relayed ? size : 0);
    return size;
  }

  private int encode(int key, NodeMessage message) {
    int expected = Math.toIntExact(ValueSize.of(message.payload()) + ENVELOPE);
    FrameBlock last = queues.joinable(key);
    if (last != null && last.isJoinable()) {
      if (last.size() + expected <= BLOCK_BYTES) {
        return added(last, last.append(message, writer));
      }
      last.seal();
      last.trim();
      last.charge(memory);
    }
    FrameBlock block = FrameBlock.independent(key, allocator.directBuffer(expected));
    try {
      block.append(message, writer);
    } finally {
      if (block.size() == 0) {
        block.release(memory);
      }
    }
    queues.add(key, block, block.size());
    return added(block, block.size());
  }

  /** Adds the empty frame that ends a channel, after all waiting messages. */
  FrameBlock addEmptyFrame() {
    FrameBlock block =
        FrameBlock.inSequence(LinkOrder.BARRIER, allocator.directBuffer(Integer.BYTES).writeInt(0));
    queues.add(block.key, block, block.size());
    added(block, block.size());
    return block;
  }

  private int added(FrameBlock block, int size) {
    block.charge(memory);
    count(block.key, size);
    return size;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // The owner guards all writes.
  private void count(int key, long change) {
    bytes += change;
    adjust(bytesByKey, key, change);
  }

  private static void adjust(Map<Integer, Long> sums, int key, long change) {
    if (change != 0) {
      sums.merge(key, change, (before, more) -> before + more == 0 ? null : before + more);
    }
  }

  /** See {@link RealmQueues#beginTurn}. */
  @Nullable FrameBlock beginTurn(Set<Integer> blocked) {
    return queues.beginTurn(blocked);
  }

  /** Ends a turn. A block that is done passes to the caller, and is still charged. */
  void endTurn(FrameBlock block, long cost, boolean isDone) {
    queues.endTurn(cost, isDone);
    if (isDone) {
      count(block.key, -block.size());
      adjust(relayedByKey, block.key, -block.relayedBytes());
    }
  }

  /** Releases all blocks, and returns the number of their unread events. */
  long discard() {
    long[] events = {0};
    queues.clear(
        block -> {
          events[0] += block.events();
          block.release(memory);
        });
    bytesByKey.clear();
    relayedByKey.clear();
    bytes = 0;
    return events[0];
  }
}
