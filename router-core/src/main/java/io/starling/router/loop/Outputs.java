package io.starling.router.loop;

import io.starling.router.port.CloseCause;
import io.starling.router.port.Counter;
import io.starling.router.port.Counters;
import io.starling.router.port.Link;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Result;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ordered queue of actions on links that an input causes. Handlers append, and the loop drains
 * the queue after the handler has returned. Nothing is sent from inside a handler, so a failing
 * link cannot call back into half-updated state.
 *
 * <p>Threads: belongs to one loop.
 */
public final class Outputs {

  private static final Logger LOG = LoggerFactory.getLogger(Outputs.class);

  private static final int FAILURE_LINES = 5;
  private static final int CAPACITY = 128;
  private static final int CAPACITY_KEPT_MAX = 8192;

  /**
   * The queue is replaced this often, so that it stays in the young generation. G1 adds a memory
   * fence to each store of a reference in an old array.
   */
  private static final int DRAINS_PER_QUEUE = 4096;

  private final Counters counters;
  private final long outboundHard;
  private final LongSupplier clock;
  private final BooleanSupplier threadCheck;
  private final LogLimiter failureLines = LogLimiter.perMinute(FAILURE_LINES);
  private final AutobahnDialect autobahn = new AutobahnDialect();

  /** Pairs of a receiver, which is a {@link Peer} or a {@link Link}, and an action. */
  private @Nullable Object[] queue = new @Nullable Object[CAPACITY];

  private int size;
  private int drains;

  Outputs(Counters counters, long outboundHard, LongSupplier clock, BooleanSupplier threadCheck) {
    this.clock = clock;
    this.counters = counters;
    this.outboundHard = outboundHard;
    this.threadCheck = threadCheck;
  }

  /** Appends a message to a peer. */
  public void send(Peer peer, Message message) {
    append(peer, peer.isAutobahn() ? autobahn.translate(message) : message);
  }

  /** Appends a broadcast for a peer that {@link Broadcast#addReceiver} has counted. */
  void send(Peer peer, Broadcast broadcast) {
    append(peer, broadcast);
  }

  /** Appends a message to a connection that has no session. */
  public void send(Link link, Message message) {
    append(link, message);
  }

  /** Appends the closing of a connection. */
  public void close(Link link, CloseCause cause) {
    append(link, cause);
  }

  /** Appends a pause in reading from a connection. */
  public void pauseReading(Link link) {
    append(link, Reading.PAUSE);
  }

  /** Appends the resumption of reading from a connection. */
  public void resumeReading(Link link) {
    append(link, Reading.RESUME);
  }

  private enum Reading {
    PAUSE,
    RESUME
  }

  private void append(Object receiver, Object action) {
    assert threadCheck.getAsBoolean();
    if (size == queue.length) {
      queue = Arrays.copyOf(queue, 2 * size);
    }
    queue[size] = receiver;
    queue[size + 1] = action;
    size += 2;
  }

  /** Performs all actions, including those appended during the drain. */
  void drain() {
    try {
      for (int i = 0; i < size; i += 2) {
        carryOut(Objects.requireNonNull(queue[i]), Objects.requireNonNull(queue[i + 1]));
      }
    } finally {
      clear();
    }
  }

  /** Performs one action. A link that throws is closed, and does not affect the others. */
  private void carryOut(Object receiver, Object action) {
    Peer peer = receiver instanceof Peer client ? client : null;
    Link link = peer == null ? (Link) receiver : peer.link();
    try {
      switch (action) {
        case Broadcast broadcast -> send(link, Objects.requireNonNull(peer), broadcast);
        case Message message -> send(link, peer, message, null);
        case CloseCause cause -> link.close(cause);
        case Reading reading -> setReading(link, reading);
        default -> throw new IllegalStateException("not an output: " + action);
      }
    } catch (RuntimeException | VirtualMachineError | LinkageError failure) {
      failed(link, peer, failure);
    }
  }

  /** Ends the session too, because a resumption would hide the missing message. */
  private void failed(Link link, @Nullable Peer peer, Throwable failure) {
    counters.add(Counter.INTERNAL_ERRORS);
    try {
      link.close(CloseCause.INTERNAL_ERROR);
    } catch (RuntimeException | VirtualMachineError _) {
      // Sending its last message failed too, so it closes without one.
    }
    if (peer != null && peer.isOpen()) {
      peer.sendFailed();
    }
    if (failureLines.admits(clock.getAsLong())) {
      LOG.atError().setCause(failure).log("Sending a message failed; its connection is closed");
    }
  }

  private static void setReading(Link link, Reading reading) {
    if (reading == Reading.PAUSE) {
      link.pauseReading();
    } else {
      link.resumeReading();
    }
  }

  private void send(Link link, Peer peer, Broadcast broadcast) {
    try {
      Broadcast form = peer.isAutobahn() ? broadcast.forAutobahn(autobahn) : broadcast;
      send(link, peer, form.event(), broadcast.framesOf(form));
    } finally {
      broadcast.removeReceiver();
    }
  }

  private void send(
      Link link, @Nullable Peer peer, Message message, @Nullable SharedFrames frames) {
    SendResult result = isOverflow(peer, message) ? SendResult.CLOSED : link.send(message, frames);
    if (result == SendResult.SENT) {
      count(message);
      if (peer != null && link.isAbove(outboundHard)) {
        peer.overflow();
      }
    } else if (peer != null) {
      peer.undelivered(message, result);
    }
  }

  /**
   * One input can cause many messages for a session. After an overflow, the rest are not encoded.
   */
  private boolean isOverflow(@Nullable Peer peer, Message message) {
    return peer != null
        && !peer.isOpen()
        && !(message instanceof Abort)
        && peer.link().isAbove(outboundHard);
  }

  private void count(Message message) {
    counters.add(Counter.MESSAGES_SENT);
    switch (message) {
      case Event event -> counters.add(Counter.EVENTS);
      case Result result -> counters.add(Counter.RESULTS);
      case Invocation invocation -> counters.add(Counter.INVOCATIONS);
      case Error error -> counters.add(Counter.ERRORS);
      default -> {}
    }
  }

  private void clear() {
    if (queue.length > CAPACITY_KEPT_MAX || ++drains % DRAINS_PER_QUEUE == 0) {
      queue = new @Nullable Object[CAPACITY];
    } else {
      Arrays.fill(queue, 0, size, null);
    }
    size = 0;
  }
}
