package io.starling.kit.work;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The CPU time limit of one task. Wall-clock time would fail valid work on a busy machine.
 *
 * <p>Threads: confined to the task's thread.
 */
final class TimeLimit {

  /** Reading a thread's processor time is a system call, so most checks skip it. */
  private static final int CHECKS_PER_READING = 256;

  private final String what;
  private final Duration limit;
  private final LongSupplier processorNanos;
  private final long start;
  private int checks;
  private boolean isExceeded;

  TimeLimit(String what, Duration limit, LongSupplier processorNanos) {
    this.what = what;
    this.limit = limit;
    this.processorNanos = processorNanos;
    this.start = processorNanos.getAsLong();
  }

  /** Returns the current thread's processor time, or the elapsed time if the JVM lacks it. */
  static long threadNanos() {
    long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    return nanos < 0 ? System.nanoTime() : nanos;
  }

  /** Throws if the time is used up. It keeps throwing, in case a library catches the exception. */
  void check() {
    if (!isExceeded && ++checks % CHECKS_PER_READING == 0) {
      isExceeded = processorNanos.getAsLong() - start > limit.toNanos();
    }
    if (isExceeded) {
      throw WorkRefusal.overdue(what, limit);
    }
  }
}
