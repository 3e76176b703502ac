package io.starling.cluster.lane;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.starling.cluster.wire.LaneDeflater;
import io.starling.cluster.wire.LaneWriter;
import io.starling.router.port.NodeMessage;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * What waits to be written to one data connection: messages collected in large buffers, so that a
 * round of a loop leaves in few writes and few records of TLS. While the network does not take more
 * they stay here, and are counted.
 *
 * <p>Threads: {@link #append} and {@link #hasRoom} from any loop, since there may be more loops
 * than connections; then the order is that of appending. {@link #flush} and {@link #release} belong
 * to the connection's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // What fails closes the channel, and that is seen.
public final class LaneOutput {

  /** A buffer that has this much is complete. */
  private static final int FULL = 64 << 10;

  private static final int CAPACITY_MIN = 1 << 10;

  /** Answers are not dropped, but a node that does not take them may not use up the memory. */
  private static final int OVERFULL = 4;

  /** Room for what stands in front of a payload. */
  private static final int ENVELOPE = 512;

  /** A complete buffer, and the number of events in it. */
  private record Batch(ByteBuf bytes, int events) {}

  private final long bytesMax;
  private final LaneWriter writer = new LaneWriter();

  /** Null if the output is not compressed. */
  private final @Nullable LaneDeflater deflater;

  private final Queue<Batch> complete = new ArrayDeque<>();
  private @Nullable ByteBuf open;
  private int eventsInOpen;
  private long unsentEvents;
  private int capacity = CAPACITY_MIN;
  private volatile Channel channel;

  /** The channel that takes the place of this one, and how many buffers still leave before. */
  private @Nullable Channel next;

  private int left;
  private boolean released;

  /** Whether messages after the last frame must wait until {@link #resume}. */
  private boolean isPausing;

  /** Whether that last frame has left, so that there is no channel. */
  private volatile boolean isPaused;

  /** The bytes that are complete and not handed to the network. */
  private final AtomicLong waiting = new AtomicLong();

  LaneOutput(Channel channel, long bytesMax, boolean isCompressed) {
    this.deflater = isCompressed ? new LaneDeflater() : null;
    this.channel = channel;
    this.bytesMax = bytesMax;
  }

  /**
   * Appends a message, unless the connection has ended.
   *
   * @return the number of bytes that it takes; negative when {@link #flush} should come before the
   *     end of the round, since there is much
   */
  public synchronized int append(NodeMessage message) {
    int events = message instanceof NodeMessage.Published ? 1 : 0;
    unsentEvents += events;
    if (released) {
      return 0;
    }
    ByteBuf out = buffer(message.payload().size());
    eventsInOpen += events;
    int start = out.writerIndex();
    writer.write(message, out);
    int size = out.writerIndex() - start;
    if (out.readableBytes() < FULL) {
      return size;
    }
    capacity = FULL;
    complete(out);
    return -size;
  }

  private ByteBuf buffer(int payload) {
    ByteBuf present = open;
    if (present != null && payload > FULL && present.isReadable()) {
      complete(present);
      present = null;
    }
    if (present == null) {
      present = channel.alloc().directBuffer(Math.max(capacity, payload + ENVELOPE));
      open = present;
    }
    return present;
  }

  private void complete(ByteBuf buffer) {
    open = null;
    complete.add(new Batch(buffer, eventsInOpen));
    eventsInOpen = 0;
    waiting.addAndGet(buffer.readableBytes());
  }

  /**
   * Hands all to the network that it takes; to be called again when it takes more, but not from
   * within its call that says so.
   */
  void flush() {
    while (!isPaused && channel.isWritable()) {
      ByteBuf next = next();
      if (next == null) {
        return;
      }
      // Encrypted bytes are only counted by the channel when they are flushed.
      channel.writeAndFlush(
          deflater == null ? next : deflater.deflate(next, channel.alloc()), channel.voidPromise());
      if (left > 0 && --left == 0) {
        goOn();
      }
    }
  }

  /**
   * Sends on another channel from now on, behind a frame that tells so. What waits already still
   * leaves on the present one.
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
    isPausing = false;
    isPaused = false;
    flush();
  }

  /** Returns whether messages are queued, and there is no channel for them; from any thread. */
  public synchronized boolean isWaitingForChannel() {
    return isPaused && (open != null || !complete.isEmpty());
  }

  private void endChannel(@Nullable Channel other) {
    synchronized (this) {
      if (released) {
        return;
      }
      complete(buffer(0).writeInt(0));
      left = complete.size();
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
  }

  /** Returns whether it sends on a channel, or is about to. */
  synchronized boolean leadsTo(Channel one) {
    return !isPaused && one.equals(next == null ? channel : next);
  }

  private synchronized @Nullable ByteBuf next() {
    Batch batch = complete.poll();
    if (batch != null) {
      waiting.addAndGet(-batch.bytes.readableBytes());
      unsentEvents -= batch.events;
      return batch.bytes;
    }
    ByteBuf next = open;
    open = null;
    if (next != null) {
      unsentEvents -= eventsInOpen;
      eventsInOpen = 0;
      adaptCapacity(next.readableBytes());
    }
    return next;
  }

  /** Follows the size of what a round leaves, up at once and down slowly. */
  private void adaptCapacity(int size) {
    if (size > capacity) {
      capacity = Math.min(FULL, Integer.highestOneBit(size) << 1);
    } else if (size < capacity >> 2 && capacity > CAPACITY_MIN) {
      capacity >>= 1;
    }
  }

  /** Returns whether so many bytes fit into what may wait. */
  public boolean hasRoom(long bytes) {
    return bytes <= bytesMax - queuedBytes();
  }

  /** Returns whether so much waits that the other node cannot be worth it. */
  boolean isOverfull() {
    return queuedBytes() > OVERFULL * bytesMax;
  }

  /**
   * Returns the bytes that wait, here and in the network's queue; a batch that is begun is not
   * counted.
   */
  public long queuedBytes() {
    ChannelOutboundBuffer network = channel.unsafe().outboundBuffer();
    return waiting.get() + (network == null ? 0 : network.totalPendingWriteBytes());
  }

  /** Returns the events that were appended and not handed to the network, even after the end. */
  public synchronized long unsentEvents() {
    return unsentEvents;
  }

  /** The connection has ended: lets go of all that waits, and of the channel. */
  void release() {
    discard();
    channel.close();
  }

  /** Drops all that waits, and all later messages. {@link #unsentEvents} counts their events. */
  synchronized void discard() {
    released = true;
    endCompression();
    complete.forEach(batch -> batch.bytes.release());
    complete.clear();
    waiting.set(0);
    ByteBuf present = open;
    open = null;
    if (present != null) {
      present.release();
    }
  }
}
