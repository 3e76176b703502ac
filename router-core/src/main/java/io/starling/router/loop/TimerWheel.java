package io.starling.router.loop;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The timers of one event loop: a hierarchical wheel of coarse ticks, so that a hundred thousand
 * idle sessions cost no scheduled task each.
 *
 * <p>{@link #schedule} and {@link #cancel} take constant time and allocate nothing. {@link
 * #advance} costs a constant amount per timer that is due, plus at most eight moves per timer over
 * its whole life; a jump in time costs nothing for the skipped ticks. A timer never fires early. It
 * fires less than one tick late if {@code advance} is called often enough.
 *
 * <pre>{@code
 * wheel.schedule(timer, now + timeoutNanos);
 * ...
 * wait(wheel.nextDeadline(now));       // at most so long, for other work too
 * wheel.advance(now);
 * }</pre>
 *
 * <p>The wheel has no clock: times are arguments on the scale of {@link System#nanoTime()}, whose
 * values may be negative and wrap, so only differences matter. They must be monotonic and stay
 * within 100 years of each other.
 *
 * <p>Threads: belongs to one thread. {@link Timer#expired} may schedule and cancel timers.
 */
public final class TimerWheel {

  /** The default length of a tick: 10 ms. */
  public static final long DEFAULT_TICK_NANOS = 10_000_000;

  /** What {@link #nextDeadline} returns when there is no timer. */
  public static final long NONE = Long.MAX_VALUE;

  private static final long TICK_NANOS_MIN = 1_000;

  // Level n has 64 slots of 64^n ticks each. A timer's level is the highest base-64 digit in which
  // its tick differs from the current one, and its slot is that digit. So all occupied slots lie
  // ahead of the current digit, and a lower level's timers are always due first.
  private static final int DIGIT_BITS = 6;
  private static final int SLOTS = 1 << DIGIT_BITS;
  private static final int LEVELS = 9;
  private static final int OVERDUE = LEVELS * SLOTS;
  private static final int FIRING = OVERDUE + 1;

  /** Firing a timer takes about as long as this many moves. */
  private static final int MOVES_PER_FIRING = 16;

  // If a timer is scheduled before the first advance, the wheel's origin is this long before it.
  private static final long BEGIN_BEFORE_NANOS = 1L << 61;

  private final long tickNanos;
  private final BooleanSupplier threadCheck;
  private final @Nullable Timer[] heads = new Timer[FIRING + 1];
  private final long[] occupied = new long[LEVELS];
  private boolean begun;
  private long beginNanos;
  // All timers of this tick and before it have fired, except those in OVERDUE, FIRING and "moving".
  private long currentTick;
  // The slot of the current tick, while it is being emptied. No timer is ever added to it.
  private int moving = Timer.NOWHERE;
  private int size;
  // The driver sleeps until this time, and is woken for an earlier timer.
  private long restsUntilNanos;
  private @Nullable Runnable wakeup;

  /** Creates a wheel with ticks of 10 ms. */
  public TimerWheel() {
    this(DEFAULT_TICK_NANOS);
  }

  /**
   * Creates a wheel.
   *
   * @param tickNanos the length of a tick in nanoseconds, at least 1000
   */
  public TimerWheel(long tickNanos) {
    this(tickNanos, () -> true);
  }

  TimerWheel(long tickNanos, BooleanSupplier threadCheck) {
    if (tickNanos < TICK_NANOS_MIN) {
      throw new IllegalArgumentException("tick " + tickNanos + " ns is below 1000 ns");
    }
    this.tickNanos = tickNanos;
    this.threadCheck = threadCheck;
  }

  /**
   * Schedules or reschedules a timer. A past deadline fires at the next {@link #advance}, not
   * during the current one if this is called from {@link Timer#expired}.
   *
   * @param deadlineNanos an absolute time, not a delay. For "never", do not schedule the timer: a
   *     deadline more than 100 years ahead may wrap into the past
   */
  public void schedule(Timer timer, long deadlineNanos) {
    cancel(timer);
    if (!begun) {
      begin(deadlineNanos - BEGIN_BEFORE_NANOS);
    }
    timer.deadline = deadlineNanos;
    long tick = tickOf(deadlineNanos);
    append(timer, tick <= currentTick ? OVERDUE : placeOf(tick));
    size++;
    Runnable sleeper = wakeup;
    if (sleeper != null && deadlineNanos - restsUntilNanos < 0) {
      wakeup = null;
      sleeper.run();
    }
  }

  /**
   * Declares that the driver will not call {@link #advance} before a time, unless it is woken.
   *
   * @param earlier called once, when the first timer with an earlier deadline is scheduled
   */
  public void rest(long untilNanos, Runnable earlier) {
    restsUntilNanos = untilNanos;
    wakeup = earlier;
  }

  /** Cancels a timer, if it is scheduled. */
  public void cancel(Timer timer) {
    assert threadCheck.getAsBoolean();
    if (timer.isScheduled()) {
      unlink(timer);
      size--;
    }
  }

  /**
   * Fires all timers whose tick has ended, ordered by tick and then by scheduling. That includes
   * timers scheduled during this call for a later tick that has also ended. If a timer throws, the
   * rest fire at the next call.
   */
  public void advance(long nowNanos) {
    advance(nowNanos, Long.MAX_VALUE);
  }

  /**
   * Like {@link #advance(long)}, but stops after a bounded amount of work. A single slot can hold a
   * timer of every session, and all of them move when its time begins.
   *
   * @param movesMax the work, in moves of a timer to a nearer slot
   * @return whether work is left for the next call
   */
  public boolean advance(long nowNanos, long movesMax) {
    assert threadCheck.getAsBoolean();
    if (!begun) {
      begin(nowNanos);
    }
    long target = Math.floorDiv(nowNanos - beginNanos, tickNanos);
    for (Timer timer = heads[OVERDUE]; timer != null; timer = heads[OVERDUE]) {
      move(timer);
    }
    for (long moves = 0; moves < movesMax; ) {
      Timer toMove = moving == Timer.NOWHERE ? null : heads[moving];
      Timer toFire = heads[FIRING];
      if (toMove != null) {
        move(toMove);
        moves++;
      } else if (toFire != null) {
        cancel(toFire);
        toFire.expired(nowNanos);
        moves += MOVES_PER_FIRING;
      } else if (nextTick() <= target) {
        moving = nextPlace();
        currentTick = nextTick();
      } else {
        moving = Timer.NOWHERE;
        currentTick = Math.max(currentTick, target);
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the nanoseconds until {@link #advance} has work: 0 if a timer is due, {@link #NONE} if
   * there is no timer. The result is at most one tick too long. For a distant timer it can be too
   * short: {@code advance} then moves the timer to a lower level, and the next result is better.
   */
  public long nextDeadline(long nowNanos) {
    if (size == 0) {
      return NONE;
    }
    if (heads[OVERDUE] != null || heads[FIRING] != null || moving != Timer.NOWHERE) {
      return 0;
    }
    return Math.max(0, nextTick() * tickNanos - (nowNanos - beginNanos));
  }

  /** Returns the number of scheduled timers. */
  public int size() {
    return size;
  }

  private void begin(long nowNanos) {
    begun = true;
    beginNanos = nowNanos;
  }

  /** Returns the first tick at whose beginning the deadline has passed. */
  private long tickOf(long deadlineNanos) {
    return Math.ceilDiv(deadlineNanos - beginNanos, tickNanos);
  }

  /** Returns the slot of a tick after the current one. */
  private int placeOf(long tick) {
    int highestDifference = Long.SIZE - 1 - Long.numberOfLeadingZeros(tick ^ currentTick);
    int level = highestDifference / DIGIT_BITS;
    int digit = (int) (tick >>> (level * DIGIT_BITS)) & (SLOTS - 1);
    return level * SLOTS + digit;
  }

  /** Returns the first occupied slot, or -1. */
  private int nextPlace() {
    for (int level = 0; level < LEVELS; level++) {
      if (occupied[level] != 0) {
        return level * SLOTS + Long.numberOfTrailingZeros(occupied[level]);
      }
    }
    return -1;
  }

  /** Returns the tick at which the first occupied slot begins, or Long.MAX_VALUE. */
  private long nextTick() {
    int place = nextPlace();
    if (place < 0) {
      return Long.MAX_VALUE;
    }
    int shift = place / SLOTS * DIGIT_BITS;
    long higherDigits = currentTick & (-1L << (shift + DIGIT_BITS));
    return higherDigits | (long) (place % SLOTS) << shift;
  }

  /** Moves a timer to a nearer slot, or to the firing list if it is due. */
  private void move(Timer timer) {
    unlink(timer);
    long tick = tickOf(timer.deadline);
    append(timer, tick <= currentTick ? FIRING : placeOf(tick));
  }

  private void append(Timer timer, int place) {
    timer.place = place;
    Timer head = heads[place];
    if (head == null) {
      heads[place] = timer;
      markOccupied(place);
      return;
    }
    timer.prev = head.prev;
    timer.next = head;
    timer.prev.next = timer;
    head.prev = timer;
  }

  @SuppressWarnings("ReferenceEquality") // List links are compared by identity.
  private void unlink(Timer timer) {
    int place = timer.place;
    Timer next = timer.next;
    if (next == timer) {
      heads[place] = null;
      markFree(place);
    } else if (heads[place] == timer) {
      heads[place] = next;
    }
    timer.prev.next = next;
    next.prev = timer.prev;
    timer.next = timer;
    timer.prev = timer;
    timer.place = Timer.NOWHERE;
  }

  private void markOccupied(int place) {
    if (place < OVERDUE) {
      occupied[place / SLOTS] |= 1L << place;
    }
  }

  private void markFree(int place) {
    if (place < OVERDUE) {
      occupied[place / SLOTS] &= ~(1L << place);
    }
  }
}
