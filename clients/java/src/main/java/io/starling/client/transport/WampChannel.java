package io.starling.client.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.FastThreadLocal;
import io.starling.wamp.auth.ChannelBinding;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The last handler of a connection, which converts between frames and messages. Subclasses
 * implement WebSocket and raw sockets. Confined to its event loop.
 */
abstract class WampChannel extends ChannelInboundHandlerAdapter implements Transport {

  /** Shared by the connections of an event loop. */
  private static final FastThreadLocal<Serializers> SERIALIZERS =
      new FastThreadLocal<>() {
        @Override
        protected Serializers initialValue() {
          // A result can wrap a payload that is already at the router's nesting limit.
          return new Serializers(Serializers.NESTING_LIMIT);
        }
      };

  private static final int BATCH_BYTES_MIN = 256;
  private static final int BATCH_BYTES_MAX = 16 * 1024;

  /** Marks a channel that has completed its handshake. */
  private static final AttributeKey<Boolean> OPENED =
      AttributeKey.valueOf(WampChannel.class, "opened");

  private final Endpoint endpoint;
  private final TransportListener listener;
  private final @Nullable Relay relay;
  private final PayloadReader reader;
  private final long pingIntervalNanos;
  private final long pingTimeoutNanos;
  private @Nullable ChannelHandlerContext context;
  private @Nullable Serializer serializer;
  private @Nullable Throwable cause;
  private long unflushedBytes;
  private long pingNanos;
  private boolean isClosed;

  /**
   * One buffer for all frames since the last flush. It starts at the size of the previous batch, so
   * that small queued messages do not pin large buffers.
   */
  private @Nullable ByteBuf batch;

  private int lastBatchBytes;

  WampChannel(ConnectorSettings settings, TransportListener listener) {
    this.endpoint = settings.endpoint();
    this.listener = listener;
    this.pingIntervalNanos = settings.pingInterval().toNanos();
    this.pingTimeoutNanos = settings.pingTimeout().toNanos();
    OptionalInt relayBytesMax = settings.relayBytesMax();
    this.relay = relayBytesMax.isPresent() ? new Relay(settings, relayBytesMax.getAsInt()) : null;
    this.reader = relay == null ? this : new OpaquePayloads(this);
  }

  /** Returns the bytes of the message in a frame, or null if it has no message. */
  abstract @Nullable ByteBuf content(Object frame);

  /** Appends the frame of a message to the batch. */
  abstract void appendFrame(Message message, ByteBuf out);

  /** Returns a ping frame. */
  abstract Object ping(ChannelHandlerContext ctx);

  /** Called when the handshake has negotiated this format. */
  final void open(SerializerFormat format) {
    serializer = SERIALIZERS.get().of(format);
    context().channel().attr(OPENED).set(true);
    pingNanos = context().executor().ticker().nanoTime();
    if (relay != null) {
      relay.start(this);
    }
    listener.opened(this);
  }

  /** Returns whether a connection was ever ready for messages. */
  static boolean wasOpened(Channel channel) {
    return channel.hasAttr(OPENED);
  }

  /** Closes the connection, and records the first reason. */
  final void fail(String text) {
    fail(new IOException(text));
  }

  final void fail(Throwable reason) {
    if (cause == null) {
      boolean isWrapped = reason instanceof DecoderException && reason.getCause() != null;
      cause = isWrapped ? reason.getCause() : reason;
    }
    ChannelFuture ignored = context().close();
  }

  /** Closes a dead connection at once, without waiting for a closing handshake to be written. */
  final void abort(String text) {
    fail(text);
    ChannelFuture ignored = context().pipeline().firstContext().close();
  }

  final void pongReceived() {
    if (relay != null) {
      relay.pongReceived();
    }
  }

  /** Returns the relay's part of the connection; null for an ordinary client. */
  final @Nullable Relay relay() {
    return relay;
  }

  @Override
  public PayloadReader reader() {
    return reader;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object frame) {
    try {
      ByteBuf content = content(frame);
      if (content != null && serializer != null) {
        read(content);
      }
    } finally {
      ReferenceCountUtil.release(frame);
    }
  }

