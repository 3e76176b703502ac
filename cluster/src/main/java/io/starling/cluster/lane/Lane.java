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
 * One data connection to another node: calls and events, in both directions. It lives on a loop of
 * the router, as clients do.
 *
 * <p>Another channel can take the place of its present one, while messages go on in order. Each end
 * says with an empty frame that it sends on the other channel from then on, and reads that one when
 * it has read such a frame. If no channel takes its place, these frames pause an idle lane. It then
 * queues its messages until the link has reopened a channel.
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
@SuppressWarnings("FutureReturnValueIgnored") // What fails closes the channel, and that is seen.
@ChannelHandler.Sharable // Of its own channels.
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

    /**
     * Called when only events can still come; called once for each connection, also for one that
     * has not begun.
     */
    void ended(Lane lane);

    /** Called once after {@link #ended}, when nothing comes any more. */
    void drained(Lane lane);

    /** Called when the other end has gone to another channel, and so has this one. */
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

  /** Where it reads. */
  private volatile Channel channel;

  /** Where it reads when the other end has gone there. */
  private volatile @Nullable Channel next;

  private volatile State state = State.ACTIVE;
  private boolean isChannelRequested;
  private boolean hasLeftLink;
  private boolean hasEnded;

  /** Null until this end has given up the connection, and only reads the rest. */
  private @Nullable InputSilence closing;

  /**
   * Makes the handler of a connection that both ends have agreed upon.
   *
   * @param owner is told, on the loop, when the connection can be used and when it has ended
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

  /** The handler is in its channel's pipeline, and reading may begin. */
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

  /** Sends a greeting, before there is anything else. */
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

  // No channel.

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

  // Another channel.

  /**
   * Goes on with another channel to the same node, with this handler in its pipeline and at rest.
   * Of several the newest counts: the other end has given up those before.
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

  /** Sends on the other channel from now on. */
  public void moveOutput() {
    Channel other = next;
    if (other != null) {
      output.moveTo(other);
    }
  }

  /** The other end sends on the other channel from now on. */
  private void moveInput(Channel other) {
    Channel before = channel;
    channel = other;
    next = null;
    if (output.leadsTo(other)) {
      before.close(); // Both ends have gone.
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

  /** Like {@link LaneOutput#offer}. A failed allocation refuses what a full queue can. */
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

  /** Ends the link with a node that does not take what cannot be dropped. */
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
      loop.markDirty(this); // Writing at once would be within the channel's own writing.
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

  // The end.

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
