package io.starling.bridge;

import io.starling.documents.json.Json;
import io.starling.kit.FeatureContext;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The saved positions of durable entries. They are not part of a job's checkpoint, because nodes of
 * cluster protocol 4 read and write these entries too.
 *
 * <p>Threads: safe for all.
 */
final class Places {

  private static final String KIND = "bridge-places";

  /** Names the remote realm that the positions are for. Older nodes omit it. */
  private static final String REMOTE = "remote";

  private final FeatureContext node;
  private final Map<String, Map<String, String>> saved = new ConcurrentHashMap<>();

  Places(FeatureContext node) {
    this.node = node;
    node.secrets().follow(KIND, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    if (change.after() != null) {
      saved.put(change.after().id(), strings(Json.read(change.after().value())));
    } else if (change.before() != null) {
      saved.remove(change.before().id());
    }
  }

  /** Returns the positions in a stored object, by {@link DurableEntry#key}. */
  static Map<String, String> strings(@Nullable Object stored) {
    Map<String, String> places = new TreeMap<>();
    if (stored instanceof Map<?, ?> written) {
      written.forEach((topics, place) -> places.put((String) topics, (String) place));
    }
    return places;
  }

  /** Returns where the entries of one realm continue, by {@link DurableEntry#key}. */
  Map<String, String> of(StoredBridge stored, SpanDocument shared) {
    SpanId id = stored.id(shared);
    Map<String, String> positions =
        new TreeMap<>(stored.starts().getOrDefault(id.realm(), Map.of()));
    Map<String, String> latest = saved.getOrDefault(id.toString(), Map.of());
    if (shared.continues(latest.getOrDefault(REMOTE, shared.remoteRealm()))) {
      positions.putAll(latest);
      positions.remove(REMOTE);
    }
    return positions;
  }

  /** Returns the entry to save if a span has moved on. */
  Optional<Entry> unsaved(Span span) {
    Map<String, String> positions = new TreeMap<>(span.places());
    if (!positions.isEmpty()) {
      positions.put(REMOTE, span.shared().remoteRealm());
    }
    String id = span.id().toString();
    return positions.equals(saved.getOrDefault(id, Map.of()))
        ? Optional.empty()
        : Optional.of(new Entry(node.masterRealm(), KIND, id, Json.write(positions), null));
  }

  void forget(SpanId span, SecretStore.Writing writing) {
    writing.remove(node.masterRealm(), KIND, span.toString());
  }
}