  /** Passes a message to the listener. The caller keeps the buffer. */
  final void read(ByteBuf content) {
    try {
      Message message = serializer().read(content, Conformance.LENIENT);
      if (relay != null) {
        relay.received(message);
      }
      listener.received(message);
    } catch (ProtocolViolation violation) {
      listener.garbled(violation.text());
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    listener.burstEnded();
    if (relay == null && serializer != null && pingIntervalNanos > 0 && ctx.channel().isActive()) {
      // A long download delays the router's pings, so the router would hear nothing otherwise.
      long now = ctx.executor().ticker().nanoTime();
      if (now - pingNanos >= pingIntervalNanos) {
        sendPing(ctx, now);
      }
    }
    ctx.fireChannelReadComplete();
  }

  private void sendPing(ChannelHandlerContext ctx, long nowNanos) {
    pingNanos = nowNanos;
    ChannelFuture ignored = ctx.writeAndFlush(ping(ctx), ctx.voidPromise());
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (ctx.channel().isWritable()) {
      listener.writable();
    }
    ctx.fireChannelWritabilityChanged();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    if (event instanceof IdleStateEvent idle && serializer != null) {
      long now = ctx.executor().ticker().nanoTime();
      if (idle.isFirst()) {
        sendPing(ctx, now);
      } else if (now - pingNanos >= pingTimeoutNanos / 2) {
        // After this process was frozen, both timers fire at once, before any pong can arrive.
        fail("the router is silent and does not answer pings");
      }
    }
    super.userEventTriggered(ctx, event);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable reason) {
    fail(reason);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (!isClosed) {
      isClosed = true;
      listener.closed(
          serializer == null ? NotConnectedException.misunderstood(endpoint, cause) : cause);
    }
    ctx.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    if (batch != null) {
      batch.release();
      batch = null;
    }
  }

  @Override
  public void send(Message message) {
    ByteBuf out = batch();
    int start = out.writerIndex();
    try {
      appendFrame(message, out);
    } catch (RuntimeException e) {
      out.writerIndex(start);
      throw e;
    }
    sent(out.writerIndex() - start);
    if (out.writerIndex() >= BATCH_BYTES_MAX) {
      writeBatch();
    }
  }

  private ByteBuf batch() {
    if (batch == null) {
      batch =
          context().alloc().buffer(Math.clamp(lastBatchBytes, BATCH_BYTES_MIN, BATCH_BYTES_MAX));
    }
    return batch;
  }

  private void writeBatch() {
    ByteBuf full = batch;
    if (full == null) {
      return;
    }
    batch = null;
    lastBatchBytes = full.readableBytes();
    if (full.isReadable()) {
      ChannelFuture ignored = context().write(full, context().voidPromise());
    } else {
      full.release();
    }
  }

  /** Counts bytes that wait for the next flush. */
  final void sent(int bytes) {
    unflushedBytes += bytes;
  }

  @Override
  public void flush() {
    writeBatch();
    if (unflushedBytes > 0) {
      unflushedBytes = 0;
      context().flush();
    }
  }

  @Override
  public boolean isWritable() {
    Channel channel = context().channel();
    // With TLS, Netty counts pending bytes only after a flush.
    return !channel.isActive()
        || (channel.isWritable()
            && unflushedBytes <= channel.config().getWriteBufferHighWaterMark());
  }

  @Override
  public void close() {
    ChannelFuture ignored = context().close();
  }

  /** Borrows the free end of the batch, which saves a buffer for each message. */
  @Override
  public EncodedMessage encode(Message message) {
    ByteBuf out = batch();
    int start = out.writerIndex();
    try {
      serializer().write(message, out);
      return new EncodedMessage(message.type(), format(), out.readerIndex(start));
    } finally {
      out.setIndex(0, start);
    }
  }

  @Override
  public @Nullable ChannelBinding binding(String type) {
    SslHandler encryption = context().pipeline().get(SslHandler.class);
    return encryption == null
        ? null
        : ChannelBinding.ofClient(type, encryption.engine().getSession());
  }

  @Override
  public SerializerFormat format() {
    return serializer().format();
  }

  @Override
  public List<Object> args(Payload payload) {
    return Collections.unmodifiableList(serializer().args(payload));
  }

  @Override
  public Map<String, Object> kwargs(Payload payload) {
    return Collections.unmodifiableMap(serializer().kwargs(payload));
  }

  final Endpoint endpoint() {
    return endpoint;
  }

  final ChannelHandlerContext context() {
    if (context == null) {
      throw new IllegalStateException("the handler is not in a pipeline");
    }
    return context;
  }

  final Serializer serializer() {
    if (serializer == null) {
      throw new IllegalStateException("the connection is not open");
    }
    return serializer;
  }
}
