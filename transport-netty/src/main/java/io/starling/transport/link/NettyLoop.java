package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.util.concurrent.Future;
import io.starling.router.RouterLoop;
import io.starling.router.loop.GuardedWork;
import io.starling.router.loop.TimerWheel;
import io.starling.router.port.Counter;
import io.starling.transport.metrics.TransportCounter;
import io.starling.transport.metrics.TransportCounters;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A router's loop together with the Netty event loop that it runs on.
 *
 * <p>Links with new output are flushed in one pass, after all reads of a round. A round's output
 * for a connection thus takes one write, whichever connections caused it. That is ten times as fast
 * as a write per message. If a round has very many such links, they are flushed in slices, with
 * other work in between.
 *
 * <p>Threads: confined to the event loop, except for {@link #wakeUp}.
 */
public final class NettyLoop {

  private static final @Nullable Flushable[] NONE = {};
  private static final long TICK_NANOS = 20_000_000;

  /** The tick interval of a loop without timers. */
  private static final long REST_NANOS_MAX = 3_600_000_000_000L;

  /** The timers' work between two polls of the sockets: a few milliseconds. */
  static final int TIMER_MOVES_AT_ONCE = 16_384;

  private static final int DIRTY_KEPT = 4096;

  /** Links flushed without a break: about a millisecond. */
  static final int FLUSHES_AT_ONCE = 1024;

  /**
   * The output after which a drain of the mailbox stops. Output counts towards the node's budget
   * only when it is flushed, and a small mail can hold a result that is large once it is encoded.
   */
  private static final long BYTES_PER_DRAIN = 2 << 20;

  /** After the mailbox has had this much time, the sockets get a turn. */
  private static final long DRAIN_NANOS_MAX = 500_000;

  /** A few times the cost of one write to a socket. */
  private static final long BATCHING_NANOS_PER_LINK = 20_000;

  private final EventLoop eventLoop;
  private final RouterLoop core;
  private final LongSupplier clock;
  private final Serializers serializers;
  private final LinkSettings settings;
  private final int messageSize;
  private final TransportCounters counters = new TransportCounters();
  private final Deflate deflate = new Deflate();
  private final RoomQueue roomQueue;
  private final SlowReceivers slowReceivers;
  private final VanishedPeers vanishedPeers;
  private final LoopBudget loopBudget = new LoopBudget(this);
  private final Stopwatch drainTime = new Stopwatch(this::currentTime);
  private final DeferredWork deferred = new DeferredWork(this::runAfterFlush, System::nanoTime);
  private final Runnable drain = this::drainMailbox;
  private final Runnable drainAfterIo = this::drainAfterIo;
  private final Runnable roundEnd = this::endRound;
  private final Runnable nextFlushes = this::flushWaiting;
  private @Nullable Flushable[] dirty = new @Nullable Flushable[64];
  private @Nullable Flushable[] flushing = new @Nullable Flushable[64];
  private int dirtyCount;
  private boolean roundEndAsked;

  /** The time spent on the mailbox since it last paused for I/O. */
  private long drainNanos;

  private boolean isDraining;
  private boolean isMailLeft;

  /** Links whose flush is deferred, and how many of them have been flushed so far. */
  private @Nullable Flushable[] waiting = NONE;

  private int waitingFlushed;

  /** The count of output bytes when {@link #afterTurn} last waited for all flushes. */
  private long bytesFlushed;

  /** The shutdown actions of connections that the router's core does not know. */
  private final Set<Runnable> strangers = new HashSet<>();

  private boolean isLeaving;
  private final Runnable tick = this::tick;
  private final GuardedWork ticks = new GuardedWork("loop-timers");
  private final GuardedWork.Round<RuntimeException> fireTimers = this::fireTimers;
  private final Runnable earlierTick = this::tickSoon;
  private @Nullable Future<?> nextTick;
  private boolean isTimerWorkLeft;
  private volatile boolean stopped;
  private long now = System.nanoTime();

  /** Joins a router's loop to an event loop; {@link #start()} follows. */
  public NettyLoop(EventLoop eventLoop, RouterLoop core, LinkSettings settings) {
    this(eventLoop, core, settings, System::nanoTime);
  }

  /** Like the other constructor, with the clock for {@link #readClock} and for turns. */
  public NettyLoop(
      EventLoop eventLoop, RouterLoop core, LinkSettings settings, LongSupplier clock) {
    this.clock = clock;
    this.eventLoop = eventLoop;
    this.core = core;
    this.settings = settings;
    this.messageSize = settings.messages().messageSize().toIntBytes();
    this.serializers =
        new Serializers(
            settings.messages().nesting(), () -> core.counters().add(Counter.INTEGERS_ROUNDED));
    this.roomQueue = new RoomQueue(settings.receiving());
    this.slowReceivers = new SlowReceivers(eventLoop, settings.sending());
    this.vanishedPeers =
        new VanishedPeers(settings.silence().pingInterval(), settings.silence().pingMissed());
  }

  /** Starts serving the mailbox and the timers. Call it once, from any thread. */
  public void start() {
    core.setThreadCheck(this::checkThread);
    core.bind(this::wakeUp);
    core.onRoundEnd(this::askForRoundEnd);
    core.onDeferredWork(step -> deferred.add(() -> step.accept(System.nanoTime())));
    Future<?> _ = eventLoop.schedule(tick, TICK_NANOS, TimeUnit.NANOSECONDS);
  }

  /**
   * Fires the timers that are due, and schedules a tick for the next one. While links wait for
   * memory, it ticks at the shortest interval, because other loops may free some.
   */
  private void tick() {
    if (stopped) {
      return;
    }
    isTimerWorkLeft = false;
    ticks.attempt(fireTimers);
    if (isTimerWorkLeft) {
      runAfterFlush(tick);
      return;
    }
    long now = System.nanoTime();
    long rest =
        roomQueue.isEmpty()
            ? Math.clamp(timers().nextDeadline(now), TICK_NANOS, REST_NANOS_MAX)
            : TICK_NANOS;
    nextTick = eventLoop.schedule(tick, rest, TimeUnit.NANOSECONDS);
    if (rest > TICK_NANOS) {
      timers().rest(now + rest, earlierTick);
    }
  }

  private void fireTimers() {
    isTimerWorkLeft = core.advance(System.nanoTime(), TIMER_MOVES_AT_ONCE);
    roomQueue.callNext();
  }

  /** Brings the next tick forward, because there is new work for it. */
  void tickSoon() {
    Future<?> late = nextTick;
    if (late != null && late.cancel(false)) {
      nextTick = eventLoop.schedule(tick, TICK_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  /**
   * Registers a connection's shutdown action, until {@link #forget} is called.
   *
   * @param leave closes the connection, now or after its current request
   */
  public void onLeaving(Runnable leave) {
    strangers.add(leave);
    if (isLeaving) {
      leave.run();
    }
  }

  /** Removes a shutdown action, because the connection has closed or now uses WAMP. */
  public void forget(Runnable leave) {
    strangers.remove(leave);
  }

  /** Returns whether the node is stopping, so that idle connections must close. */
  public boolean isLeaving() {
    return isLeaving;
  }

  /** Runs the shutdown actions. */
  public void leave() {
    isLeaving = true;
    List.copyOf(strangers).forEach(Runnable::run);
  }

  /** Stops the timers. What is in the mailbox is handled before the event loop ends. */
  public void stop() {
    stopped = true;
    wakeUp();
  }

  /**
   * Schedules a drain of the mailbox; from any thread. This also works during shutdown, because
   * nothing else would handle the mail that a drain leaves.
   */
  private void wakeUp() {
    if (eventLoop.inEventLoop() && isDraining) {
      isMailLeft = true;
      return;
    }
    try {
      eventLoop.execute(drain);
    } catch (RejectedExecutionException ended) {
      // The loop has ended, so the mail has no receivers.
    }
  }

  /**
   * Handles some mail, and schedules the rest. Netty runs tasks for up to a second before it polls
   * the sockets, so a busy mailbox pauses until it has done so.
   */
  private void drainMailbox() {
    if (isPausedForIo()) {
      return;
    }
    long start = clock.getAsLong();
    long bytesMax = counters.get(TransportCounter.BYTES_OUT) + BYTES_PER_DRAIN;
    isDraining = true;
    isMailLeft = false;
    drainTime.start(start);
    try {
      core.drain(
          start,
          () ->
              counters.get(TransportCounter.BYTES_OUT) >= bytesMax
                  || drainTime.step() >= DRAIN_NANOS_MAX + batchingNanos());
    } finally {
      isDraining = false;
      drainNanos += drainTime.read();
      if (isPausedForIo()) {
        runBehindIo(drainAfterIo);
      } else if (isMailLeft) {
        wakeUp();
      }
    }
  }

  boolean isMailLeft() {
    return isMailLeft;
  }

  /** Returns the extra time of a round with many receivers, which would each need another write. */
  public long batchingNanos() {
    return Math.min(dirtyCount, FLUSHES_AT_ONCE) * BATCHING_NANOS_PER_LINK;
  }

  /**
   * Returns whether each link of this round could start with a buffer of this size. The size
   * follows a link's earlier output, so a small event for a crowd could otherwise fill the memory.
   */
  boolean hasSpareOutput(int capacity) {
    return (long) dirtyCount * capacity <= 2 * settings.sending().ordinaryBurst();
  }

  private boolean isPausedForIo() {
    return drainNanos >= DRAIN_NANOS_MAX && !stopped;
  }

  private void drainAfterIo() {
    drainNanos = 0;
    drainMailbox();
  }

  /** Flushes a link at the end of the current round, after all reads. */
  public void markDirty(Flushable link) {
    assert checkThread();
    askForRoundEnd();
    if (dirtyCount == dirty.length) {
      dirty = Arrays.copyOf(dirty, 2 * dirtyCount);
    }
    dirty[dirtyCount++] = link;
  }

  private void askForRoundEnd() {
    if (!roundEndAsked) {
      roundEndAsked = true;
      eventLoop.execute(roundEnd);
    }
  }

  /** Wakes the loops that have mail, and then flushes, so that they work while this one writes. */
  public void endRound() {
    if (!roundEndAsked) {
      return; // Deferred work has ended the round early.
    }
    roundEndAsked = false;
    loopBudget.endRound();
    core.endRound();
    flushDirty();
    core.written(System.nanoTime());
  }

  /**
   * Flushes one slice of this round's dirty links. After a publication to very many subscribers,
   * the remaining slices wait, so that I/O and other rounds can run in between.
   *
   * <p>Flushing can make links writable again, and thus dirty. Those wait for the next round.
   */
  private void flushDirty() {
    @Nullable Flushable[] links = dirty;
    int count = dirtyCount;
    dirty = flushing;
    dirtyCount = 0;
    int now = Math.min(count, FLUSHES_AT_ONCE);
    flush(links, 0, now);
    if (count > now) {
      await(links, now, count);
    }
    flushing = links.length > DIRTY_KEPT ? new @Nullable Flushable[64] : links;
  }

  private static void flush(@Nullable Flushable[] links, int from, int to) {
    for (int i = from; i < to; i++) {
      Flushable link = links[i];
      links[i] = null;
      if (link != null) {
        try {
          link.flush();
        } catch (RuntimeException | VirtualMachineError bug) {
          link.failed(bug);
        }
      }
    }
  }

  /** Appends links to the queue of deferred flushes. */
  private void await(@Nullable Flushable[] links, int from, int to) {
    int left = waiting.length - waitingFlushed;
    if (left == 0) {
      runBehindIo(nextFlushes);
    }
    @Nullable Flushable[] all = new @Nullable Flushable[left + to - from];
    System.arraycopy(waiting, waitingFlushed, all, 0, left);
    System.arraycopy(links, from, all, left, to - from);
    Arrays.fill(links, from, to, null);
    waiting = all;
    waitingFlushed = 0;
  }

  private void flushWaiting() {
    @Nullable Flushable[] links = waiting;
    int from = waitingFlushed;
    int to = Math.min(links.length, from + FLUSHES_AT_ONCE);
    if (to < links.length) {
      waitingFlushed = to;
      runBehindIo(nextFlushes);
    } else {
      waiting = NONE;
      waitingFlushed = 0;
    }
    flush(links, from, to);
  }

  /**
   * Returns how much more than usual the loop has encoded since its last flush. Input that raises
   * this number should pause until {@link #afterTurn}, because small events with many subscribers
   * can otherwise fill the memory before any of them is written.
   */
  public long excessOutput() {
    return slowReceivers.burst.excess();
  }

  /**
   * Runs the next part of some input after the sockets have been polled. Links that wait for their
   * flush collect its output too, which saves writes. So that this stays bounded, the part waits
   * for all flushes whenever the output of an ordinary burst has been encoded.
   */
  public void afterTurn(Runnable work) {
    long unflushed = counters.get(TransportCounter.BYTES_OUT) - bytesFlushed;
    if (unflushed < settings.sending().ordinaryBurst() && excessOutput() == 0) {
      runAfterFlush(work);
    } else {
      afterOutput(
          () -> {
            bytesFlushed = counters.get(TransportCounter.BYTES_OUT);
            work.run();
          });
    }
  }

  /** Runs work once all output so far is flushed, and the sockets have been polled. */
  public void afterOutput(Runnable work) {
    markDirty(
        new Flushable() {
          @Override
          public void flush() {
            runAfterFlush(work);
          }

          @Override
          public void failed(Throwable bug) {
            // The event loop has ended, and refuses work.
          }
        });
  }

  /** Runs work after the next poll of the sockets, once the responses to that input are sent. */
  void runAfterFlush(Runnable work) {
    runBehindIo(
        () -> {
          endRound();
          work.run();
        });
  }

  private void runBehindIo(Runnable work) {
    runBehindIo(eventLoop, work);
  }

  /**
   * Runs a task after the next I/O poll. A plain task is not enough, because an event loop may run
   * tasks for a second before it polls. The task is dropped if the event loop ends first.
   */
  public static void runBehindIo(EventLoop loop, Runnable work) {
    if (loop instanceof SingleThreadEventLoop real && !loop.isShuttingDown()) {
      real.executeAfterEventLoopIteration(() -> runUnlessEnded(loop, work));
    } else {
      runUnlessEnded(loop, work);
    }
  }

  /** An event loop still runs queued tasks after it has closed its connections. */
  private static void runUnlessEnded(EventLoop loop, Runnable work) {
    if (!loop.isShutdown()) {
      loop.execute(work);
    }
  }

  /** Reads the clock: once per read of a connection, for all messages in it. */
  public void readClock() {
    now = clock.getAsLong();
  }

  /** Returns the current time, without changing {@link #now}. */
  public long currentTime() {
    return clock.getAsLong();
  }

  /** Returns the time when the current read began. */
  public long now() {
    return now;
  }

  /** Throws on any thread but the loop's, and otherwise returns true; for an {@code assert}. */
  public boolean checkThread() {
    if (!eventLoop.inEventLoop()) {
      throw ThreadViolation.report();
    }
    return true;
  }

  public EventLoop eventLoop() {
    return eventLoop;
  }

  /** Returns the queue for work that must not delay established sessions; on the loop. */
  public DeferredWork deferred() {
    return deferred;
  }

  /** Returns the counters, which any thread can read. */
  public TransportCounters counters() {
    return counters;
  }

  /** Returns the maximum size of a client's message, in bytes. */
  public int messageSize() {
    return messageSize;
  }

  /** Returns the maximum message size before login, in bytes. */
  public int helloSize() {
    return Math.min(messageSize, settings.receiving().limits().helloSize());
  }

  /** Returns how long a partly received message or request can stall. */
  public Duration unfinishedTimeout() {
    return settings.receiving().limits().unfinishedTimeout();
  }

  /** Returns whether a client with this many buffered bytes may send more. */
  public boolean hasRoom(long octets) {
    return settings.receiving().hasRoom(octets);
  }

  /** Charges buffered input to the receive budget, or releases it if the number is negative. */
  public void takeRoom(long octets) {
    settings.receiving().take(octets);
  }

  /** Allocates a buffer for input. */
  public ByteBuf newBuffer(int capacity) {
    return settings.allocator().directBuffer(capacity);
  }

  /**
   * Parses a JSON document that is not a WAMP message; on the loop.
   *
   * @throws ProtocolViolation if it is not exactly one well-formed dict
   */
  public Map<String, Object> readJson(ByteBuf document) {
    return serializer(SerializerFormat.JSON).dict(document);
  }

  /** Returns the router's loop; on the loop. */
  public RouterLoop core() {
    return core;
  }

  /** Returns the timers of the loop, driven by its tick. */
  public TimerWheel timers() {
    return core.timers();
  }

  /** Returns a format's serializer. Use it on the loop, for one message at a time. */
  public Serializer serializer(SerializerFormat format) {
    return serializers.of(format);
  }

  RoomQueue roomQueue() {
    return roomQueue;
  }

  SlowReceivers slowReceivers() {
    return slowReceivers;
  }

  public VanishedPeers vanishedPeers() {
    return vanishedPeers;
  }

  /** Returns the scheduler that shares this loop's time among its links. */
  LoopBudget turn() {
    return loopBudget;
  }

  LinkSettings settings() {
    return settings;
  }

  Deflate deflate() {
    return deflate;
  }

  public ByteBufAllocator allocator() {
    return settings.allocator();
  }
}
