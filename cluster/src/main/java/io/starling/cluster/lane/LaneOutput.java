package io.starling.cluster.lane;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.starling.cluster.wire.LaneDeflater;
import io.starling.cluster.wire.LaneWriter;
import io.starling.router.memory.ValueSize;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.WhenFull;
import io.starling.wamp.message.Payload;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The pending output of one data connection. While the network keeps up, messages are batched in
 * large buffers, so that a loop iteration needs few writes and TLS records. Otherwise they wait in
 * their realms' queues, which take turns by bytes.
 *
 * <p>Threads: the public methods are safe for all, since there may be more loops than connections.
 * The others belong to the connection's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel, which is handled.
public final class LaneOutput {

  /** The result of {@link #offer} for a message that has no room. */
  public static final int REFUSED = Integer.MIN_VALUE;

  /** The size at which a buffer is complete. */
  private static final int FULL = 64 << 10;

  private static final int CAPACITY_MIN = 1 << 10;

  /** Room for the fields before a payload. */
  private static final int ENVELOPE = 512;

  /** The messages of open calls may fill a realm's queue to this multiple of its limit. */
  private static final int IN_CALL_FACTOR = 4;

  /** A node that reads nothing for this long, while much waits, loses its link. */
  static final Duration STALL = Duration.ofSeconds(10);

  private static final int STALL_FACTOR = 3;

  private final long queueBytes;
  private final LinkMemory memory;
  private final LongSupplier clock;
  private final LaneWriter writer = new LaneWriter();

  /** Null if the output is not compressed. */
  private final @Nullable LaneDeflater deflater;

  /** These leave first, then {@link #open}, and then {@link #queues}. */
  private final Queue<FrameBlock> complete = new ArrayDeque<>();

  private @Nullable FrameBlock open;
  private final WaitingFrames queues;
  private volatile long completeBytes;
  private long unsentEvents;
  private int capacity = CAPACITY_MIN;
  private volatile Channel channel;

  /** When queueing began, or a queued block was last sent. */
  private volatile long advancedAt;

  /** The replacement channel. */
  private @Nullable Channel next;

  /** The empty frame that ends this channel. */
  private @Nullable FrameBlock last;

  private boolean released;

  /** Whether messages after the last frame must wait until {@link #resume}. */
  private boolean isPausing;

  /** Whether that last frame has left, so that there is no channel. */
  private volatile boolean isPaused;

  LaneOutput(Channel channel, LaneLimits limits, boolean isCompressed, LongSupplier clock) {
    this.deflater = isCompressed ? new LaneDeflater() : null;
    this.channel = channel;
    this.queueBytes = limits.queueBytes();
    this.memory = limits.sending();
    this.clock = clock;
    this.queues = new WaitingFrames(channel.alloc(), memory, WaitingFrames.BLOCK_BYTES);
  }

  /** Like {@link #append}, but returns {@link #REFUSED} if the message's queue is full. */
  synchronized int offer(NodeMessage message, WhenFull whenFull) {
    Payload payload = message.payload();
    if (hasRoomForAny(payload.size())) {
      return append(message);
    }
    long bytes = ValueSize.of(payload);
    boolean fits = whenFull.exempts(bytes) || hasRoom(LinkOrder.keyOf(message), bytes, whenFull);
    return fits ? append(message) : REFUSED;
  }

  /**
   * Appends a message, unless the connection has ended.
   *
   * @return its size in bytes; negated if a buffer is full, so that {@link #flush} should not wait
   *     for the end of the loop iteration
   */
  synchronized int append(NodeMessage message) {
    int size = released ? 0 : encode(message);
    unsentEvents += message instanceof NodeMessage.Published ? 1 : 0;
    return size;
  }

  private int encode(NodeMessage message) {
    if (isCongested()) {
      beginQueueing();
      return queues.add(LinkOrder.keyOf(message), message);
    }
    FrameBlock block = blockFor(message.payload().size());
    int size = block.append(message, writer);
    if (block.size() < FULL) {
      return size;
    }
    capacity = FULL;
    complete(block);
    return -size;
  }

  private boolean isCongested() {
    return !queues.isEmpty() || completeBytes > 2 * FULL || !channel.isWritable();
  }

  private void beginQueueing() {
    if (queues.isEmpty()) {
      writer.forgetNames();
      advancedAt = clock.getAsLong();
    }
  }

