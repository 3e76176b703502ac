package io.starling.kit.http;

import io.starling.wamp.retry.CircuitBreaker;
import io.starling.wamp.text.FailureText;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The circuit breakers of one client's services. Only a service whose last request failed has one.
 *
 * <p>Thread-safe.
 */
final class Breakers {

  private static final int THRESHOLD = 5;
  private static final Duration OPEN_TIME = Duration.ofSeconds(1);

  /** An alarm clears after this time without requests, because the service may have recovered. */
  private static final Duration KEPT = Duration.ofMinutes(5);

  private record Failing(CircuitBreaker breaker, Throwable cause, long at) {}

  private final LongSupplier nanoTime;
  private final Map<String, Failing> failing = new ConcurrentHashMap<>();

  Breakers(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns the error for a request that the breaker refuses, or null if it may be sent. */
  @Nullable Unreachable refusal(Upstream upstream) {
    Failing service = failing.isEmpty() ? null : failing.get(upstream.authority());
    return service == null || service.breaker.admit(nanoTime.getAsLong())
        ? null
        : Unreachable.breakerOpen(service.cause);
  }

  void failed(Upstream upstream, Throwable cause) {
    long now = nanoTime.getAsLong();
    failing.compute(
        upstream.authority(),
        (_, before) -> {
          CircuitBreaker breaker =
              before == null ? new CircuitBreaker(THRESHOLD, OPEN_TIME) : before.breaker;
          breaker.failed(now);
          return new Failing(breaker, cause, now);
        });
  }

  void succeeded(Upstream upstream) {
    if (!failing.isEmpty()) {
      failing.remove(upstream.authority());
    }
  }

  /**
   * Returns the causes by host and port. A service that accepts connections is listed only while
   * its breaker is open.
   */
  Map<String, String> unreachable() {
    long now = nanoTime.getAsLong();
    failing.values().removeIf(service -> now - service.at > KEPT.toNanos());
    Map<String, String> causes = new TreeMap<>();
    failing.forEach(
        (authority, service) -> {
          if (!(service.cause instanceof TimeoutException || service.cause instanceof NoAnswer)
              || service.breaker.state() != CircuitBreaker.State.CLOSED) {
            causes.put(authority, FailureText.of(service.cause));
          }
        });
    return causes;
  }
}
