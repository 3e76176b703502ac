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
 * What is wrong between this node and others: counted each time, and said once in the log for each
 * host, so that nobody fills it by connecting. What concerns nodes is kept for the status as long
 * as it goes on.
 *
 * <p>Times are nanoseconds of an arbitrary origin.
 */
final class LinkProblems {

  private static final Logger LOG = LoggerFactory.getLogger(LinkProblems.class);

  private static final int HOSTS_MAX = 1024;
  private static final Duration SAID_AGAIN = Duration.ofHours(1);

  /** Nodes try again at least every 30 seconds. */
  private static final Duration SHOWN = Duration.ofSeconds(90);

  private static final int SAID_IN_A_MINUTE = 20;

  private final Counts counts;
  private final LogLimiter warnings = LogLimiter.perMinute(SAID_IN_A_MINUTE);
  private final Cache<String, String> said = textsFor(SAID_AGAIN);
  private final Cache<Endpoint, String> shown = textsFor(SHOWN);

  /** The time of the latest question or complaint, by which texts are forgotten. */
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
   * Called when a connection came to nothing.
   *
   * @param host the other end's, as it is told apart from others
   * @param node where the node is that this concerns; null for a stranger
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

  /** Called when there is a link with the node at an address: what was wrong is not any more. */
  void settled(Endpoint node) {
    shown.invalidate(node);
    said.invalidate(node.host());
  }

  /** Returns what is wrong with nodes now, by where they are. */
  Map<Endpoint, String> shown(long now) {
    this.now = now;
    return new HashMap<>(shown.asMap());
  }
}
