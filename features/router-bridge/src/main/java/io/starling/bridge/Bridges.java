package io.starling.bridge;

import io.starling.bridge.crossing.RunIds;
import io.starling.bridge.document.BridgeDocument;
import io.starling.bridge.document.BridgeKind;
import io.starling.bridge.document.DurableEntry;
import io.starling.bridge.document.SpanDocument;
import io.starling.bridge.document.SpanId;
import io.starling.bridge.document.StoredBridge;
import io.starling.kit.ClusterNodes;
import io.starling.kit.ClusterReports;
import io.starling.kit.Messaging;
import io.starling.kit.OtherFeatures;
import io.starling.kit.RealmStore;
import io.starling.kit.SavedPosition;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.document.RealmBindings;
import io.starling.kit.history.Backlog;
import io.starling.kit.history.Clearings;
import io.starling.kit.history.Durability;
import io.starling.kit.history.DurabilityDefaults;
import io.starling.kit.job.Job;
import io.starling.kit.job.JobReports;
import io.starling.kit.job.JobRunner;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The bridges of a cluster. All nodes know all bridges, and one node runs the spans of each.
 *
 * <p>Threads: safe for all.
 */
final class Bridges implements DocumentHandler<StoredBridge> {

  /** A span's thread, counters and two clients. This and the next sizes are measured. */
  private static final int SPAN_BYTES = 32 << 10;

  /** A TLS context with the system's authorities. */
  private static final int TLS_BYTES = 128 << 10;

  /** A span's state for one URL, topic or procedure. */
  private static final int ENTRY_BYTES = 1 << 10;

  /** A bridge that runs on this node. */
  private record Running(List<Span> spans) implements Job {
    @Override
    public void stop() {
      spans.forEach(Span::stop);
    }

    @Override
    public void awaitEnd() {
      spans.forEach(Span::awaitEnd);
    }

    @Override
    public void tick() {
      spans.forEach(Span::tick);
    }

    @Override
    public List<SecretStore.Entry> unsaved() {
      return spans.stream().flatMap(span -> span.unsaved().stream()).toList();
    }

    @Override
    public List<Status> statuses() {
      return spans.stream().map(Span::status).toList();
    }

    @Override
    public boolean isSuperseded() {
      return spans.stream().anyMatch(Span::isSuperseded);
    }
  }

  private final BridgeKind kind = new BridgeKind();
  private final JobReports<StoredBridge> reports;
  private final RealmStore realms;
  private final OtherFeatures features;
  private final Span.Services services;
  private final JobRunner<StoredBridge, Running> runner;
  private final DocumentStore<StoredBridge> documents;
  private final DurabilityDefaults<StoredBridge> defaults;
  private final CompletableFuture<Router> router = new CompletableFuture<>();
  private final Map<SpanId, Ledger> ledgers = new ConcurrentHashMap<>();
  private final Map<String, String> problems = new ConcurrentHashMap<>();

  /** Reads the stored bridges, and runs none yet. */
  Bridges(
      BridgeSettings settings,
      ClusterNodes cluster,
      ClusterReports reports,
      RealmStore realms,
      Messaging messaging,
      OtherFeatures features) {
    this.realms = realms;
    this.features = features;
    this.services =
        new Span.Services(
            realms.directory(),
            messaging,
            router::join,
            new Dialer(settings, messaging.outbound()),
            new RunIds(cluster, realms),
            new Places(realms),
            new Clearings(realms),
            new RunAsUsers(realms.secrets()),
            new RealmBindings<>(kind.name(), realms.documents(), StoredBridge::realms));
    this.runner = new JobRunner<>(cluster, realms, kind.name(), (each, _) -> run(each));
    runner.setSubjects(Bridges::subjects);
    this.reports =
        new JobReports<>(
            reports,
            "bridge.status",
            runner,
            subject -> SpanId.of(subject).toString(),
            (bridge, subject) ->
                BridgeStatus.columns(spans(bridge), SpanId.of(subject), cluster.nodeName()));
    this.documents = new DocumentStore<>(kind, realms.documents(), this);
    this.defaults =
        new DurabilityDefaults<>(
            cluster,
            realms,
            documents,
            runner,
            new BridgeDefaults(realms.directory(), router::join));
    documents.open();
    services.users().follow(documents);
  }

  /** Loads the files of the configuration, and runs the bridges that this node owns. */
  void start(Router started, BridgeSettings settings) {
    router.complete(started);
    services.bindings().adopt(documents.all());
    settings.documentFiles().loadInto(documents);
    defaults.start();
    runner.start();
  }

  /** Returns when the positions are saved, from which other nodes continue. */
  void stop() {
    defaults.stop();
    runner.stop();
    services.dialer().close();
  }

  private Running run(Document<StoredBridge> document) {
    services.runs().register();
    services.bindings().adopt(List.of(document));
    StoredBridge stored = document.content();
    List<Span> spans =
        stored.bridge().realms().stream()
            .map(shared -> new Span(stored, shared, ledger(stored.id(shared)), services))
            .toList();
    spans.forEach(Span::start); // Only now, so that a failed start leaves nothing running.
    return new Running(spans);
  }

  private static List<Subject> subjects(Document<StoredBridge> document) {
    StoredBridge stored = document.content();
    return stored.bridge().realms().stream().map(shared -> stored.id(shared).subject()).toList();
  }

