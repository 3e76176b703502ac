package io.starling.bridge;

import io.starling.documents.json.Json;
import io.starling.kit.FeatureContext;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How far durable topics have crossed, as all nodes know it: whoever has a bridge next goes on from
 * there.
 *
 * <p>Threads: safe for all.
 */
final class Places {

  private static final String KIND = "bridge-places";

  private final FeatureContext node;
  private volatile Map<String, Map<String, String>> kept = Map.of();

  /** Has what the store keeps. */
  Places(FeatureContext node) {
    this.node = node;
    node.secrets().follow(KIND, this::take);
  }

  private synchronized void take(List<SecretStore.Kept> together) {
    Map<String, Map<String, String>> all = new HashMap<>(kept);
    for (SecretStore.Kept change : together) {
      Entry after = change.after();
      if (after != null) {
        all.put(after.id(), strings(Json.read(after.value())));
      } else if (change.before() != null) {
        all.remove(change.before().id());
      }
    }
    kept = Map.copyOf(all);
  }

  /** Returns the positions in a stored object, by {@link DurableEntry#key}. */
  static Map<String, String> strings(@Nullable Object stored) {
    Map<String, String> places = new TreeMap<>();
    if (stored instanceof Map<?, ?> written) {
      written.forEach((topics, place) -> places.put((String) topics, (String) place));
    }
    return places;
  }

  /** Returns the places of a realm of a bridge, by topics. */
  Map<String, String> of(SpanId span) {
    return kept.getOrDefault(span.toString(), Map.of());
  }

  /** Keeps where bridges are now, if any has moved on. */
  void keep(Map<String, List<Span>> bridges) {
    List<Entry> moved = new ArrayList<>();
    bridges.forEach(
        (bridge, spans) -> {
          for (Span span : spans) {
            Map<String, String> places = span.places();
            SpanId id = new SpanId(bridge, span.realm());
            if (!places.equals(of(id))) {
              moved.add(
                  new Entry(node.masterRealm(), KIND, id.toString(), Json.write(places), null));
            }
          }
        });
    if (!moved.isEmpty()) {
      node.secrets()
          .change(
              writing -> {
                moved.forEach(writing::put);
                return true;
              });
    }
  }

  /** Forgets a bridge, in a change that removes it. */
  void forget(BridgeDocument bridge, SecretStore.Writing writing) {
    for (SpanDocument realm : bridge.realms()) {
      writing.remove(
          node.masterRealm(), KIND, new SpanId(bridge.name(), realm.realm().text()).toString());
    }
  }
}
