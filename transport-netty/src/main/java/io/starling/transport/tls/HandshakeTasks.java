package io.starling.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.starling.transport.link.HeldInput;
import io.starling.transport.link.InputEnd;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Passes the expensive steps of one connection's first handshake to other threads. It precedes the
 * TLS handler in the pipeline, which submits one step at a time.
 *
 * <p>A TLS 1.3 client can send its certificate and its messages, and close, without waiting for a
 * reply. From the second step on, the end of the input therefore waits until the steps are done.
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
  private final HeldInput<Void> input = HeldInput.inDecoder();
  private @Nullable ChannelHandlerContext context;
  private long inputBytes;
  private boolean hasBegun;
  private int unfinishedSteps;
  private boolean isRemoved;

  HandshakeTasks(Executor threads) {
    this.threads = threads;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    this.context = context;
  }

  @Override
  public void execute(Runnable step) {
    boolean mayPrecedeMessages = hasBegun && !isRemoved;
    hasBegun = true;
    submit(mayPrecedeMessages ? delayingTheEnd(step) : step);
  }

  private Runnable delayingTheEnd(Runnable step) {
    Channel channel = Objects.requireNonNull(context).channel();
    input.hold();
    unfinishedSteps++;
    return () -> {
      step.run(); // It queues the task that decodes the input, and submits any further step.
      try {
        channel.eventLoop().execute(this::stepFinished);
      } catch (RejectedExecutionException _) {
        // The loop has stopped, and has closed the channel.
      }
    };
  }

  private void stepFinished() {
    if (--unfinishedSteps == 0) {
      input.proceed();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent && input.isHeld()) {
      input.end(() -> InputEnd.reportAgain(context.channel()));
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  private void submit(Runnable step) {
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
