package io.starling.graphql;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.graphql.engine.QueryLimits;
import io.starling.graphql.execution.Counts;
import io.starling.graphql.execution.Gateway;
import io.starling.graphql.execution.OperationCache;
import io.starling.graphql.execution.SharedPayloads;
import io.starling.graphql.socket.SocketProtocol;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentEditor;
import io.starling.kit.document.DocumentShapes;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.JobStatus;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.kit.session.Door;
import io.starling.router.Router;
import io.starling.router.port.CallOutcome;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects the schemas to the node's listeners, procedures and metrics. */
final class GraphqlFeature implements Feature {

  static final Metrics METRICS = new Metrics("starling.graphql");

  private static final String[] LABELS = {"realm", "schema"};
  private static final Map<Counts.Of, Metric> BY_COUNT =
      Map.of(
          Counts.Of.OPERATIONS,
          METRICS.counter("operations", "Queries, mutations and subscriptions received.", LABELS),
          Counts.Of.ERRORS,
          METRICS.counter("errors", "Operations and events that had errors.", LABELS),
          Counts.Of.CALLS,
          METRICS.counter("calls", "Calls and publications made for GraphQL fields.", LABELS),
          Counts.Of.EVENTS,
          METRICS.counter("events", "Events sent to GraphQL subscribers.", LABELS),
          Counts.Of.CONNECTIONS,
          METRICS.gauge("connections", "Open GraphQL WebSockets.", LABELS),
          Counts.Of.SUBSCRIPTIONS,
          METRICS.gauge("subscriptions", "Open GraphQL subscriptions.", LABELS));
  private static final Metric LIMITS_REACHED =
      METRICS.counter(
          "limits.reached",
          "Operations and events refused at a limit.",
          "realm",
          "schema",
          "limit");

  private static final String LAST_ERROR = "last_error";

  private static final String STATUS_FIELDS =
      """
      {
        path: string | null, operations: integer, errors: integer, calls: integer,
        events: integer, connections: integer, subscriptions: integer, dropped: integer,
        last_error: string
      }
      """;

  private final GraphqlSettings settings;
  private final FeatureContext node;
  private final ClusterReport statusReport;
  private final Door door;
  private final Endpoints endpoints;
  private final CompletableFuture<Router> router = new CompletableFuture<>();

  GraphqlFeature(GraphqlSettings settings, FeatureContext node) {
    this.settings = settings;
    this.node = node;
    this.door = node.endpoints().newDoor();
    this.endpoints =
        new Endpoints(
            settings,
            new Gateway(
                node.realms(),
                node.messaging(),
                door,
                new QueryLimits(settings.depth(), settings.fields(), settings.calls()),
                settings.requestSize().toIntBytes(),
                settings.subscriptions(),
                settings.callTimeout(),
                new OperationCache(),
                new SharedPayloads()));
    this.statusReport = node.reports().add("graphql.status", _ -> report());
  }

  @Override
  public void start(Router started) {
    router.complete(started);
  }

  @Override
  public void addTo(HttpRoutes routes) {
    HttpRoutes.Handler handler = exchange -> HttpOperation.handle(exchange, endpoints, door);
    routes.addDynamic(path -> endpoints.at(path) == null ? null : handler);
    routes.addUpgrades(this::protocolAt);
  }

  private @Nullable SocketProtocol protocolAt(String path) {
    Endpoints.Served served = endpoints.at(path);
    return served == null || served.isPaused() ? null : new SocketProtocol(served.endpoint());
  }

  @Override
  public void credentialsChanged(String authid) {
    door.sessions().forget(authid);
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(endpoints.store());
  }

  @Override
  public List<AdminProcedure> procedures() {
    return endpoints
        .store()
        .procedures(
            AdminProcedure.ofRealm("graphql.status", this::status)
                .returns(DocumentShapes.status(endpoints.store().kind(), STATUS_FIELDS))
                .at("GET /realms/{realm}/services/graphql_status"),
            AdminProcedure.ofRealm("graphql.init", this::draft)
                .returns("{schema: string, warnings: string[]}")
                .at("GET /realms/{realm}/services/graphql_init"));
  }

  private Object draft(AdminCall call) {
    Uri realm = call.realm().uri();
    return SchemaDraft.of(
        list(realm, "starling.procedure.list", Map.of("prefix", "")),
        list(realm, "starling.topic.list", Map.of()));
  }

  private List<?> list(Uri realm, String procedure, Map<String, ?> kwargs) {
    CompletableFuture<CallOutcome> done = new CompletableFuture<>();
    Payload payload = Payload.of(List.of(), kwargs);
    router
        .join()
        .client()
        .call(realm, Uri.of(procedure), payload, settings.callTimeout(), done::complete);
    return switch (done.join()) {
      case CallOutcome.Result result -> (List<?>) Objects.requireNonNull(result.args().getFirst());
      case CallOutcome.Failure failed -> throw AdminException.invalid(failed.text());
    };
  }

  /** Adds the counts of all nodes to the standard rows. */
  private Object status(AdminCall call) {
    NodeAnswers answers = statusReport.askFor(call);
    var rows = endpoints.store().status(DocumentEditor.Request.of(call));
    for (Map<String, @Nullable Object> row : rows) {
      Subject subject =
          new Subject(call.realm().uri(), SchemaKind.NAME, String.valueOf(row.get("name")));
      List<Map<?, ?>> reports = new ArrayList<>();
      for (Object answer : new TreeMap<>(answers.byNode()).values()) {
        if (answer instanceof Map<?, ?> all
            && all.get(subject.toString()) instanceof Map<?, ?> report) {
          reports.add(report);
        }
      }
      for (Counts.Of count : Counts.Of.values()) {
        row.put(
            count.label(),
            reports.stream()
                .mapToLong(it -> it.get(count.label()) instanceof Number n ? n.longValue() : 0)
                .sum());
      }

      long lost = node.realms().losses().total(subject);
      row.put("dropped", lost);
      row.put(
          LAST_ERROR,
          reports.stream()
              .map(report -> Objects.toString(report.get(LAST_ERROR), ""))
              .filter(error -> !error.isEmpty())
              .findFirst()
              .orElse(""));
      new JobStatus(JobStatus.combinedState(reports).orElse("unknown"), 0L, lost, null).addTo(row);
    }
    return rows;
  }

  private Object report() {
    Map<String, Object> report = new HashMap<>();
    for (Endpoints.Served served : endpoints.all()) {
      Counts counts = served.endpoint().counts();
      Map<String, Object> row = new HashMap<>(Map.of(LAST_ERROR, counts.lastError()));
      Stream.of(Counts.Of.values()).forEach(count -> row.put(count.label(), counts.get(count)));
      row.put("state", statusOf(served).state().label());
      report.put(served.subject().toString(), row);
    }

    return report;
  }

  @Override
  public List<Status> statuses() {
    return endpoints.all().stream().map(GraphqlFeature::statusOf).toList();
  }

  private static Status statusOf(Endpoints.Served served) {
    return new Evidence()
        .paused(served.isPaused())
        .items(served.endpoint().counts().get(Counts.Of.SUBSCRIPTIONS))
        .statusOf(served.subject());
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    for (Endpoints.Served served : endpoints.all()) {
      String realm = served.subject().realm().text();
      String name = served.subject().name();
      Counts counts = served.endpoint().counts();
      BY_COUNT.forEach((count, metric) -> all.add(metric.of(counts.get(count), realm, name)));
      counts
          .limitsReached()
          .forEach((limit, times) -> all.add(LIMITS_REACHED.of(times, realm, name, limit)));
    }
    return all;
  }
}
