package io.starling.router.memory;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.TopicFilters;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the topics that a pattern such as {@code +.+.alarm} may match, for which a sorted table has
 * no range. Each topic has a signature of eight bytes: a hash of each of its first seven
 * components, and its number of components. A search compares one number per topic, and reads no
 * topic's text.
 *
 * <p>Threads: one writer at a time. A search takes no lock, and sees at least the topics that were
 * added before the searcher learned of them.
 */
final class TopicIndex {

  private static final int HASHED_COMPONENTS = 7;
  private static final int COUNT_SHIFT = HASHED_COMPONENTS * Byte.SIZE;
  private static final long BYTE = 0xFF;

  /** Topics never move, so a search cannot miss one while others are removed. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Table(long[] signatures, @Nullable Uri[] topics) {}

  /** The bytes that a matching topic's signature has where the mask is set. */
  private record Signature(long bytes, long mask) {

    static Signature of(MatchPolicy match, Uri uri) {
      String[] components = uri.text().split("\\.", -1);
      long bytes = 0;
      long mask = 0;
      for (int i = 0; i < Math.min(components.length, HASHED_COMPONENTS); i++) {
        if (!isWildcard(match, components[i])) {
          bytes |= (long) ((components[i].hashCode() * 0x9E3779B9) >>> 24) << (i * Byte.SIZE);
          mask |= BYTE << (i * Byte.SIZE);
        }
      }
      if (match == MatchPolicy.FILTER
          && components[components.length - 1].equals(TopicFilters.REST)) {
        return new Signature(bytes, mask);
      }
      return new Signature(
          bytes | Math.min(components.length, BYTE) << COUNT_SHIFT, mask | BYTE << COUNT_SHIFT);
    }

    private static boolean isWildcard(MatchPolicy match, String component) {
      return match == MatchPolicy.FILTER
          ? TopicFilters.isWildcard(component)
          : match == MatchPolicy.WILDCARD && component.isEmpty();
    }
  }

  private final Map<Uri, Integer> slots = new HashMap<>();
  private final Deque<Integer> freeSlots = new ArrayDeque<>();
  private volatile Table table = new Table(new long[64], new Uri[64]);

  /** Adds a topic, unless it is there. */
  void add(Uri topic) {
    if (slots.containsKey(topic)) {
      return;
    }
    int slot = freeSlots.isEmpty() ? slots.size() : freeSlots.pop();
    Table current = table;
    if (slot == current.topics.length) {
      current =
          new Table(
              Arrays.copyOf(current.signatures, 2 * slot), Arrays.copyOf(current.topics, 2 * slot));
    }
    slots.put(topic, slot);
    current.signatures[slot] = Signature.of(MatchPolicy.EXACT, topic).bytes;
    current.topics[slot] = topic;
    table = current;
  }

  void remove(Uri topic) {
    Integer slot = slots.remove(topic);
    if (slot != null) {
      table.topics[slot] = null;
      freeSlots.push(slot);
    }
  }

  /**
   * Returns the topics that match a wildcard pattern or a filter, and a few that do not.
   *
   * @return null if more than {@code limit} topics may match, or so many that it is faster to read
   *     the sorted table
   */
  @Nullable Set<Uri> candidates(MatchPolicy match, Uri pattern, int limit) {
    Signature wanted = Signature.of(match, pattern);
    long bytes = wanted.bytes;
    long mask = wanted.mask;
    Table current = table;
    long[] signatures = current.signatures;
    int foundMax = Math.min(limit, signatures.length / 16);
    Set<Uri> found = new LinkedHashSet<>();
    for (int slot = 0; slot < signatures.length; slot++) {
      Uri topic = (signatures[slot] & mask) == bytes ? current.topics[slot] : null;
      if (topic != null && found.add(topic) && found.size() > foundMax) {
        return null;
      }
    }
    return found;
  }
}
