package io.starling.router.loop;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the rounds of periodic work, so that a failed round neither ends the work nor goes
 * unnoticed. Every failure is counted under the work's name. A failure that repeats is logged the
 * 1st, 2nd, 4th, 8th time and so on.
 *
 * <p>Threads: safe for all.
 */
public final class GuardedWork {

  private static final Logger LOG = LoggerFactory.getLogger(GuardedWork.class);

  private static final Map<String, Long> FAILURES = new ConcurrentHashMap<>();

  /** One round. Its checked exception, such as an interruption, reaches the caller. */
  @FunctionalInterface
  public interface Round<X extends Exception> {
    void run() throws X;
  }

  private final String name;
  private final BooleanSupplier isStopping;
  private String lastFailure = "";
  private long repeats;

  /** Creates a guard. The name is a metric's label, so it must not contain a user's input. */
  public GuardedWork(String name) {
    this(name, () -> false);
  }

  /** Creates a guard that ignores failures while the work's resources are being closed. */
  public GuardedWork(String name, BooleanSupplier isStopping) {
    this.name = name;
    this.isStopping = isStopping;
    FAILURES.putIfAbsent(name, 0L);
  }

  /** Returns the number of failed rounds in this process, by the name of the work. */
  public static Map<String, Long> failures() {
    return new TreeMap<>(FAILURES);
  }

  /** Runs a round, and returns whether it succeeded. */
  public <X extends Exception> boolean attempt(Round<X> round) throws X {
    try {
      LOG.trace("running {}", name);
      round.run();
      return true;
    } catch (RuntimeException | Error failure) {
      if (!isStopping.getAsBoolean()) {
        report(failure);
      }
      return false;
    }
  }

  private synchronized void report(Throwable failure) {
    FAILURES.merge(name, 1L, Long::sum);
    StackTraceElement[] trace = failure.getStackTrace();
    String kind = failure.getClass().getName() + (trace.length == 0 ? "" : trace[0]);
    repeats = kind.equals(lastFailure) ? repeats + 1 : 1;
    lastFailure = kind;
    if (Long.bitCount(repeats) == 1) {
      LOG.atError()
          .addKeyValue("work", name)
          .addKeyValue("times", repeats)
          .setCause(failure)
          .log("periodic work failed, and will run again");
    }
  }
}
