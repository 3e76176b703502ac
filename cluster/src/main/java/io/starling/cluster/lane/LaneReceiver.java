package io.starling.cluster.lane;

import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.Core;
import io.starling.cluster.wire.LaneReader;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.link.Stopwatch;
import io.starling.transport.metrics.TransportCounter;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Passes the messages of one data connection to the router. It does so at once, until they take too
 * long, or cause too much output or mail. Then they wait in their realms' queues, which take turns
 * between the loop's flushes. The connection is still read, so that other realms' messages arrive.
 *
 * <p>The sender learns of a growing queue through {@link BacklogNotices}. A realm whose queue is
 * full loses events, and its calls are rejected. Reading stops only for messages that cannot be
 * refused.
 *
 * <p>Threads: confined to the connection's loop.
 */
final class LaneReceiver {

  /** The time for messages between two flushes, plus what the loop allows for its receivers. */
  private static final long TURN_NANOS = 10_000_000;

  /** Queueing cannot overtake messages that are this cheap, so they get more time. */
  private static final int NANOS_PER_BYTE = 16;

  private static final int BYTES_WITH_TIME_MAX = 1 << 20;

  /** How long the queues wait before they check again whether the other loops have room. */
  private static final long RECHECK_MILLIS = 2;

  /** The sender's queue stays empty while this end reads, so this queue gets both limits. */
  private static final int REFUSAL_FACTOR = 2;

  private static final int REPORT_FACTOR = 3;
  private static final int READING_FACTOR = 4;

  /** A backlog begins at a quarter of the room, because more events are already on their way. */
  private static final int BACKLOG_BEGIN_DIVISOR = 4;

  private static final int BACKLOG_END_DIVISOR = 8;

  private final LaneContext context;
  private final NettyLoop loop;
  private final Core core;
  private final long queueBytes;
  private final LinkMemory memory;
  private final BacklogNotices backlogs;
  private final Runnable nextTurns;
  private final WaitingFrames queues;
  private final Stopwatch stopwatch;
  private final Predicate<NodeMessage> reports = this::report;

  /** Null until the first turn, because most connections never need one. */
  private @Nullable LaneReader reader;

  private int bytesInPoll;
  private boolean areTurnsDue;
  private boolean isRecheckDue;

  /** The realms that have filled another loop's mailbox, and when they may continue. */
  private final Map<Integer, BooleanSupplier> blocked = new HashMap<>();

  /** The queue that has stopped the reading. */
  private @Nullable Integer overfull;

  private @Nullable Runnable whenEmpty;
  private boolean hasLeftLink;
  private boolean isDiscarded;

  /**
   * Creates a receiver with empty queues.
   *
   * @param guard runs the turns, handles their failure, and then checks {@link #takesInput}
   */
  LaneReceiver(LaneContext context, BacklogNotices backlogs, Consumer<Runnable> guard) {
    this.context = context;
    this.loop = context.loop();
    this.core = context.core();
    this.queueBytes = context.limits().queueBytes();
    this.memory = context.limits().receiving();
    this.backlogs = backlogs;
    this.nextTurns = () -> guard.accept(this::giveTurns);
    this.queues = new WaitingFrames(loop.allocator(), memory, TURN_NANOS);
    this.stopwatch = new Stopwatch(loop::currentTime);
  }

  /** Called before the messages of each buffer. One poll of the socket can bring many buffers. */
  void beginRead(int bytes) {
    if (bytesInPoll == 0) {
      stopwatch.start(loop.now());
    }
    bytesInPoll = Math.min(bytesInPoll + bytes, BYTES_WITH_TIME_MAX);
    if (!core.keepsUp()) {
      requestTurns();
    }
  }

  void endPoll() {
    bytesInPoll = 0;
  }

  /** Takes a message, whose payload is borrowed. */
  void receive(NodeMessage message) {
    if (areTurnsDue || !queues.isEmpty() || !blocked.isEmpty()) {
      queue(message);
    } else if (!handle(message) || isTimeUp((long) bytesInPoll * NANOS_PER_BYTE)) {
      requestTurns();
    }
  }

  private boolean isTimeUp(long extraNanos) {
    return stopwatch.step() >= TURN_NANOS + loop.batchingNanos() + extraNanos;
  }

  /** Returns false if the next message must wait. */
  private boolean handle(NodeMessage message) {
    if (isObsolete(message)) {
      return true;
    }
    boolean hasOutputRoom = core.receive(context.loopNumber(), context.node(), message);
    BooleanSupplier awaited = core.takeAwaitedRoom(context.loopNumber());
    if (awaited != null) {
      blocked.put(LinkOrder.keyOf(message), awaited);
    }
    return hasOutputRoom && awaited == null;
  }

