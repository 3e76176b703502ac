package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.starling.transport.metrics.TransportCounter;
import org.jspecify.annotations.Nullable;

/**
 * A link's pending output. It is collected in one buffer between two flushes, so that it takes one
 * write. A full buffer is passed to Netty's outbound queue early.
 *
 * <p>The buffer exists only while it has content, so an idle connection holds none.
 *
 * <p>Threads: confined to the link's loop.
 */
final class OutputBatch {

  /** A batch of this size is passed to Netty's queue. */
  private static final int FULL = 24 << 10;

  /** An upper bound for the overhead that Netty's queue counts per buffer. */
  private static final int ENTRY = 256;

  /** The bounds of a buffer's initial capacity. The allocator caches up to 32 KiB. */
  private static final int CAPACITY_MIN = 256;

  private static final int CAPACITY_MAX = 32 << 10;

  private final ChannelLink link;
  private @Nullable ByteBuf open;
  private int capacity = CAPACITY_MIN;

  /** The bytes of the open buffer that the loop's {@link OutputBurst} has counted. */
  private int counted;

  private boolean dirty;
  private boolean aboveSoft;

  /** An upper bound for the bytes in Netty's queue: its last known size, plus all later writes. */
  private long handed;

  /** The unwritten bytes at the last {@link #isDraining}, plus all bytes handed over since. */
  private long unwrittenIfStalled;

  OutputBatch(ChannelLink link) {
    this.link = link;
  }

  /**
   * Returns the buffer to append to. Call {@link #appended} afterwards.
   *
   * @param own the capacity for a message that needs its own buffer, or 0
   */
  ByteBuf buffer(int own) {
    if (!dirty && capacity > CAPACITY_MIN && !link.loop.hasSpareOutput(capacity)) {
      capacity = CAPACITY_MIN;
    }
    markDirty();
    ByteBuf present = open;
    if (present != null && own > present.writableBytes()) {
      handOver();
      present = null;
    }
    if (present == null) {
      present = link.loop.allocator().directBuffer(Math.max(own, capacity));
      open = present;
      counted = 0;
    }
    return present;
  }

  /** Called when a frame was appended to the buffer: hands it over when it is full. */
  void appended(ByteBuf buffer) {
    countInBurst(buffer);
    if (buffer.readableBytes() >= FULL) {
      capacity = CAPACITY_MAX;
      handOver();
    }
    noteQueued();
  }

  /**
   * Queues a frame after the appended output, without copying it.
   *
   * @param head a header to send before it, or null
   */
  void add(@Nullable ByteBuf head, ByteBuf frame) {
    markDirty();
    handOver();
    if (head != null) {
      hand(head);
    }
    hand(frame);
    noteQueued();
  }

  /** Runs an action when the network has taken all that was appended, or never will. */
  @SuppressWarnings("FutureReturnValueIgnored") // The listener gets the outcome.
  void whenWritten(Runnable action) {
    markDirty();
    handOver();
    link.channel.write(Unpooled.EMPTY_BUFFER).addListener(_ -> action.run());
  }

  /** A buffer that has grown for a large message can be twice as large as its content. */
  private void countInBurst(ByteBuf buffer) {
    int size = buffer.capacity() > 2 * CAPACITY_MAX ? buffer.capacity() : buffer.writerIndex();
    link.loop.slowReceivers().burst.copied(size - counted);
    counted = size;
  }

  private void noteQueued() {
    if (!aboveSoft && isAbove(link.loop.settings().outboundSoft())) {
      aboveSoft = true;
    }
  }

  private void handOver() {
    ByteBuf present = open;
    open = null;
    if (present != null) {
      countInBurst(present);
      link.beforeHanding(present);
      hand(present);
    }
  }

  /** Writes bytes to Netty's queue without flushing it. */
  @SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
  private void hand(ByteBuf octets) {
    if (octets.isReadable() && !link.discardsOutput()) {
      link.loop.counters().add(TransportCounter.BYTES_OUT, octets.readableBytes());
      handed += octets.readableBytes() + ENTRY;
      unwrittenIfStalled += octets.readableBytes();
      link.channel.write(octets, link.channel.voidPromise());
    } else {
      octets.release();
    }
  }

