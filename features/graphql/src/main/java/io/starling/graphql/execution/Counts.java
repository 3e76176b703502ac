package io.starling.graphql.execution;

import io.starling.graphql.engine.Failure;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** One schema's counters on this node. Safe for all threads. */
public final class Counts {

  /** The counters and gauges, named like the columns of {@code starling graphql status}. */
  public enum Of {
    CONNECTIONS,
    SUBSCRIPTIONS,
    OPERATIONS,
    ERRORS,
    CALLS,
    EVENTS;

    /** Returns the column's name. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Map<Of, LongAdder> values = new EnumMap<>(Of.class);
  private final Map<String, Long> limits = new ConcurrentHashMap<>();

  private volatile String lastError = "";

  public Counts() {
    for (Of count : Of.values()) {
      values.put(count, new LongAdder());
    }
  }

  /** Adds an amount, which can be negative for a gauge. */
  public void add(Of count, long amount) {
    Objects.requireNonNull(values.get(count)).add(amount);
  }

  /** Counts a request or event that failed as a whole, and the limit that it reached. */
  public void failed(Failure failure) {
    String limit = failure.limit();
    failed(failure.uri() + (limit == null ? "" : " (" + limit + ")"));
    if (limit != null) {
      limits.merge(limit, 1L, Long::sum);
    }
  }

  /** Counts an error. Observers see its cause, so that must not quote a query or a payload. */
  void failed(String cause) {
    add(Of.ERRORS, 1);
    lastError = Failure.abridged(cause);
  }

  /** Returns the cause of the latest error; empty if there was none. */
  public String lastError() {
    return lastError;
  }

  /** Returns a current value. */
  public long get(Of count) {
    return Objects.requireNonNull(values.get(count)).sum();
  }

  /** Returns how often each limit was reached. */
  public Map<String, Long> limitsReached() {
    return Map.copyOf(limits);
  }
}
