package io.starling.router.session;

import io.starling.router.port.ResumeLimits;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts and limits a realm's detached sessions and their buffered bytes.
 *
 * <p>Threads: safe for all.
 */
final class DetachedSessions {

  private final ResumeLimits limits;
  private final AtomicInteger sessions = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();

  DetachedSessions(ResumeLimits limits) {
    this.limits = limits;
  }

  /** Adds a session and its buffered bytes. Returns false if a limit would be exceeded. */
  boolean enter(long kept) {
    if (sessions.incrementAndGet() > limits.detachedSessions()) {
      sessions.decrementAndGet();
      return false;
    }
    if (!grow(kept)) {
      sessions.decrementAndGet();
      return false;
    }
    return true;
  }

  /** Adds buffered bytes. Returns false if the limit would be exceeded. */
  boolean grow(long kept) {
    if (bytes.addAndGet(kept) > limits.detachedBytes()) {
      bytes.addAndGet(-kept);
      return false;
    }
    return true;
  }

  /** Removes a session and its buffered bytes. */
  void leave(long kept) {
    sessions.decrementAndGet();
    bytes.addAndGet(-kept);
  }

  int sessions() {
    return sessions.get();
  }

  long bytes() {
    return bytes.get();
  }
}
