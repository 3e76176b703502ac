package io.starling.bridge;

import io.starling.documents.Packed;
import io.starling.kit.FeatureContext;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The saved topics that each {@link RetainedMirror} watches. With them, a bridge notices a retained
 * event that was cleared during a restart or a failover. A span's topics are spread over several
 * store entries, so that a new topic rewrites only a few of them.
 *
 * <p>Threads: safe for all.
 */
final class MirroredTopics {

  private static final String KIND = "bridge-retained";
  private static final int BUCKETS = 32;

  /** Keeps an entry below the store's size limit, whatever characters the topics have. */
  private static final int BUCKET_CHARS_MAX = 128 << 10;

  private final FeatureContext node;

  /** The topics by store entry, and by the key of their bridge entry. */
  private final Map<String, Map<?, ?>> saved = new ConcurrentHashMap<>();

  MirroredTopics(FeatureContext node) {
    this.node = node;
    node.secrets().follow(KIND, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    Entry after = change.after();
    if (after != null && Packed.read(after.value()) instanceof Map<?, ?> topics) {
      saved.put(after.id(), topics);
    } else if (change.before() != null) {
      saved.remove(change.before().id());
    }
  }

  private static List<String> ids(SpanId span) {
    return Stream.iterate(0, n -> n + 1).limit(BUCKETS).map(n -> span + " " + n).toList();
  }

  /** Returns the saved topics of one entry of a span, in a new thread-safe set. */
  Set<String> load(SpanId span, String entry) {
    Set<String> topics = ConcurrentHashMap.newKeySet();
    for (String id : ids(span)) {
      if (saved.getOrDefault(id, Map.of()).get(entry) instanceof List<?> some) {
        some.forEach(topic -> topics.add((String) topic));
      }
    }
    return topics;
  }

  /** Returns the store entries that differ from a span's current topics. */
  List<Entry> unsaved(SpanId span, Map<String, Set<String>> byEntry) {
    if (byEntry.isEmpty()) {
      return List.of();
    }
    List<Map<String, List<String>>> buckets =
        Stream.<Map<String, List<String>>>generate(TreeMap::new).limit(BUCKETS).toList();
    int[] chars = new int[BUCKETS];
    for (Map.Entry<String, Set<String>> entry : byEntry.entrySet()) {
      for (String topic : entry.getValue().stream().sorted().toList()) {
        int bucket = Math.floorMod(topic.hashCode(), BUCKETS);
        if (chars[bucket] + topic.length() <= BUCKET_CHARS_MAX) {
          chars[bucket] += topic.length();
          buckets.get(bucket).computeIfAbsent(entry.getKey(), _ -> new ArrayList<>()).add(topic);
        }
      }
    }
    List<Entry> changed = new ArrayList<>();
    List<String> ids = ids(span);
    for (int i = 0; i < BUCKETS; i++) {
      if (!buckets.get(i).equals(saved.getOrDefault(ids.get(i), Map.of()))) {
        changed.add(
            new Entry(node.masterRealm(), KIND, ids.get(i), Packed.write(buckets.get(i)), null));
      }
    }
    return changed;
  }

  void forget(SpanId span, SecretStore.Writing writing) {
    ids(span).stream()
        .filter(saved::containsKey)
        .forEach(id -> writing.remove(node.masterRealm(), KIND, id));
  }
}
