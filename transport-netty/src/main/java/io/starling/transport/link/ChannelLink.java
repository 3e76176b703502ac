package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelOutputShutdownException;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.ssl.SslHandler;
import io.starling.router.loop.Timer;
import io.starling.router.loop.Work;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Link;
import io.starling.router.port.Origin;
import io.starling.router.session.Connection;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection in any protocol: the last handler of the pipeline. This class implements
 * its states, output, timeouts and closing. {@link ReadingLink} adds the input, and its subclasses
 * decode and encode a protocol.
 *
 * <pre>
 *   HANDSHAKE --established--> OPEN --close, violation, peer's close--> CLOSING --> CLOSED
 *       |                       |                                        |            ^
 *       +---refused, timeout----+------------- connection lost ----------+------------+
 * </pre>
 *
 * <p>In OPEN, input goes to the router. In CLOSING, input is discarded and queued output is still
 * written. The link then shuts down its sending direction, and briefly waits for the client to
 * close. Closing at once with unread input would reset the connection, and the client would lose
 * the ABORT with the reason.
 *
 * <p>An idle connection holds no buffer in either direction.
 *
 * <p>Threads: confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
abstract class ChannelLink extends ChannelInboundHandlerAdapter
    implements Flushable, SlowReceivers.Receiver {

  private static final Logger log = LoggerFactory.getLogger(ChannelLink.class);

  enum State {
    HANDSHAKE,
    OPEN,
    CLOSING,
    CLOSED
  }

  final NettyLoop loop;
  final Channel channel;
  final OutputBatch output = new OutputBatch(this);

  private @Nullable Connection connection;
  private @Nullable Timer timer;

  private State state = State.HANDSHAKE;
  private boolean hasLoggedIn;
  private boolean aborted;
  private boolean outputShut;
  private boolean hasWriteFailed;

  /**
   * Whether closing has begun and nothing is left to send. The channel then closes without a
   * handshake, because a stopping node has very many such links.
   */
  private boolean isDone;

  /** The channel has closed, and the link still handles what it had read; see {@link #deferEnd}. */
  private boolean isChannelGone;

  ChannelLink(NettyLoop loop, Channel channel) {
    this.loop = loop;
    this.channel = channel;
  }

  /** Returns whether closing has not begun. */
  final boolean isUnclosed() {
    return state == State.OPEN || state == State.HANDSHAKE;
  }

  /** Opens the link, and registers the connection with the router. */
  final void establish(Link link, Origin origin) {
    state = State.OPEN;
    Disconnects.pace(channel);
    connection = loop.core().connect(link, origin, System.nanoTime());
    ConnectionAccount.of(channel)
        .addFixed(ConnectionCosts.ofHeaders(origin.headers().entrySet().iterator()));
  }

  /** Every protocol answers a login, so a flush follows it. */
  private void noticeLogin() {
    Connection client = openConnection();
    if (client != null && !client.isJoining() && !client.isClosed()) {
      hasLoggedIn = true;
      ConnectionAccount.of(channel).loggedIn();
    }
  }

  /** Releases all input that the router has not received. */
  abstract void dropInput();

  /** Starts or stops reading, as the link's state requires. */
  abstract void setReading();

  /** Returns the router's connection while the link is open, and otherwise null. */
  final @Nullable Connection openConnection() {
    return isOpen() ? connection : null;
  }

  /** Returns whether messages reach the router. False after an ABORT or a close. */
  final boolean isOpen() {
    return state == State.OPEN && !aborted;
  }

  final State state() {
    return state;
  }

  /** Returns the router's connection; null before it is established and after it has closed. */
  final @Nullable Connection connection() {
    return connection;
  }

  /** Returns the realm of the open session, or null. */
  final @Nullable Uri realm() {
    Connection client = connection;
    Work.Owner owner = client == null ? null : client.owner();
    return owner == null ? null : owner.realm();
  }

  /** Records that the last message was sent. Nothing more is read or sent. */
  final void abort() {
    aborted = true;
  }

  // Output.

  /** Writes all that was appended since the last flush, as one write. */
  @Override
  public final void flush() {
    output.beginFlush();
    if (state == State.CLOSED) {
      return;
    }
    if (isChannelGone) {
      output.release();
      if (state == State.CLOSING) {
        closed();
      }
      return;
    }
    if (isDone) {
      channel.close();
      return;
    }
    if (state == State.CLOSING) {
      dropInput();
    }
    if (!hasLoggedIn) {
      noticeLogin();
    }
    if (output.handAll(state == State.OPEN)) {
      loop.counters().add(TransportCounter.FLUSHES);
      if (state == State.CLOSING && !outputShut) {
        outputShut = true;
        channel
            .write(loop.allocator().directBuffer(0, 0))
            .addListener((ChannelFutureListener) _ -> shutOutput());
      }
    }
    channel.flush();
    if (state != State.CLOSED) {
      loop.slowReceivers().note(this, queuedBytes());
    }
  }

  /** Lets a subclass finish an open frame before the batch is passed to Netty. */
  void beforeHanding(ByteBuf out) {}

  @Override
  public final long queuedBytes() {
    return output.queuedBytes() + heldBytes();
  }

  /** Returns the bytes that the protocol has queued for the client, and has not encoded yet. */
  long heldBytes() {
    return 0;
  }

  /** See {@link Link}. */
  public final boolean isAbove(long queued) {
    return output.isAbove(queued - heldBytes());
  }

  @Override
  public final long queuedMemory() {
    return output.memory() + heldBytes();
  }

  @Override
  public final void tooSlow() {
    Connection client = connection;
    if (client != null && isOpen()) {
      loop.core().overflow(client, System.nanoTime());
    }
    cut(TransportCounter.CLOSES_FORCED);
  }

  @Override
  public final void channelWritabilityChanged(ChannelHandlerContext context) {
    if (!channel.isWritable()) {
      return;
    }
    loop.slowReceivers().note(this, queuedBytes());
    boolean caughtUp = output.writable();
    Connection client = connection;
    if (caughtUp && client != null && isOpen()) {
      loop.core().writable(client, System.nanoTime());
    }
    if (isOpen()) {
      writable();
    }
  }

  /** Called when the network has taken most of what was queued. */
  void writable() {}

  // Closing.

  /** Appends the framing's close message, if it has one. */
  abstract void appendGoodbye(CloseCause cause);

  /** See {@link Link}. */
  public final void close(CloseCause cause) {
    if (!isUnclosed()) {
      return;
    }
    if (!cause.isSilent()) {
      try {
        appendGoodbye(cause);
      } catch (RuntimeException | Error failure) {
        abandonOutput();
        throw failure;
      }
    } else if (output.queuedBytes() == 0 && channel instanceof DuplexChannel) {
      isDone = true;
    }
    beginClosing();
  }

  /**
   * Called when writing a frame has failed. The batch may end in a part of that frame, so it is
   * dropped, and the connection closes without another byte. This does not call the router.
   */
  final void abandonOutput() {
    output.release();
    isDone = true;
    if (isUnclosed()) {
      beginClosing();
    }
  }

  /**
   * Closes after a framing violation or the client's close frame. The router sees the disconnect
   * now, and queued output is still written.
   */
  final void end() {
    if (isUnclosed() && !deferEnd()) {
      beginClosing();
      leave();
    }
  }

  /**
   * Called when the client's input has ended. A subclass that still has input to handle returns
   * true, and calls {@link #finishEnd} afterwards. The link stays open until then.
   */
  abstract boolean deferEnd();

  final void finishEnd() {
    if (isChannelGone) {
      closed();
    } else {
      end();
    }
  }

  /** Returns whether further output must not be sent, or has no channel to go to. */
  final boolean discardsOutput() {
    return isChannelGone || isDone;
  }

  private void beginClosing() {
    state = State.CLOSING;
    output.markDirty();
    schedule(loop.settings().closeTimeout());
    setReading();
  }

  /** Returns the queued bytes of an HTTP/2 stream, which has no outbound buffer of its own. */
  final long queuedElsewhere() {
    return channel instanceof Http2StreamChannel stream ? Http2Streams.queuedBytes(stream) : 0;
  }

  /** Called when all output has been written. */
  private void shutOutput() {
    if (channel.isActive()) {
      endOutput();
    }
  }

  /** Shuts down the sending direction. */
  void endOutput() {
    if (channel instanceof Http2StreamChannel stream) {
      Http2Streams.end(stream);
      return;
    }
    if (isPeerDone()) {
      channel.close();
      return;
    }
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls != null) {
      tls.closeOutbound();
    } else if (channel instanceof DuplexChannel duplex) {
      duplex.shutdownOutput();
    } else {
      channel.close();
    }
  }

  /** Returns whether the client has said that it will send nothing more. */
  boolean isPeerDone() {
    return false;
  }

  /** Closes the connection at once, and counts the reason. */
  final void cut(TransportCounter counter) {
    if (state == State.CLOSED) {
      return;
    }
    state = State.CLOSED;
    loop.counters().add(counter);
    leave();
    channel.close();
    if (isChannelGone) {
      closed();
    }
  }

  private void leave() {
    Connection client = connection;
    if (client != null) {
      connection = null;
      disconnected(client);
    }
  }

  /** Reports the end of the transport to the router. */
  void disconnected(Connection client) {
    loop.core().disconnected(client, System.nanoTime());
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    channelClosed();
  }

  /** Ends the session, once its waiting input has been handled. Idempotent. */
  final void channelClosed() {
    if (deferEnd()) {
      isChannelGone = true;
      output.release();
      loop.slowReceivers().note(this, 0);
    } else {
      closed();
    }
  }

  private void closed() {
    state = State.CLOSED;
    unschedule();
    dropInput();
    output.release();
    loop.slowReceivers().note(this, 0);
    leave();
  }

  @Override
  public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof ChannelOutputShutdownException && isOpen()) {
      writeFailed(Objects.requireNonNullElse(cause.getCause(), cause));
    } else if (cause instanceof IOException || cause instanceof DecoderException) {
      log.atDebug().addKeyValue("error", FailureText.of(cause)).log("connection lost");
      if (deferEnd()) {
        channel.close();
      } else {
        cut(TransportCounter.of(cause));
      }
    } else {
      failed(cause);
    }
  }

  /** Netty calls this for each queued buffer. See {@link Disconnects#closeAfterInput}. */
  private void writeFailed(Throwable cause) {
    if (!hasWriteFailed) {
      hasWriteFailed = true;
      log.atDebug().addKeyValue("error", FailureText.of(cause)).log("connection lost");
      loop.counters().add(TransportCounter.of(cause));
    }
  }

  /** Handles a bug by closing only this connection. */
  @Override
  public final void failed(Throwable bug) {
    log.atError().setCause(bug).log("a connection failed and is closed");
    cut(TransportCounter.INTERNAL_ERRORS);
  }

  // Timers.

  /** Schedules {@link #expired} after a delay, and replaces any earlier deadline. */
  final void schedule(Duration delay) {
    schedule(delay, System.nanoTime());
  }

  final void schedule(Duration delay, long now) {
    Timer present = timer;
    if (present == null) {
      present = new LinkTimer(this);
      timer = present;
    } else {
      loop.timers().cancel(present);
    }
    loop.timers().schedule(present, now + delay.toNanos());
  }

  final void unschedule() {
    Timer present = timer;
    if (present != null) {
      loop.timers().cancel(present);
      timer = null;
    }
  }

  private void expired(long now) {
    switch (state) {
      case HANDSHAKE -> cut(TransportCounter.HANDSHAKES_TIMED_OUT);
      case OPEN -> silent(now);
      case CLOSING -> cut(TransportCounter.CLOSES_FORCED);
      case CLOSED -> {}
    }
  }

  /** The interval scheduled in OPEN has passed. */
  void silent(long now) {}

  private static final class LinkTimer extends Timer {

    private final ChannelLink link;

    LinkTimer(ChannelLink link) {
      this.link = link;
    }

    @Override
    public void expired(long nowNanos) {
      link.expired(nowNanos);
    }
  }
}