  /** Flushes the link at the end of the current round. */
  void markDirty() {
    if (!dirty) {
      dirty = true;
      link.loop.markDirty(link);
    }
  }

  /** Starts a flush. Later output needs another one. */
  void beginFlush() {
    dirty = false;
  }

  /**
   * Passes the batch to Netty's queue. While the client is slow, a small batch is held back
   * instead, so that the queue does not fill with small buffers. It is sent when the channel
   * becomes writable again, which requires that the earlier writes are flushed.
   *
   * @return whether nothing was held back
   */
  boolean handAll(boolean mayHoldBack) {
    ByteBuf present = open;
    if (present != null) {
      int size = present.readableBytes();
      if (mayHoldBack && size < FULL && !link.channel.isWritable()) {
        return false;
      }
      adaptCapacity(size);
      handOver();
    }
    return true;
  }

  /** Adapts the capacity to the batch size. It grows at once, and shrinks slowly. */
  private void adaptCapacity(int size) {
    if (size > capacity) {
      capacity = Math.min(CAPACITY_MAX, Integer.highestOneBit(size - 1) << 1);
    } else if (size < capacity >> 2 && capacity > CAPACITY_MIN) {
      capacity >>= 1;
    }
  }

  /** Returns the unwritten bytes, here and in Netty's queue. */
  long queuedBytes() {
    ChannelOutboundBuffer network = link.channel.unsafe().outboundBuffer();
    handed = network == null ? link.queuedElsewhere() : network.totalPendingWriteBytes();
    return openBytes() + handed;
  }

  /** Like {@link #queuedBytes}, but without the part of a buffer that is already written. */
  long unwrittenBytes() {
    ChannelOutboundBuffer network = link.channel.unsafe().outboundBuffer();
    return queuedBytes() - (network == null ? 0 : network.currentProgress());
  }

  /**
   * Returns whether bytes are waiting, and the network has taken others since the last call. Bytes
   * wait only while the socket's buffer is full, so this shows that the client is reading.
   */
  boolean isDraining() {
    long unwritten = unwrittenBytes() - openBytes();
    boolean isDraining = unwritten > 0 && unwritten < unwrittenIfStalled;
    unwrittenIfStalled = unwritten;
    return isDraining;
  }

  private int openBytes() {
    ByteBuf present = open;
    return present == null ? 0 : present.readableBytes();
  }

  /** Returns whether more than this many bytes are queued. Asks Netty only if necessary. */
  boolean isAbove(long queued) {
    return openBytes() + handed > queued && queuedBytes() > queued;
  }

  /** Returns the memory in use. A shared frame is divided among the clients that wait for it. */
  long memory() {
    ByteBuf present = open;
    long held = present == null ? 0 : present.capacity();
    ChannelOutboundBuffer network = link.channel.unsafe().outboundBuffer();
    if (network == null) {
      return held + link.queuedElsewhere();
    }
    Memory queued = new Memory();
    try {
      network.forEachFlushedMessage(queued);
    } catch (Exception bug) {
      throw new IllegalStateException(bug); // The processor throws nothing.
    }
    return held + queued.octets;
  }

  private static final class Memory implements ChannelOutboundBuffer.MessageProcessor {

    private long octets;

    @Override
    public boolean processMessage(Object message) {
      if (message instanceof ByteBuf buffer) {
        ByteBuf whole = buffer;
        for (ByteBuf next = whole; next != null; next = next.unwrap()) {
          whole = next;
        }
        octets += whole.capacity() / Math.max(1, whole.refCnt());
      }
      return true;
    }
  }

  /**
   * Returns whether the queue is above the soft limit, so that optional output should be skipped.
   */
  boolean isAboveSoft() {
    return aboveSoft && isAbove(link.loop.settings().outboundSoft());
  }

  /**
   * Schedules a flush of held-back output, because the channel is writable again.
   *
   * @return whether the client has just caught up after exceeding the soft limit
   */
  boolean writable() {
    if (open != null) {
      markDirty();
    }
    if (aboveSoft && queuedBytes() <= link.loop.settings().outboundSoft() / 2) {
      aboveSoft = false;
      return true;
    }
    return false;
  }

  /** Releases the open buffer. */
  void release() {
    ByteBuf present = open;
    open = null;
    if (present != null) {
      present.release();
    }
  }
}
