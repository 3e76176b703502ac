package io.starling.transport;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits a warning that any client can cause.
 *
 * <p>Threads: safe for all.
 */
final class OncePerMinute {

  private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

  private final AtomicLong next = new AtomicLong(System.nanoTime());

  /** Returns whether the caller may log now. If so, no other caller may for a minute. */
  boolean tryAcquire() {
    long now = System.nanoTime();
    long allowed = next.get();
    return now - allowed >= 0 && next.compareAndSet(allowed, now + MINUTE);
  }
}
