package io.starling.example;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.starling.example.HeartbeatKind.Heartbeat;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.assignment.Assignments;
import io.starling.kit.assignment.LiveNodes;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.security.token.SecretStore;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the heartbeats that this node owns.
 *
 * <p>Threads: safe for all. The timers run on the node's event loops.
 */
final class Heartbeats implements Feature, DocumentHandler<Heartbeat> {

  static final Metrics METRICS = new Metrics("starling.heartbeat");
  private static final Metric BEATS = METRICS.counter("beats", "Heartbeats that were published.");
  private static final Uri TOPIC = Uri.of("starling.heartbeat");

  private final HeartbeatSettings settings;
  private final FeatureContext node;
  private final DocumentStore<Heartbeat> store;
  private final Assignments<DocumentId, Void> owners;
  private final Map<DocumentId, Future<?>> timers = new HashMap<>();
  private final LongAdder beats = new LongAdder();
  private @Nullable Router router;

  Heartbeats(HeartbeatSettings settings, FeatureContext node) {
    this.settings = settings;
    this.node = node;
    this.store = new DocumentStore<>(new HeartbeatKind(), node.documents(), this);
    this.owners = new Assignments<>(node.name(), (_, nodes) -> Collections.min(nodes));
    store.open();
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(store);
  }

  @Override
  public void commit(List<Edit<Heartbeat>> edits, SecretStore.Writing writing) {
    long added = edits.stream().filter(edit -> edit.before() == null).count();
    if (added > 0
        && store.in(edits.getFirst().document().realm()).size() + added > settings.perRealm()) {
      throw new IllegalArgumentException(
          "heartbeats.per-realm allows " + settings.perRealm() + " heartbeats");
    }
  }

  @Override
  public synchronized void changed(List<Change<Heartbeat>> changes) {
    for (Change<Heartbeat> change : changes) {
      DocumentId id = id(Objects.requireNonNullElse(change.after(), change.before()));
      owners.remove(id);
      reconcile(); // Stops the timer of the previous version.
      if (change.after() != null) {
        owners.add(id);
      }
    }
    reconcile();
  }

  @Override
  public void start(Router started) {
    synchronized (this) {
      router = started;
    }
    node.followNodes(this::nodesChanged);
  }

  private synchronized void nodesChanged(LiveNodes live) {
    owners.setNodes(live);
    reconcile();
  }

  /** Starts and stops the timers whose owner has changed. */
  private synchronized void reconcile() {
    Router publisher = router;
    if (publisher == null) {
      return;
    }
    for (DocumentId id : owners.reconcile(System.nanoTime())) {
      Future<?> timer = timers.remove(id);
      if (timer != null) {
        timer.cancel(false);
      }
      Document<Heartbeat> document = store.find(id.realm(), id.id());
      if (owners.lease(id) != null && document != null && !document.isPaused()) {
        long interval = document.content().interval().toNanos();
        timers.put(
            id,
            node.loop()
                .scheduleWithFixedDelay(
                    () -> beat(publisher, id), interval, interval, NANOSECONDS));
      }
    }
    owners.deadline().ifPresent(this::reconcileAt);
  }

  private void reconcileAt(long nanos) {
    Future<?> _ = node.loop().schedule(this::reconcile, nanos - System.nanoTime(), NANOSECONDS);
  }

  private void beat(Router publisher, DocumentId id) {
    beats.increment();
    publisher.publish(id.realm(), TOPIC, new ValuePayload(List.of(id.id(), node.name()), Map.of()));
  }

  /** Every node computes the same owner, so this needs no {@link FeatureContext#ask}. */
  @Override
  public synchronized Map<String, @Nullable Object> status(Document<Heartbeat> document) {
    return Map.of("node", owners.owner(id(document)));
  }

  @Override
  public synchronized List<Status> statuses() {
    return store.all().stream()
        .filter(document -> owners.lease(id(document)) != null)
        .map(
            document ->
                new Status(
                    new Subject(document.realm(), "heartbeat", document.id()),
                    document.isPaused() ? Status.State.PAUSED : Status.State.FLOWING,
                    ""))
        .toList();
  }

  @Override
  public List<Measure> measures() {
    return List.of(BEATS.of(beats.sum()));
  }

  @Override
  public synchronized void close() {
    owners.stop();
    reconcile();
  }

  private static DocumentId id(Document<?> document) {
    return new DocumentId(document.realm(), document.id());
  }
}
