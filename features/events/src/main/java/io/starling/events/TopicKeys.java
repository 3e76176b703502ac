package io.starling.events;

import io.starling.kit.log.LocalLog;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.TopicPattern;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.KeyIndex;
import io.starling.store.log.KeyIndex.Numbered;
import io.starling.store.log.KeyIndex.SearchKey;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.TopicFilters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys under which a history indexes an event: a hash of its topic, of the first two prefixes
 * that end with a dot and are narrower than the history, and of its last component. In the history
 * {@code com.dev.}, the topic {@code com.dev.7.temp} is also found by {@code com.dev.7.} and {@code
 * .temp}. Hashes can collide, so readers check the topic of each event.
 *
 * <p>Threads: safe for all.
 */
final class TopicKeys implements KeyIndex.Keys {

  private static final int PREFIXES = 2;
  private static final int FNV_BASIS = 0x811C_9DC5;
  private static final int FNV_PRIME = 0x0100_0193;

  /** The index version that added the key for the last component. */
  private static final int WITH_SUFFIX = 1;

  private static final int EVENTS_MAX = 4_096;

  private final boolean hasOneTopic;

  /** The length of the prefix that all topics of the history share. */
  private final int shared;

  /** Whether all topics of the history have the same last component. */
  private final boolean sharesSuffix;

  TopicKeys(TopicPattern history) {
    this.hasOneTopic = history.match() == MatchPolicy.EXACT;
    this.shared = literalPrefix(history).length();
    this.sharesSuffix = hasLiteralSuffix(history);
  }

  /** Returns whether a reader can be narrower than the history. */
  boolean areUseful() {
    return !hasOneTopic;
  }

  @Override
  public boolean of(JournalEntry stored, IntConsumer keys) {
    Entry entry = EventReader.ofThread().read(stored);
    if (entry == null) {
      return false;
    }
    String topic = entry.event().topic().text();
    keys.accept(hash(topic, 0, topic.length()));
    prefixes(topic, keys);
    if (!sharesSuffix) {
      keys.accept(suffix(topic));
    }
    return true;
  }

  @Override
  public int version() {
    return WITH_SUFFIX;
  }

  /**
   * Searches a log from one number towards another; see {@link KeyIndex#find}. If it returns no
   * event, the caller has to read all of them.
   *
   * @param topics null for all
   */
  List<Numbered> search(
      LocalLog log, @Nullable TopicPattern topics, long from, long to, int most, long bytes)
      throws IOException {
    List<SearchKey> keys = topics == null || hasOneTopic ? List.of() : of(topics);
    return keys.isEmpty()
        ? List.of()
        : log.search(keys, from, to, Math.min(most, EVENTS_MAX), bytes);
  }

  /** Returns the narrowing keys that all events of a subscription have, the oldest kind first. */
  private List<SearchKey> of(TopicPattern subscription) {
    String text = literalPrefix(subscription);
    if (subscription.match() == MatchPolicy.EXACT) {
      return List.of(new SearchKey(hash(text, 0, text.length()), 0));
    }
    List<SearchKey> keys = new ArrayList<>();
    int length = prefixes(text, _ -> {});
    if (length > shared) {
      keys.add(new SearchKey(hash(text, 0, length), 0));
    }
    if (hasLiteralSuffix(subscription) && !sharesSuffix) {
      keys.add(new SearchKey(suffix(subscription.uri().text()), WITH_SUFFIX));
    }
    return keys;
  }

  /** Passes on the keys of the indexed prefixes, and returns the length of the longest. */
  private int prefixes(String text, IntConsumer keys) {
    int length = shared;
    for (int i = 0; i < PREFIXES && text.indexOf('.', length) >= 0; i++) {
      length = text.indexOf('.', length) + 1;
      keys.accept(hash(text, 0, length));
    }
    return length;
  }

  /** Returns the key of the last component, with its dot. */
  private static int suffix(String text) {
    return hash(text, Math.max(0, text.lastIndexOf('.')), text.length());
  }

  /** Returns whether all topics that match a pattern have its last component. */
  private static boolean hasLiteralSuffix(TopicPattern pattern) {
    String text = pattern.uri().text();
    String last = text.substring(text.lastIndexOf('.') + 1);
    return switch (pattern.match()) {
      case EXACT -> true;
      case PREFIX -> false;
      case WILDCARD -> !last.isEmpty();
      case FILTER -> !TopicFilters.isWildcard(last);
    };
  }

  /** Returns the common prefix of all topics that match a pattern. */
  private static String literalPrefix(TopicPattern pattern) {
    return TopicMatch.beginning(pattern.match(), pattern.uri()).text();
  }

  /** FNV-1a. Index files contain these values, so the function must not change. */
  private static int hash(String text, int from, int to) {
    int hash = FNV_BASIS;
    for (int i = from; i < to; i++) {
      hash = (hash ^ text.charAt(i)) * FNV_PRIME;
    }
    return hash;
  }
}
