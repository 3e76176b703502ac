package io.starling.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Passes the expensive steps of one connection's first handshake to other threads. It precedes the
 * TLS handler in the pipeline, which submits one step at a time.
 *
 * <p>Threads: the connection's event loop.
 */
final class HandshakeTasks extends ChannelInboundHandlerAdapter implements Executor {

  /**
   * The TLS handler buffers all input while a step waits. After this many bytes, the event loop
   * runs the steps itself, so that a long queue cannot fill the memory.
   */
  static final int INPUT_BYTES_MAX = 16 << 10;

  private final Executor threads;
  private final AtomicReference<@Nullable Runnable> waiting = new AtomicReference<>();
  private long inputBytes;
  private boolean isRemoved;

  HandshakeTasks(Executor threads) {
    this.threads = threads;
  }

  @Override
  public void execute(Runnable step) {
    if (isRemoved || inputBytes > INPUT_BYTES_MAX) {
      step.run();
    } else {
      waiting.set(step);
      threads.execute(this::runWaiting);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    inputBytes += ((ByteBuf) message).readableBytes();
    if (inputBytes > INPUT_BYTES_MAX) {
      runWaiting();
    }
    context.fireChannelRead(message);
  }

  /** A client that has given up costs no more CPU time, and the queue does not keep its state. */
  @Override
  public void channelInactive(ChannelHandlerContext context) {
    waiting.set(null);
    context.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    isRemoved = true;
  }

  private void runWaiting() {
    Runnable step = waiting.getAndSet(null);
    if (step != null) {
      step.run();
    }
  }
}