  private FrameBlock blockFor(int payload) {
    FrameBlock present = open;
    if (present != null && payload > FULL && present.size() > 0) {
      complete(present);
      present = null;
    }
    if (present == null) {
      ByteBuf buffer = channel.alloc().directBuffer(Math.max(capacity, payload + ENVELOPE));
      present = FrameBlock.inSequence(LinkOrder.BARRIER, buffer);
      open = present;
    }
    return present;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // The lock guards all writes.
  private void complete(FrameBlock block) {
    open = null;
    block.charge(memory);
    complete.add(block);
    completeBytes += block.size();
  }

  /**
   * Writes while the channel is writable. Call it again when writability returns, but not from
   * within that callback.
   */
  @SuppressWarnings("ReferenceEquality") // The last block is known by its identity.
  void flush() {
    int unflushed = 0;
    while (!isPaused && channel.isWritable()) {
      FrameBlock block = next();
      if (block == null) {
        break;
      }
      unflushed += block.size();
      write(block);
      // Encrypted bytes are only counted by the channel when they are flushed.
      if (unflushed >= FULL || block == last) {
        unflushed = 0;
        channel.flush();
      }
      if (block == last) {
        goOn();
      }
    }
    if (unflushed > 0) {
      channel.flush();
    }
  }

  /** A large block stays charged until the socket has it, because the channel takes it whole. */
  private void write(FrameBlock block) {
    ChannelPromise written = channel.voidPromise();
    if (block.size() > 2 * FULL) {
      written = written.unvoid().addListener(_ -> block.uncharge(memory));
    } else {
      block.uncharge(memory);
    }
    channel.write(
        deflater == null ? block.frames() : deflater.deflate(block.frames(), channel.alloc()),
        written);
  }

  /**
   * Switches to another channel. The waiting messages and an empty frame are still sent on the
   * current one.
   */
  void moveTo(Channel other) {
    endChannel(other);
  }

  /** Ends the output on the present channel like {@link #moveTo}, and queues later messages. */
  void pause() {
    if (!isPausing) {
      isPausing = true;
      endChannel(null);
    }
  }

  /** Sends the queued messages on a new channel. */
  void resume(Channel other) {
    channel = other;
    advancedAt = clock.getAsLong();
    isPausing = false;
    isPaused = false;
    flush();
  }

  /** Returns whether messages are queued, and there is no channel for them. */
  public synchronized boolean isWaitingForChannel() {
    return isPaused && (open != null || !complete.isEmpty() || !queues.isEmpty());
  }

  private void endChannel(@Nullable Channel other) {
    synchronized (this) {
      if (released) {
        return;
      }
      beginQueueing();
      last = queues.addEmptyFrame();
      next = other;
    }
    flush();
  }

  private void endCompression() {
    if (deflater != null) {
      deflater.reset();
    }
  }

  private synchronized void goOn() {
    endCompression();
    isPaused = next == null;
    channel = Objects.requireNonNullElse(next, channel);
    next = null;
    last = null;
  }

  /** Returns whether the output uses a channel, or is switching to it. */
  synchronized boolean leadsTo(Channel one) {
    return !isPaused && one.equals(next == null ? channel : next);
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // The lock guards all writes.
  private synchronized @Nullable FrameBlock next() {
    FrameBlock block = complete.poll();
    if (block != null) {
      completeBytes -= block.size();
    } else if (open != null) {
      block = open;
      open = null;
      adaptCapacity(block.size());
    } else {
      block = queues.beginTurn(Set.of());
      if (block == null) {
        return null;
      }
      queues.endTurn(block, block.size(), true);
      advancedAt = clock.getAsLong();
    }
    unsentEvents -= block.events();
    return block;
  }

  /** Adapts the buffer size to the output per flush. It grows at once, and shrinks slowly. */
  private void adaptCapacity(int size) {
    if (size > capacity) {
      capacity = Math.min(FULL, Integer.highestOneBit(size) << 1);
    } else if (size < capacity >> 2 && capacity > CAPACITY_MIN) {
      capacity >>= 1;
    }
  }

  /** Returns whether any realm's queue would take a message, which spares finding its key. */
  boolean hasRoomForAny(long bytes) {
    return queues.isEmpty() && bytes <= queueBytes && (bytes <= FULL || !memory.isFull());
  }

  /** Returns whether a queue has room for a payload. */
  public synchronized boolean hasRoom(int key, long bytes, WhenFull whenFull) {
    boolean isIdle = queues.isEmpty() && !memory.isFull();
    return switch (whenFull) {
      case WAIT -> isBelowRelayShare(key) && hasRoom(key, bytes, WhenFull.FAIL_LAST);
      case SHED -> hasRoomForAny(bytes) || queues.hasRoom(key, bytes, queueBytes);
      case FAIL_CALL -> isIdle || queues.hasRoom(key, bytes, IN_CALL_FACTOR * queueBytes);
      case SHED_LATE -> isIdle || memory.admitsLate(queues.bytes(key), bytes);
      case FAIL_LAST -> isIdle || memory.admitsToReserve(queues.bytes(key), bytes);
      case PAUSE -> true;
    };
  }

  /** Counts only relayed bytes, because a realm's events alone can keep its queue full. */
  private boolean isBelowRelayShare(int key) {
    long relayed = queues.relayedBytes(key);
    return relayed <= queueBytes / 2 && queues.hasRoom(key, relayed, IN_CALL_FACTOR * queueBytes);
  }

  /** Returns whether a queue could still grow to twice its size. */
  synchronized boolean isBelowHalf(int key) {
    return queues.hasRoom(key, queues.bytes(key), queueBytes);
  }

  /** Returns whether the link has to end, to free what waits here. */
  boolean isOverfull() {
    long waiting = queues.bytes();
    return (waiting > STALL_FACTOR * queueBytes && clock.getAsLong() - advancedAt > STALL.toNanos())
        || (!memory.isSmall(waiting) && memory.isExhausted());
  }

  /** Returns the bytes that wait here and in the channel, not counting the open buffer. */
  public long queuedBytes() {
    ChannelOutboundBuffer network = channel.unsafe().outboundBuffer();
    return completeBytes
        + queues.bytes()
        + (network == null ? 0 : network.totalPendingWriteBytes());
  }

  /** Returns the events that were appended and not handed to the network, even after the end. */
  public synchronized long unsentEvents() {
    return unsentEvents;
  }

  /** Drops all pending output, and closes the channel. */
  void release() {
    discard();
    channel.close();
  }

  /** Drops all that waits, and all later messages. {@link #unsentEvents} counts their events. */
  synchronized void discard() {
    released = true;
    endCompression();
    complete.forEach(block -> block.release(memory));
    complete.clear();
    completeBytes = 0;
    queues.discard();
    FrameBlock present = open;
    open = null;
    if (present != null) {
      present.release(memory);
    }
  }
}
