package io.starling.kit.outbox;

import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The unconfirmed messages for one receiver, in order. The outbox decides which message is sent
 * next, when a refused one is retried, and where a restart continues. Its owner does the I/O, and
 * limits the messages by {@link #size} or {@link #bytes}.
 *
 * <pre>
 *   add --> queued --- send ---> in flight --- done --> removed
 *             ^                    |   ^
 *             +--- retry, rewind --+   | send
 *                                  +-> held
 * </pre>
 *
 * <ul>
 *   <li>The position never passes a message that is not done.
 *   <li>After a refusal, {@link #next} waits for all answers and for a pause. It then continues
 *       with the oldest message.
 * </ul>
 *
 * <p>Threads: safe for all, if only one at a time sends. No method blocks.
 *
 * @param <M> the messages
 * @param <P> the positions in the messages' source
 */
public final class Outbox<M, P> {

  private static final int WINDOW_MAX = 1000;

  private enum State {
    QUEUED,
    IN_FLIGHT,
    HELD,
    DONE
  }

  /** A message in an outbox. */
  public static final class Entry<M> {
    private final M message;
    private final long bytes;
    private final long number;
    private final boolean isRereadable;
    private volatile State state = State.QUEUED;
    private @Nullable Backoff backoff;
    private int failures;

    private Entry(M message, long bytes, long number, boolean isRereadable) {
      this.message = message;
      this.bytes = bytes;
      this.number = number;
      this.isRereadable = isRereadable;
    }

    public M message() {
      return message;
    }

    /** Returns a number that is higher for later messages. */
    public long number() {
      return number;
    }

    /** Returns whether the message was sent, and has no answer yet. */
    public boolean isInFlight() {
      return state == State.IN_FLIGHT;
    }

    /** Returns whether {@link Outbox#done} has removed the message. */
    public boolean isDone() {
      return state == State.DONE;
    }
  }

  /** The oldest refused message, which later messages wait for. */
  public record Blocker<M>(Entry<M> entry, String problem) {}

  private record Gap(long number, Runnable count) {}

  private final Pacing pacing;
  private final LongSupplier nanoTime;
  private final RandomGenerator random;

  /** The messages that are not done, each with the position before it. */
  private final SequencedMap<Entry<M>, @Nullable P> open = new LinkedHashMap<>();

  private final Queue<Entry<M>> queued =
      new PriorityQueue<>(Comparator.comparingLong(Entry::number));
  private final Queue<Gap> gaps = new PriorityQueue<>(Comparator.comparingLong(Gap::number));

  /** The position after everything that was added or passed. */
  private @Nullable P end;

  private long nextNumber;
  private long bytes;
  private int inFlight;
  private int window;
  private int answersBeforeGrowth;

  /** Whether messages that were sent before a refusal can still be in flight. */
  private boolean isDraining;

  private long resumeAt;
  private long silentSince;
  private @Nullable Blocker<M> blocker;
  private boolean isClosed;

  /** Creates an empty outbox. {@code random} provides the jitter of retries. */
  public Outbox(Pacing pacing, LongSupplier nanoTime, RandomGenerator random) {
    this.pacing = pacing;
    this.nanoTime = nanoTime;
    this.random = random;
    this.window = pacing.firstWindow();
    this.resumeAt = nanoTime.getAsLong();
  }

  // -------------------------------------------------------------------------------- the source

  /**
   * Queues a message.
   *
   * @param after the position after the message; null if its source cannot be read again
   * @return null if the outbox is closed
   */
  public synchronized @Nullable Entry<M> add(M message, long size, @Nullable P after) {
    if (isClosed) {
      return null;
    }
    Entry<M> entry = new Entry<>(message, size, nextNumber++, after != null);
    open.put(entry, end);
    queued.add(entry);
    bytes += size;
    end = after == null ? end : after;
    return entry;
  }

  /** Notes that the source has no further messages up to a position. */
  public synchronized void pass(P position) {
    if (!isClosed) {
      end = position;
      nextNumber++;
      countPassedGaps();
    }
  }

  /**
   * Notes that the source has lost or skipped messages before the next {@link #add} or {@link
   * #pass}. A restart finds the gap again until the position has passed it, so it is counted only
   * then.
   *
   * @param count runs before {@link #position} shows the move, and must not block
   */
  public synchronized void gap(Runnable count) {
    if (!isClosed) {
      gaps.add(new Gap(nextNumber, count));
    }
  }

  private void countPassedGaps() {
    while (!gaps.isEmpty()
        && gaps.element().number < (open.isEmpty() ? nextNumber : oldest().getKey().number)) {
      gaps.remove().count.run();
    }
  }

  private Map.Entry<Entry<M>, @Nullable P> oldest() {
    return open.firstEntry();
  }

  /** Returns the position up to which all messages are done; null if none is known yet. */
  public synchronized @Nullable P position() {
    return open.isEmpty() ? end : oldest().getValue();
  }

  // ------------------------------------------------------------------------------ the receiver

  /**
   * Returns the oldest queued message if it may be sent now, or else null. Ask again after an
   * addition, after an answer, and when the {@link #pause} is over.
   */
  public synchronized @Nullable Entry<M> next() {
    isDraining &= inFlight > 0;
    return isDraining || inFlight >= window || pause().isPositive() ? null : queued.peek();
  }

  /** Returns how long the queued messages still wait after a refusal. */
  public synchronized Duration pause() {
    return Duration.ofNanos(queued.isEmpty() ? 0 : Math.max(0, resumeAt - nanoTime.getAsLong()));
  }

  /** Notes that a queued or held message is being sent. */
  public synchronized void send(Entry<M> entry) {
    if (inFlight == 0) {
      silentSince = nanoTime.getAsLong();
    }
    move(entry, State.IN_FLIGHT);
  }

  /** Removes a message that was confirmed, dead-lettered or stored elsewhere. */
  public synchronized void done(Entry<M> entry) {
    noteAnswer(entry);
    move(entry, State.DONE);
    open.remove(entry);
    bytes -= entry.bytes;
    countPassedGaps();
    if (blocker != null && blocker.entry.equals(entry)) {
      blocker = null;
      resumeAt = nanoTime.getAsLong();
    } else if (answersBeforeGrowth > 0) {
      answersBeforeGrowth--;
    } else if (!isDraining && !queued.isEmpty() && window < WINDOW_MAX) {
      window++;
    }
  }

  /**
   * Drops a message. If its source can be read again, a restart finds the message until the
   * position has passed it, so the loss is counted only then, like a {@link #gap}.
   *
   * @param count counts the loss, and must not block
   */
  public synchronized void drop(Entry<M> entry, Runnable count) {
    if (!entry.isRereadable) {
      count.run();
    } else if (!isClosed) {
      gaps.add(new Gap(entry.number, count));
    }
    done(entry);
  }

  /** Like {@link #retry(Entry, Duration, String)}, with a pause that grows with each refusal. */
  public synchronized void retry(Entry<M> entry, Backoff backoff, @Nullable String problem) {
    entry.failures = backoff.equals(entry.backoff) ? entry.failures + 1 : 1;
    entry.backoff = backoff;
    retry(entry, backoff.delay(entry.failures, random), problem);
  }

  /**
   * Queues a refused message again. Only the oldest queued message sets the pause, because later
   * ones often fail only as a consequence.
   *
   * @param problem for operators; null if the message is not at fault, as with a rate limit
   * @throws IllegalStateException if the outbox is closed
   */
  public synchronized void retry(Entry<M> entry, Duration pause, @Nullable String problem) {
    if (isClosed) {
      throw new IllegalStateException("a closed outbox retries nothing");
    }
    noteAnswer(entry);
    move(entry, State.QUEUED);
    isDraining = true;
    window = pacing.retryWindow();
    if (entry.equals(queued.peek())) {
      resumeAt = nanoTime.getAsLong() + pause.toNanos();
    }
    if (problem != null && (blocker == null || entry.number <= blocker.entry.number)) {
      blocker = new Blocker<>(entry, problem);
    }
  }

  /** Keeps the window from growing until a number of further messages are done. */
  public synchronized void delayGrowth(int messages) {
    answersBeforeGrowth = messages;
  }

  /** Sets a message aside until the owner sends it. Later messages overtake it. */
  public synchronized void hold(Entry<M> entry) {
    move(entry, State.HELD);
  }

  /** Queues all messages in flight again, because their connection has ended. */
  public synchronized void rewind() {
    open.keySet().stream().filter(Entry::isInFlight).forEach(entry -> move(entry, State.QUEUED));
    window = pacing.firstWindow();
  }

  private void noteAnswer(Entry<M> entry) {
    if (entry.isInFlight()) {
      silentSince = nanoTime.getAsLong();
    }
  }

  private void move(Entry<M> entry, State to) {
    switch (entry.state) {
      case QUEUED -> queued.remove(entry);
      case IN_FLIGHT -> inFlight--;
      case HELD -> {}
      case DONE -> throw new IllegalStateException("message " + entry.number + " is already done");
    }
    entry.state = to;
    if (to == State.QUEUED) {
      queued.add(entry);
    } else if (to == State.IN_FLIGHT) {
      inFlight++;
    }
  }

  /**
   * Freezes the position, and removes and returns the messages that are not in flight. The owner
   * counts those that a restart cannot read again. Messages in flight can still be answered.
   */
  public synchronized List<M> close() {
    List<Entry<M>> left = open.keySet().stream().filter(entry -> !entry.isInFlight()).toList();
    end = position();
    isClosed = true;
    open.clear();
    queued.clear();
    gaps.clear();
    left.forEach(this::done);
    blocker = null;
    return left.stream().map(Entry::message).toList();
  }

  // -------------------------------------------------------------------------------- the status

  /** Returns the messages that are not done, in order. */
  public synchronized List<Entry<M>> entries() {
    return List.copyOf(open.keySet());
  }

  /** Returns how many messages are not done. */
  public synchronized int size() {
    return open.size();
  }

  /** Returns the total size of the messages that are not done. */
  public synchronized long bytes() {
    return bytes;
  }

  /** Returns whether any message is queued. */
  public synchronized boolean hasQueued() {
    return !queued.isEmpty();
  }

  /** Returns how many messages are sent and not answered yet. */
  public synchronized int inFlight() {
    return inFlight;
  }

  /** Returns the refused message that holds up the others; null if there is none. */
  public synchronized @Nullable Blocker<M> blocker() {
    return blocker;
  }

  /** Returns whether the receiver has answered no message for {@link Pacing#silenceMax}. */
  public synchronized boolean isSilent() {
    return inFlight > 0 && nanoTime.getAsLong() - silentSince > pacing.silenceMax().toNanos();
  }
}
