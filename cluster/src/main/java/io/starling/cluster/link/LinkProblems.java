package io.starling.cluster.link;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.Counts;
import io.starling.cluster.port.Endpoint;
import io.starling.router.loop.LogLimiter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records refused connections. Each is counted, but a problem is logged only once per host, so that
 * connecting cannot flood the log. A node's problem stays in the status while it recurs.
 *
 * <p>Times are nanoseconds of an arbitrary origin.
 */
final class LinkProblems {

  private static final Logger LOG = LoggerFactory.getLogger(LinkProblems.class);

  private static final int HOSTS_MAX = 1024;
  private static final Duration SAID_AGAIN = Duration.ofHours(1);

  /** Longer than the pause between two attempts to connect, which can reach about 60 seconds. */
  private static final Duration SHOWN = Duration.ofSeconds(90);

  private static final int SAID_IN_A_MINUTE = 20;

  private final Counts counts;
  private final LogLimiter warnings = LogLimiter.perMinute(SAID_IN_A_MINUTE);
  private final Cache<String, String> said = textsFor(SAID_AGAIN);
  private final Cache<Endpoint, String> shown = textsFor(SHOWN);

  /** The caches' clock: the time of the latest call. */
  private long now;

  LinkProblems(Counts counts) {
    this.counts = counts;
  }

  private <K> Cache<K, String> textsFor(Duration time) {
    return Caffeine.newBuilder()
        .maximumSize(HOSTS_MAX)
        .expireAfterWrite(time)
        .ticker(() -> now)
        .executor(Runnable::run)
        .build();
  }

  /**
   * Records a connection that has produced no link.
   *
   * @param host the peer's host, by which log entries are deduplicated
   * @param node the address of the node concerned; null for an unknown peer
   */
  void refused(String host, @Nullable Endpoint node, Refusal refusal, long now) {
    ClusterCounter counter = refusal.reason().counter();
    if (counter == null) {
      LOG.atDebug().addKeyValue("address", host).log(refusal.text());
      return;
    }
    counts.add(counter, 1);
    this.now = now;
    if (node != null) {
      shown.put(node, refusal.text());
    }
    if (refusal.text().equals(said.getIfPresent(host)) || !warnings.admits(now)) {
      return;
    }
    said.put(host, refusal.text());
    LOG.atWarn().addKeyValue("address", host).log(refusal.text());
  }

  /** Clears the problem of an address that now has a link. */
  void settled(Endpoint node) {
    shown.invalidate(node);
    said.invalidate(node.host());
  }

  /** Returns the current problems by node address. */
  Map<Endpoint, String> shown(long now) {
    this.now = now;
    return new HashMap<>(shown.asMap());
  }
}
