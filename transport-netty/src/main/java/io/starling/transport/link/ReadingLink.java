package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import io.starling.router.port.Link;
import io.starling.router.session.Connection;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.WampUris;
import org.jspecify.annotations.Nullable;

/**
 * The input side of a {@link ChannelLink}. It passes what was read to a subclass for decoding,
 * limits the size and memory of unfinished messages, and pauses reading. It extends the link, so
 * that a connection needs no second object.
 *
 * <p>Threads: confined to its loop.
 */
abstract class ReadingLink extends ChannelLink {

  private @Nullable UnfinishedMessage unfinished;

  /** Null unless the link waits for a turn, or is handling the input that had to wait. */
  private @Nullable HeldInput<ByteBuf> held;

  /** The reasons why reading is paused. */
  private boolean pausedByRouter;

  private boolean waitsForRoom;
  private boolean awaitsTurn;

  /** Whether the last turn was long. {@link LoopBudget} sets it. */
  boolean isBusy;

  /** Whether anything was read since this was last cleared. */
  boolean heard;

  ReadingLink(NettyLoop loop, Channel channel) {
    super(loop, channel);
  }

  /** Decodes a read. Incomplete input must be copied, because the buffer is released on return. */
  abstract void decode(ByteBuf in);

  /** Releases buffered incomplete input. */
  abstract void releaseInput();

  @Override
  public final void channelRead(ChannelHandlerContext context, Object message) {
    if (!(message instanceof ByteBuf in)) {
      ReferenceCountUtil.release(message);
      return;
    }
    try {
      heard = true;
      loop.readClock();
      loop.core().serve(connection());
      loop.counters().add(TransportCounter.BYTES_IN, in.readableBytes());
      if (isUnclosed()) {
        take(in);
      }
    } catch (RuntimeException | VirtualMachineError bug) {
      failed(bug);
    } finally {
      loop.core().serve(null);
      in.release();
    }
  }

  private void take(ByteBuf in) {
    if (held == null) {
      loop.turn().beginRead(this);
      decode(in);
    }
    if (held != null) {
      if (in.isReadable()) {
        held.add(in.copy()); // A few bytes must not keep a large read buffer.
      }
      // When a client closes, Netty reads all its input, even if reading is paused.
      if (awaitsTurn && !loop.settings().receiving().hasRoomForBacklog()) {
        loop.turn().serveNow(this);
      }
    }
  }

  // Turns, which bound a link's work per round.

  /**
   * Call this before each message. If it returns true, {@link #decode} must leave the rest
   * readable. Without memory to keep that rest, the link continues beyond its turn.
   */
  final boolean mustWait() {
    if (loop.turn().isTurnOver() && loop.settings().receiving().hasRoomForBacklog()) {
      rest(false);
    }
    return isResting();
  }

  /**
   * Leaves the rest of what was read for the loop's next turn. {@link #decode} returns soon, and
   * leaves the rest readable.
   *
   * @param isHolding whether an inflated message is held, which has to go first
   */
  final void rest(boolean isHolding) {
    if (!isResting()) {
      hold();
      awaitsTurn = true;
      if (isHolding) {
        loop.turn().awaitFirst(this);
      } else {
        loop.turn().await(this);
      }
      setReading();
    }
  }

  /** Like {@link #rest}, but until the subclass calls {@link #goOn}. */
  final void suspend() {
    if (!isResting()) {
      hold();
      setReading();
    }
  }

  private void hold() {
    if (held == null) {
      held = new HeldInput<>(new HeldReads(), loop.counters());
    }
    held.hold();
  }

  final boolean isResting() {
    return held != null && held.isHeld();
  }

  final boolean awaitsTurn() {
    return awaitsTurn;
  }

  /** Gives the link its turn, and resumes the held input. */
  final void goOn() {
    awaitsTurn = false;
    HeldInput<ByteBuf> waiting = held;
    if (waiting == null || !waiting.isHeld()) {
      return;
    }
    try {
      loop.readClock();
      loop.core().serve(connection());
      loop.turn().beginTurn(this, LoopBudget.TURN_NANOS);
      waiting.proceed();
    } catch (RuntimeException | VirtualMachineError bug) {
      failed(bug);
    } finally {
      loop.turn().endTurn();
      loop.core().serve(null);
    }
    if (!isResting()) {
      discardHeld(); // It is empty, unless the link has failed.
      backlogEnded();
    } else if (waiting.isEnding() && !canFinishInput()) {
      discardHeld();
    }
    setReading();
  }

  /** Called when all input that had to wait has been handled. */
  void backlogEnded() {}

  @Override
  final boolean deferEnd() {
    if (held == null || !canFinishInput()) {
      return false;
    }
    held.end(this::finishEnd);
    return true;
  }

  private boolean canFinishInput() {
    return isOpen() && isResting() && (awaitsTurn || finishesSuspendedInput());
  }

  final boolean isEndDeferred() {
    return held != null && held.isEnding();
  }

  /** Returns whether suspended input is still handled after the client has closed. */
  boolean finishesSuspendedInput() {
    return false;
  }

  /** Resumes decoding the part of a message that {@link #decode} held back. */
  void decodeHeld() {}

  /** The reads that wait for a turn. They take room from the {@link ReceiveBudget}. */
  private final class HeldReads implements HeldInput.Reader<ByteBuf> {

