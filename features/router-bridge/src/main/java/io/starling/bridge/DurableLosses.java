package io.starling.bridge;

import io.starling.documents.json.Json;
import io.starling.kit.FeatureContext;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How many durable events each bridge has lost. The counts are in the store, so every node reports
 * them, and they survive restarts and failover.
 *
 * <p>Threads: safe for all; only one thread calls {@link #save}.
 */
final class DurableLosses {

  private static final String KIND = "bridge-losses";

  /**
   * The losses of one realm of a bridge.
   *
   * @param last the topic and reason of the latest loss
   * @param at the time of the latest loss
   */
  record Total(long events, String last, Instant at) {

    Total plus(Total later) {
      return new Total(events + later.events, later.last, later.at);
    }

    Map<String, Object> toValues() {
      return Map.of("events", events, "last", last, "at", at.toString());
    }
  }

  private final FeatureContext node;
  private final Map<SpanId, Total> stored = new ConcurrentHashMap<>();
  private final Map<SpanId, Total> unsaved = new ConcurrentHashMap<>();

  DurableLosses(FeatureContext node) {
    this.node = node;
    node.secrets().follow(KIND, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    Entry after = change.after();
    if (after != null
        && Json.read(after.value()) instanceof Map<?, ?> values
        && values.get("events") instanceof Long events
        && values.get("last") instanceof String last
        && values.get("at") instanceof String at) {
      stored.put(SpanId.parse(after.id()), new Total(events, last, Instant.parse(at)));
    } else if (change.before() != null) {
      stored.remove(SpanId.parse(change.before().id()));
    }
  }

  /** Counts lost events; does not block. */
  void add(SpanId span, String description, long events) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    unsaved.merge(span, new Total(events, description, now), Total::plus);
  }

  /** Returns the totals, including losses that are not saved yet. */
  Map<SpanId, Total> all() {
    Map<SpanId, Total> all = new HashMap<>(stored);
    unsaved.forEach((span, recent) -> all.merge(span, recent, Total::plus));
    return all;
  }

  /** Writes recent losses to the store. */
  void save() {
    Map.copyOf(unsaved).forEach(this::save);
  }

  private void save(SpanId span, Total recent) {
    Total before = stored.get(span);
    String value = Json.write((before == null ? recent : before.plus(recent)).toValues());
    node.secrets()
        .change(
            writing -> {
              writing.put(new Entry(node.masterRealm(), KIND, span.toString(), value, null));
              return true;
            });
    unsaved.computeIfPresent(
        span,
        (_, now) ->
            now.equals(recent) ? null : new Total(now.events - recent.events, now.last, now.at));
  }

  /** Removes the totals of a bridge, in the change that deletes it. */
  void forget(String bridge, SecretStore.Writing writing) {
    unsaved.keySet().removeIf(span -> span.bridge().equals(bridge));
    stored.keySet().stream()
        .filter(span -> span.bridge().equals(bridge))
        .forEach(span -> writing.remove(node.masterRealm(), KIND, span.toString()));
  }
}
