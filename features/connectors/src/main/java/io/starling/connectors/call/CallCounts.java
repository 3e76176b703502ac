package io.starling.connectors.call;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The calls of one connector on this node. It outlives edits of the connector. Thread-safe. */
public final class CallCounts {

  /** An outage is reported for this long after the last call that it has failed. */
  private static final Duration OUTAGE_KEPT = Duration.ofMinutes(5);

  private record Outage(String cause, long at) {}

  private final AtomicInteger inFlight = new AtomicInteger();
  private final LongAdder results = new LongAdder();
  private final LongAdder errors = new LongAdder();
  private volatile String lastError = "";
  private volatile @Nullable Outage outage;

  /** Creates counts of zero. */
  public CallCounts() {}

  boolean begin(int concurrency) {
    return inFlight.getAndUpdate(count -> count < concurrency ? count + 1 : count) < concurrency;
  }

  void succeeded() {
    inFlight.decrementAndGet();
    results.increment();
    if (outage != null) {
      outage = null;
    }
  }

  /** Counts an error. A null cause is an error of the caller, not of the service. */
  void failed(@Nullable String cause, boolean isOutage) {
    inFlight.decrementAndGet();
    errors.increment();
    if (cause != null) {
      lastError = cause;
      outage = isOutage ? new Outage(cause, System.nanoTime()) : null;
    }
  }

  /** Returns why the last call could not be sent; null if it was sent, or was long ago. */
  @Nullable String outage() {
    Outage last = outage;
    return last == null || System.nanoTime() - last.at > OUTAGE_KEPT.toNanos() ? null : last.cause;
  }

  /** Returns the number of calls that have not ended. */
  public long inFlight() {
    return inFlight.get();
  }

  /** Returns the number of calls that ended with a result. */
  public long results() {
    return results.sum();
  }

  /** Returns the number of admitted calls that ended with an error. */
  public long errors() {
    return errors.sum();
  }

  /**
   * Returns the last error of the service, without secrets or payloads; empty if there was none.
   */
  public String lastError() {
    return lastError;
  }
}