    @Override
    public void resumed() {
      decodeHeld();
    }

    @Override
    public void read(ByteBuf in) {
      try {
        if (isUnclosed()) {
          decode(in);
        }
        if (held != null && held.isHeld() && in.isReadable()) {
          held.putBack(in.retain());
        }
      } finally {
        in.release();
      }
    }

    @Override
    public void release(ByteBuf in) {
      in.release();
    }

    @Override
    public long memoryOf(ByteBuf in) {
      return in.capacity();
    }

    @Override
    public void charge(long bytes) {
      loop.takeRoom(bytes);
    }
  }

  @Override
  public final void channelReadComplete(ChannelHandlerContext context) {
    loop.turn().endTurn(); // The loop flushes when all connections have been read.
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    ReferenceCountUtil.release(event);
    if (event instanceof ChannelInputShutdownEvent) {
      Disconnects.close(this);
    } else if (event instanceof ChannelOutputShutdownEvent && isOpen()) {
      Disconnects.closeAfterInput(this);
    }
  }

  // Partly received messages.

  /** Returns the current message size limit, which is lower before login. */
  final int receiveMax() {
    return isJoining() ? loop.helloSize() : loop.messageSize();
  }

  private boolean isJoining() {
    Connection client = connection();
    return client == null || client.isJoining();
  }

  /**
   * Refuses an oversized message with the error for {@code limits.hello-size}.
   *
   * @return false if that lower limit does not apply, so that the caller must handle the message
   */
  final boolean refusesHello() {
    Connection client = connection();
    if (client == null || !client.isJoining() || receiveMax() == loop.messageSize()) {
      return false;
    }
    loop.counters().add(TransportCounter.MESSAGES_TOO_LONG);
    loop.core()
        .refuse(
            client,
            WampUris.PAYLOAD_SIZE_EXCEEDED,
            "messages before login are limited to " + receiveMax() + " bytes: limits.hello-size",
            System.nanoTime());
    return true;
  }

  /** Counts an oversized message and reports it to the router. The caller closes the link. */
  final void recordOversized() {
    loop.counters().add(TransportCounter.MESSAGES_TOO_LONG);
    Connection client = openConnection();
    if (client != null) {
      loop.core().oversized(client, System.nanoTime());
    }
  }

  /**
   * Records that more of an incomplete message has arrived.
   *
   * @param memory the size of its buffer, in bytes
   */
  final void keeps(int memory) {
    UnfinishedMessage present = unfinished;
    if (present == null) {
      present = new UnfinishedMessage(this);
      unfinished = present;
    }
    present.takes(memory);
    if (memory > FrameRoom.WORTHWHILE) {
      readIntoFrames();
    }
  }

  /** Called about once a second while parts of messages keep arriving. */
  void stillReceiving() {}

  /** Reading in place works only if no other handler, such as TLS, precedes the link. */
  @SuppressWarnings("ReferenceEquality") // Identity is intended.
  private void readIntoFrames() {
    ChannelConfig config = channel.config();
    RecvByteBufAllocator present = config.getRecvByteBufAllocator();
    if (!(present instanceof FrameRoom) && channel.pipeline().first() == this) {
      config.setRecvByteBufAllocator(new FrameRoom(present, this));
    }
  }

  /** Returns the buffer for the next bytes of a long frame, or null if there is none. */
  abstract @Nullable ByteBuf frameRoom();

  /** Called when the message is complete or abandoned. */
  final void keepsNothing() {
    UnfinishedMessage present = unfinished;
    if (present != null) {
      present.takes(0);
      loop.roomQueue().finished(this);
    }
  }

  /** Pauses reading until there is memory for the rest of the message. */
  final void awaitRoom() {
    waitsForRoom = true;
    setReading();
  }

  /** Resumes reading after {@code awaitRoom}. */
  final void hasRoom() {
    waitsForRoom = false;
    setReading();
  }

  /** Drops the tracker after a period without incomplete messages. */
  final void forget(UnfinishedMessage idle) {
    unfinished = null;
  }

  @Override
  final void dropInput() {
    releaseInput();
    keepsNothing();
    if (unfinished != null) { // Its timer would keep the session in memory, without a charge.
      loop.timers().cancel(unfinished);
    }
    discardHeld();
  }

  private void discardHeld() {
    HeldInput<ByteBuf> waiting = held;
    held = null;
    if (waiting != null) {
      waiting.discard();
    }
  }

  /** See {@link Link}. */
  public final int receiveSizeMax() {
    return loop.messageSize();
  }

  // Pauses.

  /** See {@link Link}. */
  public final void pauseReading() {
    pausedByRouter = true;
    setReading();
  }

  /** See {@link Link}. */
  public final void resumeReading() {
    pausedByRouter = false;
    setReading();
  }

  /** A closing link keeps reading, or it would not see the end of the client's stream. */
  @Override
  final void setReading() {
    channel.config().setAutoRead(!isUnclosed() || !(pausedByRouter || waitsForRoom || isResting()));
    if (pausedByRouter || waitsForRoom) {
      readingPaused();
    }
  }

  /** Called when the router holds the client's messages back, possibly for a long time. */
  void readingPaused() {}

  /** Returns whether reading is enabled. */
  final boolean isRead() {
    return channel.config().isAutoRead();
  }
}