  /** Returns whether a message is void, because the link's end has failed its call or request. */
  private boolean isObsolete(NodeMessage message) {
    return hasLeftLink && !LinkOrder.outlastsLink(message);
  }

  private void requestTurns() {
    if (!areTurnsDue) {
      areTurnsDue = true;
      loop.afterTurn(nextTurns);
    }
  }

  private void queue(NodeMessage message) {
    if (isDiscarded || isObsolete(message)) {
      return;
    }
    int key = LinkOrder.keyOf(message);
    if (LinkOrder.mayBeRefused(message) && !hasRoom(key, message, REFUSAL_FACTOR)) {
      core.shed(context.loopNumber(), context.node(), message, reports);
      return;
    }
    queues.add(key, message);
    if (message instanceof NodeMessage.Published && exceedsPart(key, BACKLOG_BEGIN_DIVISOR)) {
      backlogs.begin(key);
    }
    if (isOverfull(key)) {
      overfull = key;
    }
    if (!blocked.containsKey(key)) {
      requestTurns();
    }
  }

  private boolean hasRoom(int key, NodeMessage message, int factor) {
    return (queues.isEmpty() && !memory.isFull())
        || queues.hasRoom(key, message.payload().size(), factor * queueBytes);
  }

  /** Returns whether a queue takes more than a part of its room for events. */
  private boolean exceedsPart(int key, int divisor) {
    long queued = queues.bytes(key);
    return queued > 0 && !queues.hasRoom(key, (divisor - 1) * queued, REFUSAL_FACTOR * queueBytes);
  }

  private boolean isOverfull(int key) {
    long queued = queues.bytes(key);
    return queued > READING_FACTOR * queueBytes
        || (memory.isFull() && !memory.isSmall(queued))
        || (memory.isExhausted() && queued > 0);
  }

  /** Queues a report of dropped events, even after the connection's end. */
  private boolean report(NodeMessage report) {
    if (!hasRoom(LinkOrder.keyOf(report), report, REPORT_FACTOR)) {
      return false;
    }
    queue(report);
    return true;
  }

  /** Returns whether the connection may be read. */
  boolean takesInput() {
    if (overfull != null && !isOverfull(overfull)) {
      overfull = null;
    }
    return overfull == null;
  }

  private void giveTurns() {
    areTurnsDue = false;
    blocked.values().removeIf(BooleanSupplier::getAsBoolean);
    stopwatch.start(loop.now());
    FrameBlock block = core.keepsUp() ? queues.beginTurn(blocked.keySet()) : null;
    while (block != null && giveTurn(block)) {
      int served = block.key;
      block = queues.beginTurn(blocked.keySet());
      if (block != null && block.key != served && block.size() > WaitingFrames.BLOCK_BYTES / 2) {
        loop.endRound(); // A quiet realm's output need not wait for a busy realm's turn.
      }
    }
    if (block != null) {
      requestTurns();
    } else if (!queues.isEmpty() || !blocked.isEmpty()) {
      recheckSoon();
    }
    runIfEmpty();
  }

  private void recheckSoon() {
    if (!isRecheckDue) {
      isRecheckDue = true;
      Future<?> _ = loop.eventLoop().schedule(this::recheck, RECHECK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void recheck() {
    isRecheckDue = false;
    requestTurns();
  }

  /** Returns false if the loop has to flush. Such a turn is charged in full, for its mail. */
  private boolean giveTurn(FrameBlock block) {
    if (reader == null) {
      reader = new LaneReader();
    }
    long start = stopwatch.read();
    boolean mayContinue = true;
    while (mayContinue && !block.isRead()) {
      mayContinue = handle(block.read(reader)) && !isTimeUp(0);
    }
    long nanos = stopwatch.read() - start;
    queues.endTurn(block, Math.max(nanos, mayContinue ? 1 : TURN_NANOS), block.isRead());
    if (block.isRead()) {
      block.release(memory);
      if (!exceedsPart(block.key, BACKLOG_END_DIVISOR)) {
        backlogs.end(block.key);
      }
    }
    return mayContinue;
  }

  /** Runs an action after the waiting messages. It replaces an earlier action. */
  void whenEmpty(Runnable action) {
    whenEmpty = action;
    runIfEmpty();
  }

  private void runIfEmpty() {
    Runnable action = whenEmpty;
    if (action != null && queues.isEmpty()) {
      whenEmpty = null;
      action.run();
    }
  }

  /** Passes on only events from now on. */
  void leaveLink() {
    hasLeftLink = true;
  }

  /** Drops the waiting messages, if there are any, and counts their events as lost. */
  void discardWaiting() {
    if (!queues.isEmpty()) {
      isDiscarded = true;
      loop.counters().add(TransportCounter.HELD_INPUT_DISCARDED);
      context.counts().add(context.loopNumber(), ClusterCounter.EVENTS_LOST, queues.discard());
    }
  }
}