  @Override
  public void changed(List<Change<StoredBridge>> changes) {
    for (Change<StoredBridge> change : changes) {
      if (change.after() != null) {
        String found = String.join("; ", kind.problems(change.after()));
        problems.compute(change.after().id(), (_, _) -> found.isEmpty() ? null : found);
        change.after().content().bridge().realms().stream()
            .map(SpanDocument::realm)
            .forEach(features::historyReadersChanged);
      } else if (change.before() != null) {
        String name = change.before().id();
        problems.remove(name);
        ledgers.keySet().removeIf(span -> span.bridge().equals(name));
      }
    }
    runner.changed(changes);
    defaults.reviewSoon();
  }

  /** Every node is charged for a running bridge, because any node can become its owner. */
  @Override
  public long memoryOf(Document<StoredBridge> document, long limit) {
    BridgeDocument bridge = document.content().bridge();
    boolean hasTls = bridge.urls().stream().anyMatch(url -> url.matches("(?is)(wss|rss):.*"));
    long bytes = DocumentHandler.super.memoryOf(document, limit);
    for (SpanDocument span : bridge.realms()) {
      long entries = (long) bridge.urls().size() + span.topics().size() + span.procedures().size();
      bytes += SPAN_BYTES + (hasTls ? TLS_BYTES : 0) + entries * ENTRY_BYTES;
    }
    return bytes;
  }

  @Override
  public void prepare(Edit<StoredBridge> edit) {
    new BridgeEdit(this, realms.directory(), edit).prepare();
  }

  @Override
  public void commit(List<Edit<StoredBridge>> edits, SecretStore.Writing writing) {
    services.bindings().commit(edits, writing);
    for (Edit<StoredBridge> edit : edits) {
      services.users().commit(edit, writing);
      for (SpanId ended : new BridgeEdit(this, realms.directory(), edit).endedSpans()) {
        services.places().forget(ended, writing);
      }
      if (edit.action() == Edit.Action.DELETE) {
        StoredBridge stored = edit.document().content();
        stored.bridge().realms().forEach(shared -> ledger(stored.id(shared)).forgetLosses());
        runner.forget(edit.document(), writing);
      }
    }
  }

  DocumentStore<StoredBridge> documents() {
    return documents;
  }

  /** Returns false if the realm was deleted after the bridge was last loaded or resumed. */
  boolean serves(Document<StoredBridge> bridge, Uri realm) {
    return services.bindings().serves(bridge.id(), realm);
  }

  JobRunner<StoredBridge, ?> runner() {
    return runner;
  }

  DurabilityDefaults<StoredBridge> defaults() {
    return defaults;
  }

  JobReports<StoredBridge> reports() {
    return reports;
  }

  Router router() {
    return router.join();
  }

  String owner(Document<StoredBridge> bridge) {
    return runner.owner(bridge);
  }

  /** Returns the spans that run on this node. */
  List<Span> spans() {
    return runner.jobs().stream().flatMap(job -> job.spans().stream()).toList();
  }

  /** Returns the spans of a bridge; empty unless it runs on this node. */
  List<Span> spans(Document<StoredBridge> bridge) {
    Running job = runner.job(bridge);
    return job == null ? List.of() : job.spans();
  }

  /** Returns the counters of a span, which this node keeps until the bridge is deleted. */
  Ledger ledger(SpanId id) {
    return ledgers.computeIfAbsent(id, _ -> new Ledger(id, realms));
  }

  /** Returns the latest positions that this node knows for one realm of a bridge. */
  Map<String, String> positions(Document<StoredBridge> bridge, SpanDocument shared) {
    Map<String, String> positions = services.places().of(bridge.content(), shared);
    spans(bridge).stream()
        .filter(span -> span.shared().realm().equals(shared.realm()))
        .filter(span -> shared.continues(span.shared().remoteRealm()))
        .forEach(span -> positions.putAll(span.places()));
    return positions;
  }

  /** Returns the positions from which the outgoing entries would restart. */
  List<SavedPosition> savedPositions() {
    List<SavedPosition> all = new ArrayList<>();
    for (Document<StoredBridge> bridge : documents.all()) {
      for (SpanDocument shared : bridge.content().bridge().realms()) {
        if (serves(bridge, shared.realm())) {
          Map<DurableEntry, Durability> outgoing = DurableEntry.outgoingOf(shared);
          backlogs(shared, services.places().of(bridge.content(), shared))
              .forEach(
                  (entry, backlog) ->
                      all.add(
                          backlog.positionIn(
                              shared.realm(), Objects.requireNonNull(outgoing.get(entry)))));
        }
      }
    }
    return all;
  }

  /** Returns the backlogs of the outgoing entries that a local history stores. */
  Map<DurableEntry, Backlog> backlogs(SpanDocument shared, Map<String, String> positions) {
    Map<DurableEntry, Backlog> all = new LinkedHashMap<>();
    for (DurableEntry entry : DurableEntry.outgoingOf(shared).keySet()) {
      String position = positions.get(entry.key());
      if (position != null) {
        Backlog.ifStored(
                router::join,
                realms.directory().realm(shared.realm()),
                entry.match(),
                entry.source(),
                position)
            .ifPresent(backlog -> all.put(entry, backlog));
      }
    }
    return all;
  }

  /** Returns the problems of stored documents, by the name of their bridge. */
  Map<String, String> problems() {
    return new TreeMap<>(problems);
  }
}
