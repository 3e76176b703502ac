package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.starling.transport.metrics.TransportCounter;
import org.jspecify.annotations.Nullable;

/**
 * What a link has to write: collected in one buffer between two flushes, so that it leaves in one
 * write, and handed to the network's queue early when there is much of it.
 *
 * <p>The buffer exists only while it has content: an idle connection holds none.
 *
 * <p>Threads: confined to the link's loop.
 */
final class OutputBatch {

  /** A batch that has grown beyond this is handed to the network's queue. */
  private static final int FULL = 24 << 10;

  /** More than the network's queue counts for each buffer besides its octets. */
  private static final int ENTRY = 256;

  /** Buffers begin with a capacity between these: the allocator caches up to 32 KiB. */
  private static final int CAPACITY_MIN = 256;

  private static final int CAPACITY_MAX = 32 << 10;

  private final ChannelLink link;
  private @Nullable ByteBuf open;
  private int capacity = CAPACITY_MIN;

  /** The bytes of the open buffer that the loop's {@link OutputBurst} has counted. */
  private int counted;

  private boolean dirty;
  private boolean aboveSoft;

  /**
   * At least the octets in the network's queue: those that there were when it was last asked, and
   * all that was handed over since.
   */
  private long handed;

  /** The unwritten bytes at the last {@link #isDraining}, plus all bytes handed over since. */
  private long unwrittenIfStalled;

  OutputBatch(ChannelLink link) {
    this.link = link;
  }

  /**
   * Returns the buffer to append to; {@link #appended} follows.
   *
   * @param own the capacity needed for a message that shall have its own buffer, or 0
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
   * Queues a frame behind what was appended, without copying it.
   *
   * @param head what goes in front of it, or null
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

  /** Hands octets to the network's queue without flushing it. */
  @SuppressWarnings("FutureReturnValueIgnored") // What fails closes the channel, and that is seen.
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

  /** Flushes the link at the end of the loop's present round. */
  void markDirty() {
    if (!dirty) {
      dirty = true;
      link.loop.markDirty(link);
    }
  }

  /** A flush begins: what is appended from now on needs another one. */
  void beginFlush() {
    dirty = false;
  }

  /**
   * Hands over all that was appended, unless the client does not keep up and there is little: small
   * batches are then collected instead of filling the network's queue with little buffers. They go
   * on when the channel becomes writable again, which it only does when all that was handed over
   * before is also flushed.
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

  /** Follows the size of batches, up at once and down slowly. */
  private void adaptCapacity(int size) {
    if (size > capacity) {
      capacity = Math.min(CAPACITY_MAX, Integer.highestOneBit(size - 1) << 1);
    } else if (size < capacity >> 2 && capacity > CAPACITY_MIN) {
      capacity >>= 1;
    }
  }

  /** Returns the octets that were appended and are not written, here and in the network's queue. */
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

  /** Returns whether more octets than these are queued; the network is asked only if need be. */
  boolean isAbove(long queued) {
    return openBytes() + handed > queued && queuedBytes() > queued;
  }

  /**
   * Returns the memory that this takes: a frame that several clients wait for is divided among
   * them.
   */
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
      throw new IllegalStateException(bug); // Adding up throws nothing.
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

  /** Returns whether the client reads so little that nothing more shall be made for it unasked. */
  boolean isAboveSoft() {
    return aboveSoft && isAbove(link.loop.settings().outboundSoft());
  }

  /**
   * The channel takes octets again: has the rest flushed.
   *
   * @return whether the client has just caught up, after it had been above the soft limit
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

  /** Lets go of what was appended and not handed over. */
  void release() {
    ByteBuf present = open;
    open = null;
    if (present != null) {
      present.release();
    }
  }
}
