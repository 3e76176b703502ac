package io.starling.client.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.ScheduledFuture;
import io.starling.client.session.MessageTooLongException;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Published;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.Welcome;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The extra checks on a relay's connection: it monitors {@link Liveness}, and refuses a message
 * that would make the router close the connection. As the first handler of the pipeline, it sees
 * bytes as they arrive. Confined to the event loop.
 */
public final class Relay extends ChannelInboundHandlerAdapter {

  /** The detail of WELCOME with the largest message that the router accepts, in bytes. */
  public static final String MESSAGE_SIZE = "x_message_size";

  private final Liveness liveness;
  private long sendBytesMax;
  private @Nullable ScheduledFuture<?> timer;

  Relay(ConnectorSettings settings, int sendBytesMax) {
    this.liveness = new Liveness(settings.pingInterval(), settings.pingTimeout());
    this.sendBytesMax = sendBytesMax;
  }

  /** Starts the liveness check of a channel that is ready for messages. */
  void start(WampChannel channel) {
    channel.context().pipeline().addFirst(this);
    long period = liveness.tickPeriod().toNanos();
    if (period > 0) {
      timer =
          channel
              .context()
              .executor()
              .scheduleWithFixedDelay(() -> tick(channel), period, period, TimeUnit.NANOSECONDS);
    }
  }

  private void tick(WampChannel channel) {
    switch (liveness.tick()) {
      case PING -> {
        ChannelHandlerContext ctx = channel.context();
        ChannelFuture ignored = ctx.writeAndFlush(channel.ping(ctx), ctx.voidPromise());
      }
      case DEAD -> channel.abort("the router does not answer pings");
      case WAIT -> {}
    }
  }

  /**
   * Checks the size of an encoded message before it is sent.
   *
   * @throws MessageTooLongException if the router would not accept it
   */
  void requireFits(int bytes) {
    if (bytes > sendBytesMax) {
      throw new MessageTooLongException(bytes, (int) sendBytesMax);
    }
  }

  /** Records a frame that was sent, and returns whether a ping must follow it. */
  boolean sent(int bytes) {
    return liveness.sent(bytes);
  }

  void received(Message message) {
    if (message instanceof Welcome welcome
        && welcome.details().get(MESSAGE_SIZE) instanceof Long announced
        && announced > 0) {
      sendBytesMax = Math.min(sendBytesMax, announced);
    }
    liveness.messageReceived(
        message instanceof Published
            || message instanceof Error
            || (message instanceof Result result && !result.details().progress()));
  }

  void pongReceived() {
    liveness.pongReceived();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object data) {
    if (data instanceof ByteBuf bytes) {
      liveness.bytesReceived(bytes.readableBytes());
    }
    ctx.fireChannelRead(data);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    if (timer != null) {
      timer.cancel(false);
    }
  }
}
