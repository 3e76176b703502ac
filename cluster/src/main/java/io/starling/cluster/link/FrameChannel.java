package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.starling.cluster.wire.ControlCodec;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.FrameSplitter;
import io.starling.cluster.wire.WireViolation;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A framed TLS connection on the cluster's thread. Every connection between nodes starts as one.
 * Data connections then move to a router loop.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel, which is handled.
final class FrameChannel extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(FrameChannel.class);

  /** The maximum frame length until both ends are authenticated. */
  static final int GREETING_MAX = 16 << 10;

  /** Handles a connection's events. The owner can change while it is open. */
  interface Owner {

    /** TCP is established. */
    default void connected() {}

    /** TLS is established. */
    void opened();

    /** Handles a frame; throws a {@code WireViolation} for an unexpected one. */
    void frame(ByteBuf in, int index, int length);

    /** The channel is writable again. */
    default void writable() {}

    /**
     * Called once, when the connection has ended or failed to open.
     *
     * @param cause null if one end has simply closed it
     */
    void closed(@Nullable Throwable cause);
  }

  private final Channel channel;
  private final FrameSplitter frames;
  private Owner owner;
  private boolean closed;

  /** Wraps a channel, which may be registered later. */
  FrameChannel(Channel channel, ChannelHandler tls, Owner owner) {
    this.channel = channel;
    this.owner = owner;
    this.frames = new FrameSplitter(channel.alloc(), GREETING_MAX);
    channel.pipeline().addLast(tls, this);
  }

  /** Changes the owner, starting with the next frame. */
  void setOwner(Owner next) {
    owner = next;
  }

  /** Raises the frame limit, once both ends are authenticated. */
  void trust() {
    frames.setLengthMax(ControlCodec.LENGTH_MAX);
  }

  /** Returns the end-to-end TLS handler, once TLS is established. */
  SslHandler tls() {
    SslHandler innermost = null; // A relayed connection also has an outer one.
    for (Map.Entry<String, ChannelHandler> handler : channel.pipeline()) {
      innermost = handler.getValue() instanceof SslHandler tls ? tls : innermost;
    }
    return Objects.requireNonNull(innermost, "no TLS");
  }

  Channel channel() {
    return channel;
  }

  InetSocketAddress remote() {
    return (InetSocketAddress) channel.remoteAddress();
  }

  /** Returns the local IP address. */
  String ownHost() {
    return ((InetSocketAddress) channel.localAddress()).getAddress().getHostAddress();
  }

  EventLoop eventLoop() {
    return channel.eventLoop();
  }

  boolean isWritable() {
    return channel.isWritable();
  }

  /** Sends a greeting. */
  void send(byte[] greeting) {
    send(channel, greeting);
  }

  /** Sends a greeting on a channel that has moved. */
  static void send(Channel channel, byte[] greeting) {
    channel.writeAndFlush(FrameSplitter.framed(channel.alloc(), greeting), channel.voidPromise());
  }

  /** Sends control messages with one write. */
  void send(List<? extends ControlMessage> messages) {
    ByteBuf out = channel.alloc().directBuffer();
    try {
      messages.forEach(message -> ControlCodec.write(message, out));
    } catch (IllegalArgumentException tooLarge) {
      out.release();
      throw tooLarge;
    }
    channel.writeAndFlush(out, channel.voidPromise());
  }

  /** Reads nothing until {@link #goOn}. */
  void rest() {
    channel.config().setAutoRead(false);
  }

  void goOn() {
    channel.config().setAutoRead(true);
  }

  /** Closes the connection after the frames already sent. */
  void close() {
    channel.close();
  }

  /** Closes the connection. The owner gets this cause, and no second notification. */
  void fail(Throwable cause) {
    end(cause);
    channel.close();
  }

  private void end(@Nullable Throwable cause) {
    if (!closed) {
      closed = true;
      frames.release();
      owner.closed(cause);
    }
  }

  /** Hands the connection to a handler of raw bytes. */
  void giveTo(ChannelHandler next) {
    closed = true;
    frames.release();
    channel.pipeline().replace(this, null, next);
  }

  /**
   * Moves the connection to another event loop and handler. The other end must not send until it is
   * told to.
   *
   * @param then runs on the new loop
   */
  void moveTo(EventLoop loop, ChannelHandler next, Runnable then) {
    closed = true;
    frames.release();
    channel.config().setAutoRead(false);
    channel.pipeline().remove(this);
    channel
        .deregister()
        .addListener(
            _ ->
                loop.register(channel)
                    .addListener(
                        registered -> {
                          if (!registered.isSuccess()) {
                            channel.unsafe().closeForcibly();
                          }
                          channel.pipeline().addLast(next);
                          then.run();
                        }));
  }

  // From the channel.

  @Override
  public void channelActive(ChannelHandlerContext context) {
    if (!closed) {
      owner.connected();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent done) {
      if (done.isSuccess()) {
        owner.opened();
      } else {
        fail(done.cause());
      }
    }
    ReferenceCountUtil.release(event);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!(message instanceof ByteBuf in)) {
      ReferenceCountUtil.release(message);
      return;
    }
    try {
      frames.split(in, this::frame);
    } catch (WireViolation wrong) {
      fail(wrong);
    } catch (RuntimeException bug) {
      LOG.atError().setCause(bug).log("closing a failed connection to another node");
      fail(bug);
    } finally {
      in.release();
    }
  }

  private void frame(ByteBuf in, int index, int length) {
    if (!closed) {
      owner.frame(in, index, length);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable() && !closed) {
      channel.eventLoop().execute(owner::writable);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    end(null);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    fail(cause);
  }
}
