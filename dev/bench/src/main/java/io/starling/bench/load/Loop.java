package io.starling.bench.load;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One event loop, with a read buffer that its connections share, and their batched output. */
final class Loop implements AutoCloseable {

  private static final int OUTPUT_BYTES_MIN = 256;

  /** An output buffer starts with the size of its predecessor, up to this limit. */
  private static final int OUTPUT_BYTES_MAX = 8192;

  final EventLoop executor = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory()).next();

  private final List<Output> unflushed = new ArrayList<>();
  private byte[] readBuffer = new byte[1 << 20];

  byte[] readBuffer(int capacity) {
    if (readBuffer.length < capacity) {
      readBuffer = new byte[capacity * 2];
    }
    return readBuffer;
  }

  /** Runs after the loop has read all ready sockets. */
  private void flush() {
    // A failed write can add to the list.
    for (int i = 0; i < unflushed.size(); i++) {
      unflushed.get(i).flush();
    }
    unflushed.clear();
  }

  @Override
  public void close() {
    executor.parent().shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
  }

  /** Collects a connection's messages, so that they take one system call. */
  final class Output {
    private final Channel channel;
    private @Nullable ByteBuf buffer;
    private int capacity = OUTPUT_BYTES_MIN;

    Output(Channel channel) {
      this.channel = channel;
    }

    ByteBuf buffer() {
      if (buffer == null) {
        buffer = channel.alloc().directBuffer(capacity);
        if (unflushed.isEmpty()) {
          executor.execute(Loop.this::flush);
        }
        unflushed.add(this);
      }
      return buffer;
    }

    private void flush() {
      ByteBuf messages = Objects.requireNonNull(buffer);
      buffer = null;
      capacity = Math.clamp(messages.readableBytes(), OUTPUT_BYTES_MIN, OUTPUT_BYTES_MAX);
      if (channel.isActive()) {
        var _ = channel.writeAndFlush(messages, channel.voidPromise());
      } else {
        messages.release();
      }
    }
  }
}
