package io.starling.bridge;

import io.starling.router.Router;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Builds the result of {@code starling.bridge.status}; one instance for each call. */
final class BridgeStatus {

  private final Bridges bridges;
  private final Router router;
  private final SecurityDirectory directory;
  private final Map<SpanId, DurableLosses.Total> losses;

  /** The time of the oldest waiting event by topic. All searches run concurrently. */
  private final Map<Span, Map<String, CompletableFuture<Optional<String>>>> searches =
      new HashMap<>();

  BridgeStatus(Bridges bridges, Router router, SecurityDirectory directory) {
    this.directory = directory;
    this.bridges = bridges;
    this.router = router;
    this.losses = bridges.durableLosses();
  }

  /** Returns a row for each realm of the bridges that this node runs, and for each other bridge. */
  List<Map<String, @Nullable Object>> rows() {
    Map<String, List<Span>> here = bridges.spans();
    here.values().forEach(spans -> spans.forEach(span -> searches.put(span, search(span))));
    List<Map<String, @Nullable Object>> rows = new ArrayList<>();
    bridges
        .all()
        .forEach(
            (name, held) -> {
              if (here.containsKey(name)) {
                here.get(name).forEach(span -> rows.add(row(name, span)));
              } else {
                rows.add(idleRow(name, held.isPaused() ? "paused" : "on another node"));
              }
            });
    return rows;
  }

  private Map<String, CompletableFuture<Optional<String>>> search(Span span) {
    Map<String, CompletableFuture<Optional<String>>> oldest = new HashMap<>();
    Uri realm = Uri.of(span.realm());
    Map<String, String> positions = span.places();
    for (DurableEntry entry : span.durableEntries()) {
      String position = positions.get(entry.key());
      if (entry.direction() == Direction.OUT && position != null) {
        Backlog.ifStored(router, directory.realm(realm), entry, position)
            .ifPresent(backlog -> oldest.put(entry.uri(), backlog.since(Backlog.PATIENCE)));
      }
    }
    return oldest;
  }

  private Map<String, @Nullable Object> head(String name, String state) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("bridge", name);
    row.put("node", bridges.holder(name));
    row.put("state", state);
    return row;
  }

  private Map<String, @Nullable Object> idleRow(String name, String state) {
    Map<String, @Nullable Object> row = head(name, state);
    row.put(
        "durable_lost",
        losses.entrySet().stream()
            .filter(each -> each.getKey().bridge().equals(name))
            .mapToLong(each -> each.getValue().events())
            .sum());
    return row;
  }

  private Map<String, @Nullable Object> row(String name, Span span) {
    Map<String, String> waits = new TreeMap<>();
    searches
        .getOrDefault(span, Map.of())
        .forEach((topics, since) -> since.join().ifPresent(time -> waits.put(topics, time)));
    SpanState state = span.state();
    Ledger ledger = span.ledger();
    DurableLosses.Total durable = losses.get(new SpanId(name, span.realm()));
    Map<String, @Nullable Object> row = head(name, state.kind().label());
    row.put("realm", span.realm());
    row.put("since", state.since().toString());
    row.put("problem", state.problem());
    row.put("refused", state.refused());
    row.put("waits", waits);
    row.put("lost", ledger.out().lost() + ledger.in().lost());
    row.put("durable_lost", durable == null ? 0 : durable.events());
    row.put("out", counts(ledger.out()));
    row.put("in", counts(ledger.in()));
    return row;
  }

  private static Map<String, @Nullable Object> counts(Traffic traffic) {
    Map<String, @Nullable Object> counts = new LinkedHashMap<>();
    counts.put("events", traffic.events());
    counts.put("calls", traffic.calls());
    counts.put("dead_letters", traffic.deadLetters());
    counts.put("lost", traffic.lost());
    counts.put("lost_by_cause", traffic.lostByCause());
    counts.put("last_loss", traffic.lastLoss());
    return counts;
  }
}
