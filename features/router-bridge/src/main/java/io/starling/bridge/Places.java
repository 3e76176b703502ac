package io.starling.bridge;

import io.starling.bridge.document.SpanDocument;
import io.starling.bridge.document.SpanId;
import io.starling.bridge.document.StoredBridge;
import io.starling.documents.json.Json;
import io.starling.kit.RealmStore;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The saved positions of durable entries. They are store entries of their own, and not part of a
 * job's checkpoint.
 *
 * <p>Threads: safe for all.
 */
final class Places {

  private static final String KIND = "bridge-places";

  /** Names the remote realm that the positions are for. A stored entry can lack it. */
  private static final String REMOTE = "remote";

  private final RealmStore realms;
  private final Map<String, Map<String, String>> saved = new ConcurrentHashMap<>();

  Places(RealmStore realms) {
    this.realms = realms;
    realms.secrets().follow(KIND, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    if (change.after() != null) {
      saved.put(change.after().id(), StoredBridge.positions(Json.read(change.after().value())));
    } else if (change.before() != null) {
      saved.remove(change.before().id());
    }
  }

  /** Returns where the entries of one realm continue, by {@code DurableEntry.key}. */
  Map<String, String> of(StoredBridge stored, SpanDocument shared) {
    SpanId id = stored.id(shared);
    Map<String, String> positions =
        new TreeMap<>(stored.starts().getOrDefault(id.realm(), Map.of()));
    Map<String, String> latest = saved.getOrDefault(id.toString(), Map.of());
    if (shared.continues(latest.getOrDefault(REMOTE, shared.remoteRealm()))) {
      positions.putAll(latest);
      positions.remove(REMOTE);
    }
    if (!shared.remoteRealm().equals(latest.get(REMOTE))) {
      positions.remove(Positions.REMOTE_REALM); // A renamed realm has another id.
    }
    return positions;
  }

  /** Returns the writer for a span that starts now. Call it before {@link #of}. */
  Writer writer(SpanId span) {
    return new Writer(span.toString());
  }

  /** Saves the positions of one running span, until another node's positions replace them. */
  final class Writer {

    private final String id;
    private Map<String, String> stored;
    private Map<String, String> offered;

    private Writer(String id) {
      this.id = id;
      this.stored = saved.getOrDefault(id, Map.of());
      this.offered = stored;
    }

    /** Returns the entry to save if the span has moved on. */
    synchronized Optional<Entry> unsaved(Map<String, String> places, String remoteRealm) {
      if (isSuperseded()) {
        return Optional.empty();
      }
      offered = new TreeMap<>(places);
      if (!offered.isEmpty()) {
        offered.put(REMOTE, remoteRealm);
      }
      return offered.equals(stored)
          ? Optional.empty()
          : Optional.of(new Entry(realms.masterRealm(), KIND, id, Json.write(offered), null));
    }

    /** Returns whether the store has positions that this span has neither read nor written. */
    synchronized boolean isSuperseded() {
      Map<String, String> current = saved.getOrDefault(id, Map.of());
      stored = current.equals(offered) ? current : stored;
      return !current.equals(stored);
    }
  }

  void forget(SpanId span, SecretStore.Writing writing) {
    writing.remove(realms.masterRealm(), KIND, span.toString());
  }
}
