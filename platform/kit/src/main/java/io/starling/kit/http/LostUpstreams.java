package io.starling.kit.http;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The services that could not be connected to. One is forgotten when a connection opens, or when
 * nobody has tried for a while.
 *
 * <p>Threads: safe for all.
 */
final class LostUpstreams {

  private static final Duration KEPT = Duration.ofMinutes(5);

  private record Loss(Throwable cause, long at) {}

  private final LongSupplier nanoTime;
  private final Map<String, Loss> losses = new ConcurrentHashMap<>();

  LostUpstreams(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Called when no address of a service could be connected to. */
  void lost(Upstream upstream, Throwable cause) {
    losses.put(upstream.authority(), new Loss(cause, nanoTime.getAsLong()));
  }

  /** Called for each connection that opens, so it costs next to nothing as a rule. */
  void found(Upstream upstream) {
    if (!losses.isEmpty()) {
      losses.remove(upstream.authority());
    }
  }

  /** Returns why each cannot be connected to, by host and port. */
  Map<String, String> now() {
    long now = nanoTime.getAsLong();
    losses.values().removeIf(loss -> now - loss.at() > KEPT.toNanos());
    Map<String, String> causes = new TreeMap<>();
    losses.forEach((authority, loss) -> causes.put(authority, String.valueOf(loss.cause())));
    return causes;
  }
}
