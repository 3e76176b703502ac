package io.starling.events.erasure;

import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The erasures of one realm.
 *
 * <p>Threads: safe for all. {@link #covers} takes no lock.
 */
public final class RealmErasures {

  private final Set<Long> publications = ConcurrentHashMap.newKeySet();
  private final Map<Uri, Long> topics = new ConcurrentHashMap<>();
  private volatile long latestMillis = Long.MIN_VALUE;
  private volatile long version;

  // Guarded by this.
  private final List<Erasure> inOrder = new ArrayList<>();
  private final Map<String, Long> tokens = new HashMap<>();

  /** How many erasures had arrived when each version was current. */
  private final Map<Long, Integer> counts = new HashMap<>();

  RealmErasures() {}

  synchronized void add(Erasure erasure) {
    Uri topic = erasure.topic();
    if (topic == null) {
      publications.add(erasure.publication());
    } else {
      topics.merge(topic, erasure.untilMillis(), Math::max);
      latestMillis = Math.max(latestMillis, erasure.untilMillis());
    }
    inOrder.add(erasure);
    Long replaced = tokens.put(erasure.subject(), erasure.token());
    long next = version ^ erasure.token() ^ (replaced == null ? 0 : replaced);
    counts.put(next, inOrder.size());
    version = next;
  }

  /**
   * Returns whether an event is erased.
   *
   * @param topic is called only if the publication id and the time do not decide it
   */
  public boolean covers(long publication, long unixMillis, Supplier<Uri> topic) {
    return publications.contains(publication)
        || (unixMillis <= latestMillis && unixMillis <= cutoffOf(topic.get()));
  }

  /** Returns the time up to which a topic is erased. */
  long cutoffOf(Uri topic) {
    return topics.getOrDefault(topic, Long.MIN_VALUE);
  }

  /** Identifies the set of erasures, whatever the order in which they arrived. */
  public long version() {
    return version;
  }

  /**
   * Returns the publications that were erased after a version, or null if a relevant topic was
   * erased too. An unknown version is older than all erasures.
   */
  public @Nullable Collection<Long> publicationsSince(long older, Predicate<Uri> isRelevant) {
    List<Long> erased = new ArrayList<>();
    for (Erasure erasure : since(older)) {
      Uri topic = erasure.topic();
      if (topic == null) {
        erased.add(erasure.publication());
      } else if (isRelevant.test(topic)) {
        return null;
      }
    }
    return erased;
  }

  synchronized List<Erasure> since(long older) {
    return List.copyOf(inOrder.subList(counts.getOrDefault(older, 0), inOrder.size()));
  }
}
