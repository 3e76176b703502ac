package io.starling.example;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminProcedure;
import io.starling.example.HeartbeatKind.Heartbeat;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.Periodic;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.job.Job;
import io.starling.kit.job.JobReports;
import io.starling.kit.job.JobRunner;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.JobStatus;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.security.token.SecretStore;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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

  private record Timer(Subject subject, Future<?> schedule) implements Job {

    @Override
    public void stop() {
      schedule.cancel(false);
    }

    @Override
    public void awaitEnd() {}

    @Override
    public List<Status> statuses() {
      return List.of(status());
    }

    /** A job that talks to another system also adds a {@code Contact}. */
    Status status() {
      return new Evidence()
          .items(1)
          .obstacle(schedule.isDone() ? "the timer has stopped" : null)
          .statusOf(subject);
    }
  }

  private final HeartbeatSettings settings;
  private final FeatureContext node;
  private final DocumentStore<Heartbeat> store;
  private final JobRunner<Heartbeat, Timer> timers;
  private final JobReports<Heartbeat> reports;
  private final ClusterReport beatCounts;
  private final LongAdder beats = new LongAdder();
  private final CompletableFuture<Router> router = new CompletableFuture<>();

  Heartbeats(HeartbeatSettings settings, FeatureContext node) {
    this.settings = settings;
    this.node = node;
    this.store = new DocumentStore<>(new HeartbeatKind(), node.realms().documents(), this);
    this.timers = new JobRunner<>(node.cluster(), node.realms(), "heartbeat", this::startTimer);
    this.reports =
        new JobReports<>(
            node.reports(),
            "heartbeat.status",
            timers,
            Subject::toString,
            (document, _) -> columns(timers.job(document)));
    this.beatCounts = node.reports().add("heartbeat.beats", _ -> beats.sum());
    store.open();
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(store);
  }

  @Override
  public List<AdminProcedure> procedures() {
    return store.procedures(
        AdminProcedure.ofMaster("heartbeat.beats", this::countBeats)
            .returns("{beats: integer}")
            .at("GET /services/heartbeat_beats"));
  }

  private Object countBeats(AdminCall call) {
    Collection<Object> counts = beatCounts.askFor(call).byNode().values();
    return Map.of("beats", counts.stream().mapToLong(count -> (Long) count).sum());
  }

  @Override
  public void verify(List<Edit<Heartbeat>> edits) {
    if (edits.stream().anyMatch(edit -> edit.before() == null)
        && Edit.resultIn(edits.getFirst().document().realm(), edits).size() > settings.perRealm()) {
      throw new IllegalArgumentException(
          "heartbeats.per-realm allows " + settings.perRealm() + " heartbeats");
    }
  }

  @Override
  public void commit(List<Edit<Heartbeat>> edits, SecretStore.Writing writing) {
    edits.stream()
        .filter(edit -> edit.action() == Edit.Action.DELETE)
        .forEach(edit -> timers.forget(edit.document(), writing));
  }

  @Override
  public void changed(List<Change<Heartbeat>> changes) {
    timers.changed(changes);
  }

  @Override
  public void start(Router started) {
    router.complete(started);
    timers.start();
  }

  private static @Nullable Map<String, @Nullable Object> columns(@Nullable Timer timer) {
    return timer == null ? null : Map.of("state", timer.status().state().label());
  }

  /** Called on the node that owns the heartbeat. */
  private Timer startTimer(Document<Heartbeat> document, Map<String, String> checkpoint) {
    Duration interval = document.content().interval();
    return new Timer(
        subject(document),
        Periodic.on(
            node.messaging().loop(), "heartbeat", interval, interval, () -> beat(document)));
  }

  private void beat(Document<Heartbeat> document) {
    beats.increment();
    router
        .join()
        .client()
        .publish(
            document.realm(),
            TOPIC,
            new ValuePayload(List.of(document.id(), node.cluster().nodeName()), Map.of()));
  }

  @Override
  public Map<String, @Nullable Object> status(Document<Heartbeat> document) {
    Map<String, @Nullable Object> row =
        reports.row(reports.ask(), document, subject(document), "unknown");
    return new JobStatus("unknown", 0L, 0L, null).addTo(row);
  }

  @Override
  public String statusFields() {
    return "{node: string}";
  }

  @Override
  public List<Status> statuses() {
    return timers.statuses();
  }

  private static Subject subject(Document<Heartbeat> document) {
    return new Subject(document.realm(), "heartbeat", document.id());
  }

  @Override
  public List<Measure> measures() {
    return List.of(BEATS.of(beats.sum()));
  }

  @Override
  public void close() {
    timers.stop();
  }
}
