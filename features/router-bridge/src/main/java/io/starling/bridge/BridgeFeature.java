package io.starling.bridge;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Explainer;
import io.starling.administration.HistoryReader;
import io.starling.bridge.document.DurableEntry;
import io.starling.bridge.document.SpanDocument;
import io.starling.bridge.document.StoredBridge;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.SavedPosition;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.history.Backlog;
import io.starling.kit.history.Erasures;
import io.starling.kit.http.ClientTls;
import io.starling.kit.report.Status;
import io.starling.router.Router;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Bridges to other clusters. */
public final class BridgeFeature implements Feature {

  private final BridgeSettings settings;
  private final FeatureContext node;
  private final Bridges bridges;

  /** Reads the stored bridges. */
  public BridgeFeature(BridgeSettings settings, FeatureContext node) {
    this.settings = settings;
    this.node = node;
    this.bridges =
        new Bridges(
            settings,
            node.cluster(),
            node.reports(),
            node.realms(),
            node.messaging(),
            node.features());
    Erasures.of(node.features()).warnOf(this::deadLettersIn);
  }

  /** These dead letters do not name their events, so an erasure cannot find them. */
  private List<String> deadLettersIn(Uri realm) {
    return bridges.documents().all().stream()
        .flatMap(
            bridge ->
                bridge.content().bridge().realms().stream()
                    .filter(shared -> shared.realm().equals(realm))
                    .flatMap(shared -> shared.topics().stream())
                    .flatMap(entry -> entry.deadLetter().stream())
                    .map(topic -> Erasures.deadLetters("bridge " + bridge.id(), topic)))
        .distinct()
        .toList();
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(bridges.documents());
  }

  @Override
  public List<AdminProcedure> procedures() {
    List<AdminProcedure> all =
        bridges
            .documents()
            .procedures(
                ofMaster("bridge.status", this::status)
                    .returns(BridgeStatus.SHAPE + "[]")
                    .at("GET /services/bridge_status")
                    .alsoInBondy("router.bridge.status"),
                ofMaster("bridge.skip", this::skip, text("name"))
                    .returns("{skipped: string[]}")
                    .tells("bridge.skipped")
                    .at("POST /bridges/{name}/skip"));
    all.stream()
        .filter(it -> it.name().equals("bridge.load"))
        .forEach(load -> load.ignoresFromBondy("autostart"));
    return all;
  }

  private Object status(AdminCall call) {
    BridgeStatus status = new BridgeStatus(bridges);
    status.warnings().forEach(call::warn);
    return status.rows();
  }

  private Object skip(AdminCall call) {
    String name = call.text(0);
    Document<StoredBridge> bridge = bridges.documents().find(node.realms().masterRealm(), name);
    if (bridge == null) {
      throw bridges.documents().editor().missing(name);
    }
    List<Span> spans = bridges.spans(bridge);
    if (spans.isEmpty()) {
      throw AdminException.invalid(
          bridge.isPaused()
              ? "bridge " + name + " is paused; resume it first"
              : "bridge " + name + " runs on node " + bridges.owner(bridge) + "; ask that node");
    }
    List<String> skipped = spans.stream().flatMap(span -> span.skip().stream()).toList();
    if (skipped.isEmpty()) {
      throw AdminException.invalid("no refused event is blocking bridge " + name);
    }
    return Map.of("skipped", skipped);
  }

  @Override
  public void start(Router router) {
    bridges.start(router, settings);
  }

  @Override
  public Explainer explainer() {
    return new BridgeExplainer(bridges);
  }

  @Override
  public List<Measure> measures() {
    return BridgeMetrics.of(bridges, node.cluster().nodeName());
  }

  @Override
  public List<Status> statuses() {
    return bridges.runner().statuses();
  }

  @Override
  public List<HistoryReader> historyReaders(Uri realm) {
    List<HistoryReader> all = new ArrayList<>();
    for (Document<StoredBridge> bridge : bridges.documents().all()) {
      bridge.content().bridge().realms().stream()
          .filter(shared -> shared.realm().equals(realm) && bridges.serves(bridge, realm))
          .forEach(shared -> addReaders(bridge, shared, all));
    }
    return all;
  }

  private void addReaders(
      Document<StoredBridge> bridge, SpanDocument shared, List<HistoryReader> all) {
    Ledger ledger = bridges.ledger(bridge.content().id(shared));
    Map<String, String> positions = bridges.positions(bridge, shared);
    for (var outgoing : DurableEntry.outgoingOf(shared).entrySet()) {
      DurableEntry entry = outgoing.getKey();
      String position = positions.get(entry.key());
      if (position != null) {
        all.add(
            Backlog.of(bridges::router, shared.realm(), entry.match(), entry.source(), position)
                .asReader(
                    "bridge " + bridge.id(),
                    outgoing.getValue(),
                    events -> ledger.deleted(entry.uri(), events)));
      }
    }
  }

  @Override
  public List<SavedPosition> savedPositions() {
    return bridges.savedPositions();
  }

  @Override
  public List<Condition> conditions() {
    return new BridgeAlarms(bridges).conditions();
  }

  @Override
  public Map<String, ClientTls> tlsFiles() {
    return bridges.runner().owned().stream()
        .filter(it -> !it.isPaused())
        .collect(Collectors.toMap(it -> "bridge " + it.id(), it -> it.content().bridge().tls()));
  }

  @Override
  public void stop() {
    bridges.stop();
  }

  @Override
  public void close() {
    bridges.stop();
  }
}
