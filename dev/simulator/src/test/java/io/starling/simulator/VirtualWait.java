package io.starling.simulator;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Polls a condition in virtual time. Its methods have the names of Awaitility's, which waits on
 * real threads.
 */
public final class VirtualWait {

  private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(60);
  private static final long PAUSE_STEP_NANOS = 5_000_000;
  private static final long PAUSE_NANOS_MAX = 100_000_000;

  /** Code that throws an {@link AssertionError} until a condition holds. */
  public interface Assertion {
    void run() throws Exception;
  }

  private final Duration limit;
  private final boolean ignoresExceptions;

  private VirtualWait(Duration limit, boolean ignoresExceptions) {
    this.limit = limit;
    this.ignoresExceptions = ignoresExceptions;
  }

  /** Returns a wait of up to 60 virtual seconds. */
  public static VirtualWait await() {
    if (Simulation.current() == null) {
      throw new IllegalStateException("VirtualWait needs a test with @InVirtualTime");
    }
    return new VirtualWait(DEFAULT_LIMIT, false);
  }

  @Replaces(value = Awaitility.class, member = "await")
  public static ConditionFactory refuseAwaitility() {
    throw new UnsupportedOperationException("Awaitility waits in real time: use VirtualWait.await");
  }

  @Replaces(value = Awaitility.class, member = "await")
  public static ConditionFactory refuseAwaitility(String alias) {
    return refuseAwaitility();
  }

  /** Sets the time limit. It also applies to a condition that blocks. */
  public VirtualWait atMost(Duration time) {
    return new VirtualWait(time, ignoresExceptions);
  }

  /** Treats an exception as a condition that does not hold yet. */
  public VirtualWait ignoreExceptions() {
    return new VirtualWait(limit, true);
  }

  /** Waits until a condition is true. */
  public void until(Callable<Boolean> condition) {
    until(condition, Boolean.TRUE::equals);
  }

  /** Waits until a value is accepted, and returns it. */
  public <T> T until(Callable<T> value, Predicate<? super T> isAccepted) {
    return poll(
        () -> {
          T last = value.call();
          if (!isAccepted.test(last)) {
            throw new NotYet("the last value was " + last, null);
          }
          return last;
        });
  }

  /** Waits until an assertion passes. */
  public void untilAsserted(Assertion assertion) {
    poll(
        () -> {
          try {
            assertion.run();
            return null;
          } catch (AssertionError failed) {
            throw new NotYet(failed.getMessage(), failed);
          }
        });
  }

  private <T> T poll(Callable<T> attempt) {
    long deadline = Clocks.nanoTime() + limit.toNanos();
    Throwable last = new NotYet("the condition is blocked", null);
    for (int polls = 1; Clocks.nanoTime() < deadline; polls++) {
      FutureTask<T> task = new FutureTask<>(attempt);
      Threads.startVirtualThread(task);
      try {
        return TimedWaits.get(task, deadline - Clocks.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException failed) {
        last = failed.getCause();
        if (!ignoresExceptions && !(last instanceof NotYet)) {
          throw new AssertionError("the condition threw " + last, last);
        }
      } catch (TimeoutException _) {
        task.cancel(true);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new AssertionError("the wait was interrupted", interrupted);
      }
      TimedWaits.pause(Math.min(polls * PAUSE_STEP_NANOS, PAUSE_NANOS_MAX));
    }
    throw new AssertionError(
        "the condition did not hold within "
            + limit.toMillis()
            + " virtual ms: "
            + last.getMessage(),
        last);
  }

  @SuppressWarnings("serial")
  private static final class NotYet extends Exception {
    NotYet(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
