package io.starling.cluster.lane;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.Counts;
import io.starling.cluster.wire.FrameSplitter;
import io.starling.cluster.wire.LaneReader;
import io.starling.cluster.wire.WireViolation;
import io.starling.router.memory.ValueSize;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.WhenFull;
import io.starling.transport.IoBackend;
import io.starling.transport.link.Flushable;
import io.starling.transport.link.NettyLoop;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One data connection to another node: calls and events, in both directions. It runs on a router
 * loop, like a client's connection.
 *
 * <p>Its channel can be replaced without reordering messages. Each end sends an empty frame before
 * it switches its output, and switches its input when it reads one. Without a replacement, these
 * frames pause an idle lane. It then queues its messages until the link has reopened a channel.
 *
 * <p>A realm whose messages have to wait delays no other realm: see {@link LaneOutput} and {@link
 * LaneReceiver}.
 *
 * <p>The other node has acknowledged many of the events that it sends, so a closing lane delivers
 * all of them, including those in its socket. If that takes long, its link ends without it.
 *
 * <p>Threads: confined to its loop, except for {@link #output}, {@link #offer}, {@link #keepsUp}
 * and {@link #flushFrom}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel, which is handled.
@ChannelHandler.Sharable // Between its old and new channels.
public final class Lane extends ChannelInboundHandlerAdapter implements Flushable {

  private static final Logger LOG = LoggerFactory.getLogger(Lane.class);

  /** Bytes after the realms' queues cannot be overtaken, so the kernel takes few. */
  private static final int UNSENT_BYTES = 64 << 10;

  /** The channel takes a few full buffers, so that short bursts avoid the cost of queueing. */
  private static final WriteBufferWaterMark WATER_MARK =
      new WriteBufferWaterMark(128 << 10, 256 << 10);

  /** One poll empties the socket, so that no realm's messages wait there for several turns. */
  private static final int READS_PER_POLL = 128;

  /** How long a closing lane delays the end of its link, and so failover and the next link. */
  private static final long CLOSING_MILLIS = 400;

  /** The link that a connection belongs to. */
  public interface Owner {

    /** Called when the connection has arrived on its loop. */
    void begun(Lane lane);

    /** Called once, when only events can still arrive, even if the connection has not begun. */
    void ended(Lane lane);

    /** Called once after {@link #ended}, when all input is delivered or dropped. */
    void drained(Lane lane);

    /** Called when both ends have switched to the replacement channel. */
    void moved(Lane lane);

    /** Called on the end that began a pause, when it has closed the channel. */
    void paused(Lane lane);

    /** Called on the dialer when the lane has a channel again. */
    void resumed(Lane lane);

    /** Called when messages are waiting for a paused lane. */
    void needed();
  }

  private enum State {
    ACTIVE,
    /** This end has sent its last frame, and waits for the other end's. */
    PAUSING,
    PAUSED,
    /** The acceptor has a new channel, and waits for the dialer's first frame. */
    RESUMING
  }

  private final NettyLoop loop;
  private final int loopNumber;
  private final RemoteNode node;
  private final Counts counts;
  private final Owner owner;
  private final LaneOutput output;
  private final LaneReader reader = new LaneReader();
  private final LaneInput input;
  private final LaneReceiver receiver;
  private final BacklogNotices backlogs = new BacklogNotices(this::sendNow);
  private final AtomicLong eventsReceived = new AtomicLong();

  /** The channel that it reads. */
  private volatile Channel channel;

  /** The replacement channel, read once the other end has switched to it. */
  private volatile @Nullable Channel next;

  private volatile State state = State.ACTIVE;
  private boolean isChannelRequested;
  private boolean hasLeftLink;
  private boolean hasEnded;

  /** Null until this end has given up the connection, and only reads the rest. */
  private @Nullable InputSilence closing;

  /**
   * Creates the handler of an agreed connection.
   *
   * @param owner is notified of state changes, on the loop
   */
  public Lane(LaneContext context, Channel channel, Owner owner) {
    this.loop = context.loop();
    this.loopNumber = context.loopNumber();
    this.channel = channel;
    this.node = context.node();
    this.counts = context.counts();
    this.owner = owner;
    this.output =
        new LaneOutput(channel, context.limits(), context.isCompressed(), loop::currentTime);
    this.input = new LaneInput(channel.alloc(), this::frame);
    this.receiver = new LaneReceiver(context, backlogs, this::handleInput);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    Channel added = context.channel();
    if (added.isActive()) {
      added.config().setWriteBufferWaterMark(WATER_MARK);
      IoBackend.limitUnsentBytes(added, UNSENT_BYTES);
      if (added.config().getRecvByteBufAllocator()
          instanceof MaxMessagesRecvByteBufAllocator reads) {
        reads.maxMessagesPerRead(READS_PER_POLL);
      }
    }
  }

  /** Starts reading, once this handler is in the pipeline. */
  public void begin() {
    if (channel.isActive()) {
      owner.begun(this);
      channel.config().setAutoRead(true);
    } else {
      end();
    }
  }

  public EventLoop eventLoop() {
    return loop.eventLoop();
  }

  /** Sends a greeting. It must precede all messages. */
  public void greet(byte[] greeting) {
    channel.writeAndFlush(FrameSplitter.framed(channel.alloc(), greeting), channel.voidPromise());
  }

  /** Stops sending, and ends the lane after the other node's last message; from any thread. */
  public void close() {
    loop.eventLoop().execute(this::beginClosing);
  }

  private void beginClosing() {
    if (hasEnded || closing != null) {
      return;
    }
    output.discard();
    if (state == State.PAUSED) {
      inputEnded();
      return;
    }
    leaveLinkSoon();
    closing =
        new InputSilence(
            eventLoop(), node.minRoundTripNanos(), receiver::takesInput, this::inputEnded);
    closing.start();
    // Unlike a TLS shutdown, this sends no data. If the other node has exited, data would make its
    // kernel reset the connection, and drop what it has not sent yet.
    if (channel instanceof DuplexChannel socket) {
      socket.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> socket.shutdownOutput());
    }
  }

  private void inputEnded() {
    receiver.whenEmpty(this::end);
    if (!hasLeftLink) {
      leaveLinkSoon();
    }
  }

  private void leaveLinkSoon() {
    Future<?> _ = eventLoop().schedule(this::leaveLink, CLOSING_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void leaveLink() {
    if (!hasLeftLink) {
      hasLeftLink = true;
      receiver.leaveLink();
      owner.ended(this);
    }
  }

  /** Ends the lane without its remaining events; from any thread. */
  public void abort() {
    loop.eventLoop().execute(this::end);
  }

  /** Returns how many events have arrived; from any thread. */
  public long eventsReceived() {
    return eventsReceived.getOpaque();
  }

  // Pausing.

  /** Returns false while the lane is paused; from any thread. */
  public boolean hasChannel() {
    return state != State.PAUSED;
  }

  /** Closes the channel when both ends have sent what they have queued; from any thread. */
  public void pause() {
    loop.eventLoop()
        .execute(
            () -> {
              state = State.PAUSING;
              output.pause();
            });
  }

  private void inputPaused() {
    boolean isReply = state == State.PAUSING;
    state = State.PAUSED;
    if (isReply) {
      channel.close();
      owner.paused(this);
    } else {
      output.pause();
    }
  }

  /**
   * Continues on a reopened connection, which has this handler in its pipeline.
   *
   * @param greeting the first frame to send
   */
  public void resume(Channel reopened, byte[] greeting, boolean isDialer) {
    if (hasEnded || closing != null || state != State.PAUSED) {
      reopened.close();
      return;
    }
    Channel before = channel;
    channel = reopened;
    state = State.RESUMING;
    before.close();
    if (!reopened.isActive()) {
      end();
      return;
    }
    updateReading();
    greet(greeting);
    if (isDialer) {
      resumeOutput();
      owner.resumed(this);
    }
  }

  private void resumeOutput() {
    state = State.ACTIVE;
    isChannelRequested = false;
    output.resume(channel);
  }

  // Replacing the channel.

  /**
   * Sets the replacement channel, which has this handler and is not read yet. The newest one wins,
   * because the other end has abandoned the earlier ones.
   */
  public void follow(Channel other) {
    if (hasEnded || !other.isActive()) {
      other.close();
      return;
    }
    Channel older = next;
    next = other;
    if (older != null) {
      older.close();
    }
  }

  /** Switches the output to the replacement. */
  public void moveOutput() {
    Channel other = next;
    if (other != null) {
      output.moveTo(other);
    }
  }

  /** Switches the input to the replacement, and the output too if it has not switched. */
  private void moveInput(Channel other) {
    Channel before = channel;
    channel = other;
    next = null;
    if (output.leadsTo(other)) {
      before.close(); // Both ends have switched.
    } else {
      output.moveTo(other);
    }
    owner.moved(this);
    updateReading();
  }

  // Output.

  public LaneOutput output() {
    return output;
  }

  /** Like {@link LaneOutput#offer}. A failed allocation counts as a full queue. */
  public int offer(NodeMessage message, WhenFull whenFull) {
    try {
      return output.offer(message, whenFull);
    } catch (OutOfMemoryError failure) {
      if (whenFull.exempts(ValueSize.of(message.payload()))) {
        failed(failure); // Its sender relies on the message, or on the end of the link.
      }
      return LaneOutput.REFUSED;
    }
  }

  /** Returns whether a realm's queues at both ends have ample room. */
  public boolean keepsUp(Uri realm) {
    return !backlogs.hasBacklogThere(realm)
        && (output.hasRoomForAny(0) || output.isBelowHalf(LinkOrder.keyOf(realm)));
  }

  private void sendNow(NodeMessage message) {
    counts.sent(loopNumber, message, Math.abs(output.append(message)));
    flush();
  }

  /** Writes what a loop has appended; on the thread of that loop. */
  public void flushFrom(NettyLoop sender) {
    if (sender == loop) {
      flush();
    } else {
      loop.eventLoop().execute(this::flush);
    }
  }

  /** Ends the link if too many undroppable messages are waiting. */
  private void endIfOverfull() {
    if (output.isOverfull() && (channel.isOpen() || state == State.PAUSED)) {
      LOG.atWarn()
          .addKeyValue("node", node.name())
          .addKeyValue("bytes", output.queuedBytes())
          .log("another node is not reading its responses; closing the link");
      channel.close();
      close();
    }
  }

  @Override
  public void flush() {
    output.flush();
    endIfOverfull();
    if (state != State.ACTIVE && !isChannelRequested && output.isWaitingForChannel()) {
      isChannelRequested = true;
      owner.needed();
    }
  }

  @Override
  public void failed(Throwable bug) {
    LOG.atError()
        .setCause(bug)
        .addKeyValue("node", node.name())
        .log("a connection to another node failed; closing the link");
    channel.close();
    close();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      loop.markDirty(this); // Writing now would re-enter the channel's flush.
    }
  }

  // Input.

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (hasEnded || !(message instanceof ByteBuf in)) {
      ReferenceCountUtil.release(message);
      return;
    }
    counts.add(loopNumber, ClusterCounter.BYTES_RECEIVED, in.readableBytes());
    if (closing != null) {
      closing.interrupt();
    }
    try {
      handleInput(
          () -> {
            receiver.beginRead(in.readableBytes());
            input.read(in);
          });
    } finally {
      in.release();
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    receiver.endPoll();
  }

  private void handleInput(Runnable frames) {
    loop.readClock();
    try {
      frames.run();
    } catch (WireViolation violation) {
      LOG.atWarn()
          .addKeyValue("node", node.name())
          .addKeyValue("error", violation.text())
          .log("another node violated the protocol; closing the link");
      end();
    } catch (RuntimeException | VirtualMachineError bug) {
      failed(bug);
      end();
    }
    updateReading();
  }

  private void frame(ByteBuf in, int index, int length) {
    if (length == 0) {
      emptyFrame();
      return;
    }
    NodeMessage message = reader.read(in, index, length);
    if (message instanceof NodeMessage.Published) {
      eventsReceived.setOpaque(eventsReceived.getPlain() + 1);
    }
    if (message != null && !backlogs.take(message)) {
      counts.received(loopNumber, message);
      receiver.receive(message);
    }
  }

  private void updateReading() {
    boolean isReading = receiver.takesInput();
    if (isReading != channel.config().isAutoRead()) {
      channel.config().setAutoRead(isReading);
    }
  }

  private void emptyFrame() {
    Channel other = next;
    if (other != null) {
      moveInput(other);
    } else if (state == State.RESUMING) {
      resumeOutput();
    } else if (state != State.PAUSED) {
      inputPaused();
    } else {
      throw new WireViolation("expected no frame after the last one, found an empty one");
    }
  }

  // Closing.

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    Channel gone = context.channel();
    if ((gone.equals(channel) && state != State.PAUSED) || output.leadsTo(gone)) {
      inputEnded();
    } else if (gone.equals(next)) {
      next = null;
    }
  }

  private void end() {
    if (!hasEnded) {
      hasEnded = true;
      if (closing != null) {
        closing.cancel();
      }
      input.release();
      receiver.discardWaiting();
      output.release();
      channel.close();
      Channel other = next;
      if (other != null) {
        other.close();
      }
      leaveLink();
      owner.drained(this);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException || cause instanceof DecoderException) {
      context.close(); // Not always the channel that is in use.
    } else {
      failed(cause);
    }
  }
}
