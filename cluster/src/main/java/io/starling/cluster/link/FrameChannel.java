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
 * A connection on the cluster's own thread: TLS, and frames in it. Each connection between nodes
 * begins as one; those for calls and events move on to a loop of the router.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // What fails closes the channel, and that is seen.
final class FrameChannel extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(FrameChannel.class);

  /** Until both ends have proven themselves, no frame is longer. */
  static final int GREETING_MAX = 16 << 10;

  /** What a connection is for; it may change while it is open. */
  interface Owner {

    /** TCP is established. */
    default void connected() {}

    /** TLS is established. */
    void opened();

    /** A frame came; throws a {@code WireViolation} when it is not what belongs here. */
    void frame(ByteBuf in, int index, int length);

    /** The network takes more again. */
    default void writable() {}

    /**
     * Called when the connection has ended, or failed before it was established; called once.
     *
     * @param cause null when one of the ends has just closed it
     */
    void closed(@Nullable Throwable cause);
  }

  private final Channel channel;
  private final FrameSplitter frames;
  private Owner owner;
  private boolean closed;

  /** Takes charge of a channel, which is registered or will be. */
  FrameChannel(Channel channel, ChannelHandler tls, Owner owner) {
    this.channel = channel;
    this.owner = owner;
    this.frames = new FrameSplitter(channel.alloc(), GREETING_MAX);
    channel.pipeline().addLast(tls, this);
  }

  /** Tells somebody else of what comes, with the next frame. */
  void setOwner(Owner next) {
    owner = next;
  }

  /** Both ends have proven themselves: control messages may be long. */
  void trust() {
    frames.setLengthMax(ControlCodec.LENGTH_MAX);
  }

  /** Returns the encryption, once it is established. */
  SslHandler tls() {
    SslHandler innermost = null; // There is another one when a third node carries the connection.
    for (Map.Entry<String, ChannelHandler> handler : channel.pipeline()) {
      innermost = handler.getValue() instanceof SslHandler tls ? tls : innermost;
    }
    return Objects.requireNonNull(innermost, "no TLS");
  }

  Channel channel() {
    return channel;
  }

  /** Returns the other end. */
  InetSocketAddress remote() {
    return (InetSocketAddress) channel.remoteAddress();
  }

  /** Returns this end's host, as it is written. */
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

  /** Closes the connection behind what was sent. */
  void close() {
    channel.close();
  }

  /** Closes the connection because of something; nobody else is told of it then. */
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

  /** Leaves the connection to somebody who takes bytes. */
  void giveTo(ChannelHandler next) {
    closed = true;
    frames.release();
    channel.pipeline().replace(this, null, next);
  }

  /**
   * Moves the connection to another event loop, where somebody else goes on with it. Nothing may
   * come until the other end has been told that it may send.
   *
   * @param then is run there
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
