package io.starling.cluster.lane;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.starling.cluster.wire.FrameSplitter;
import io.starling.cluster.wire.LaneReader;
import io.starling.cluster.wire.LaneWriter;
import io.starling.cluster.wire.SentNames;
import io.starling.router.port.NodeMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Whole frames in one buffer, which leave their queue together.
 *
 * <p>Threads: guarded by its owner.
 */
final class FrameBlock {

  /** The estimated heap size of this object, its buffer objects and its names. */
  private static final int OVERHEAD = 512;

  final int key;
  private ByteBuf frames;

  /** The names that its own frames have spelled; null once no frame may join it. */
  private @Nullable SentNames names;

  private @Nullable Deque<NodeMessage> unread;
  private int events;
  private int relayedBytes;
  private long charged;

  private FrameBlock(int key, ByteBuf frames, @Nullable SentNames names) {
    this.key = key;
    this.frames = frames;
    this.names = names;
  }

  /** Returns a block that relies on no earlier frame, and may therefore overtake others. */
  static FrameBlock independent(int key, ByteBuf frames) {
    return new FrameBlock(key, frames, SentNames.ofBlock());
  }

  /** Returns a block that uses the names of its writer, and so must keep its position. */
  static FrameBlock inSequence(int key, ByteBuf frames) {
    return new FrameBlock(key, frames, null);
  }

  /** Returns the size of the new frame. */
  int append(NodeMessage message, LaneWriter writer) {
    if (names != null) {
      writer.setNames(names);
    }
    int start = frames.writerIndex();
    writer.write(message, frames);
    events += message instanceof NodeMessage.Published ? 1 : 0;
    int size = frames.writerIndex() - start;
    relayedBytes += message instanceof NodeMessage.Relayed ? size : 0;
    return size;
  }

  ByteBuf frames() {
    return frames;
  }

  /**
   * Moves the frames to a buffer that fits, if theirs has much room left. Reducing its capacity
   * would not return any memory to the allocator.
   */
  void trim() {
    if (frames.writableBytes() > Math.max(OVERHEAD, size() / 16)) {
      ByteBuf roomy = frames;
      frames = roomy.alloc().directBuffer(size()).writeBytes(roomy);
      roomy.release();
    }
  }

  boolean isJoinable() {
    return names != null;
  }

  void seal() {
    names = null;
  }

  int size() {
    return frames.writerIndex();
  }

  int relayedBytes() {
    return relayedBytes;
  }

  /** Returns how many events have not been read. */
  int events() {
    return events;
  }

  /**
   * Returns the next message, which borrows the buffer. The first call decodes all frames, because
   * other blocks reassign the reader's slots between this block's turns.
   */
  NodeMessage read(LaneReader reader) {
    if (unread == null) {
      seal();
      unread = new ArrayDeque<>();
      for (int at = 0; at < size(); at += FrameSplitter.HEAD + frames.getInt(at)) {
        // This node wrote the frame, so its type is known.
        unread.add(requireNonNull(reader.read(frames, at + FrameSplitter.HEAD, frames.getInt(at))));
      }
    }
    NodeMessage message = unread.removeFirst();
    events -= message instanceof NodeMessage.Published ? 1 : 0;
    return message;
  }

  boolean isRead() {
    return unread != null && unread.isEmpty();
  }

  /** Charges the buffer's present capacity. */
  void charge(LinkMemory memory) {
    long growth = OVERHEAD + frames.capacity() - charged;
    if (growth != 0) {
      charged += growth;
      memory.add(growth);
    }
  }

  void uncharge(LinkMemory memory) {
    if (charged != 0) {
      memory.add(-charged);
      charged = 0;
    }
  }

  void release(LinkMemory memory) {
    uncharge(memory);
    frames.release();
  }
}
