package io.starling.bridge;

import io.starling.bridge.document.SpanDocument;
import io.starling.bridge.document.SpanId;
import io.starling.bridge.document.StoredBridge;
import io.starling.kit.document.Document;
import io.starling.kit.history.Pending;
import io.starling.kit.report.NodeAnswers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state of all bridges in the cluster. Creating an instance asks all nodes, and blocks. */
final class BridgeStatus {

  private static final String POSITIONS = "positions";

  static final String SHAPE =
      """
      BridgeStatus {
        bridge: string, realm: string, node: string, ...JobStatus, since?: instant,
        refused?: {*: string}, in_flight?: integer, dead_letters?: integer, rate?: number,
        pending_is_exact: boolean, oldest_pending_seconds: integer | null, waits: {*: string},
        durable_lost: integer, lost_by_cause: {*: integer}, skipped: integer, in?: BridgeTraffic,
        out?: BridgeTraffic {events: integer, calls: integer, dead_letters: integer,
          lost: integer, last_loss: string | null}
      }
      """;

  private final Bridges bridges;
  private final NodeAnswers answers;

  BridgeStatus(Bridges bridges) {
    this.bridges = bridges;
    this.answers = bridges.reports().ask();
  }

  /** Returns this node's report on a span; null if the span is not running here. */
  static @Nullable Map<String, @Nullable Object> columns(List<Span> spans, SpanId id, String node) {
    Span span = spans.stream().filter(it -> it.id().equals(id)).findAny().orElse(null);
    if (span == null) {
      return null;
    }
    SpanState state = span.state();
    Ledger ledger = span.ledger();
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("node", node);
    row.put("state", state.kind().label());
    row.put("since", state.since().toString());
    row.put("problem", state.problem());
    row.put("refused", state.refused());
    row.put("in_flight", span.inFlight());
    row.put("dead_letters", ledger.out().deadLetters() + ledger.in().deadLetters());
    row.put("rate", ledger.rate());
    row.put("out", ledger.out().view());
    row.put("in", ledger.in().view());
    row.put(POSITIONS, span.places());
    return row;
  }

  /** Returns a warning for each node that has not answered. */
  List<String> warnings() {
    return answers.warnings();
  }

  boolean isOpen(SpanId span) {
    return SpanState.Kind.OPEN.label().equals(reportOn(span).get("state"));
  }

  boolean hasRefusedEntries(SpanId span) {
    return reportOn(span).get("refused") instanceof Map<?, ?> refused && !refused.isEmpty();
  }

  private Map<?, ?> reportOn(SpanId span) {
    return bridges.reports().columns(answers, span.subject(), _ -> true);
  }

  /** Returns a row for each realm of each bridge. All backlogs are counted concurrently. */
  List<Map<String, @Nullable Object>> rows() {
    List<Supplier<Map<String, @Nullable Object>>> rows = new ArrayList<>();
    for (Document<StoredBridge> bridge : bridges.documents().all()) {
      for (SpanDocument shared : bridge.content().bridge().realms()) {
        SpanId id = bridge.content().id(shared);
        Map<String, String> positions = bridges.positions(bridge, shared);
        positions.putAll(StoredBridge.positions(reportOn(id).get(POSITIONS)));
        Map<String, CompletableFuture<Pending>> counts = new TreeMap<>();
        bridges
            .backlogs(shared, positions)
            .forEach((entry, all) -> counts.put(entry.uri() + entry.suffix(), all.count()));
        rows.add(() -> row(bridge, id, counts));
      }
    }
    return rows.stream().map(Supplier::get).toList();
  }

  private Map<String, @Nullable Object> row(
      Document<StoredBridge> bridge, SpanId id, Map<String, CompletableFuture<Pending>> counts) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("bridge", id.bridge());
    row.put("realm", id.realm());
    row.putAll(bridges.reports().row(answers, bridge, id.subject(), "on another node"));
    row.remove(POSITIONS);
    Pending total = Pending.NONE;
    Map<String, String> waits = new TreeMap<>();
    for (Map.Entry<String, CompletableFuture<Pending>> count : counts.entrySet()) {
      Pending pending = count.getValue().join();
      total = total.plus(pending);
      if (!pending.isEmpty()) {
        waits.put(
            count.getKey(), pending.oldest() == null ? "unknown" : pending.oldest().toString());
      }
    }
    total.addTo(row);
    row.put("waits", waits);
    row.putAll(bridges.ledger(id).losses());
    row.putIfAbsent("problem", null);
    return row;
  }
}
