package io.starling.connectors.call;

import io.starling.kit.report.Contact;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** The calls of one connector on this node. It outlives edits of the connector. Thread-safe. */
public final class CallCounts {

  /** This many errors of the service in a row are reported at once. */
  private static final int ERRORS_IN_A_ROW = 5;

  /** The service's state, as an error implies it. */
  enum Meaning {
    /** It works, and has refused this call. */
    REFUSED,
    /** It wants fewer calls. */
    THROTTLED,
    /** It has failed, or has refused the connector's login. */
    FAILED,
    /** The request could not be sent. */
    UNREACHABLE
  }

  private final AtomicInteger inFlight = new AtomicInteger();
  private final LongAdder results = new LongAdder();
  private final LongAdder errors = new LongAdder();
  private final AtomicLong failuresInARow = new AtomicLong();
  private final AttemptLog attempts = new AttemptLog();
  private final Contact service = Contact.onDemand(System::nanoTime);
  private volatile String lastError = "";

  public CallCounts() {}

  boolean begin(int concurrency) {
    return inFlight.getAndUpdate(count -> count < concurrency ? count + 1 : count) < concurrency;
  }

  void succeeded() {
    inFlight.decrementAndGet();
    results.increment();
    failuresInARow.set(0);
    service.succeeded();
  }

  void postponed() {
    inFlight.decrementAndGet();
  }

  /** Counts an error of the caller, which says nothing about the service. */
  void failed() {
    inFlight.decrementAndGet();
    errors.increment();
  }

  void failed(String cause, Meaning meaning) {
    failed();
    lastError = cause;
    if (meaning == Meaning.REFUSED) {
      failuresInARow.set(0);
      service.succeeded();
    } else if (meaning == Meaning.THROTTLED) {
      service.throttled(cause);
    } else if (failuresInARow.incrementAndGet() >= ERRORS_IN_A_ROW
        || meaning == Meaning.UNREACHABLE) {
      service.failed(cause);
    } else {
      service.requestFailed(cause);
    }
  }

  Contact service() {
    return service;
  }

  /** Returns the recent calls, which only a webhook records. */
  public AttemptLog attempts() {
    return attempts;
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
