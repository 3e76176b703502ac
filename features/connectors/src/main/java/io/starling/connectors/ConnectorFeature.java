package io.starling.connectors;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.connectors.call.RunningConnector;
import io.starling.connectors.document.Connector;
import io.starling.connectors.document.ConnectorKind;
import io.starling.connectors.document.Procedure;
import io.starling.connectors.document.SigningKey;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentShapes;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.http.WebhookSignature;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.JobStatus;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.router.port.Services;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Serves the procedures of all connectors. Every node runs every connector for its own callers. */
final class ConnectorFeature implements Feature, DocumentHandler<Connector> {

  private final FeatureContext node;
  private final ClusterReport statusReport;
  private final ConnectorTable table;
  private final ConnectorReports reports;
  private final ConnectorEdits edits;
  private final DocumentStore<Connector> store;
  private final WebhookProcedures webhooks;

  ConnectorFeature(ConnectorSettings settings, FeatureContext node) {
    this.node = node;
    this.table =
        new ConnectorTable(
            node.realms().losses(), node.credentials().loginSecret(), node.messaging());
    this.reports = new ConnectorReports(table, node.features(), node.cluster().nodeName());
    this.statusReport = node.reports().add("connector.status", _ -> localRows());
    this.edits = new ConnectorEdits(settings, node.realms(), node.features());
    this.store = new DocumentStore<>(new ConnectorKind(), node.realms().documents(), this);
    this.webhooks = new WebhookProcedures(node.reports(), table, edits);
    store.open();
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(store);
  }

  @Override
  public void start(Router router) {
    webhooks.start(router);
  }

  @Override
  public Services services() {
    return table;
  }

  @Override
  public void prepare(Edit<Connector> edit) {
    edits.prepare(edit);
  }

  @Override
  public void verify(List<Edit<Connector>> planned) {
    edits.check(planned);
  }

  @Override
  public void changed(List<Change<Connector>> changes) {
    table.apply(changes);
    for (Change<Connector> change : changes) {
      Document<Connector> after = change.after();
      if (change.before() != null && after != null && !after.isPaused()) {
        node.features().calleesChanged(after.realm(), after.content().uris());
      }
    }
  }

  @Override
  public List<AdminProcedure> procedures() {
    List<AdminProcedure> all =
        new ArrayList<>(
            store.procedures(
                AdminProcedure.ofRealm("connector.status", this::clusterStatus)
                    .returns(DocumentShapes.status(store.kind(), ConnectorReports.STATUS_FIELDS))
                    .at("GET /realms/{realm}/services/connector_status"),
                AdminProcedure.ofRealm(
                        "connector.reveal_keys", this::revealKeys, Argument.text("name"))
                    .returns("string[]")
                    .changesNothing()
                    .audited("connector.keys_revealed")
                    .at("POST /realms/{realm}/connectors/{name}/revealed_keys")));
    all.addAll(webhooks.all());
    return all;
  }

  private Object localRows() {
    return reports.local(store.problems());
  }

  private Object clusterStatus(AdminCall call) {
    NodeAnswers answers = statusReport.askFor(call);
    List<Map<String, @Nullable Object>> rows = store.status(Request.of(call));
    for (Map<String, @Nullable Object> row : rows) {
      Subject subject =
          new Subject(call.realm().uri(), "connector", String.valueOf(row.get("name")));
      row.putAll(ConnectorReports.combined(answers, subject));
      row.put("refused", node.realms().losses().byCause(subject));
      if (Status.State.BLOCKED.label().equals(row.get("state"))
          && !"".equals(row.get("last_error"))) {
        row.putIfAbsent("problem", row.get("last_error"));
      }
      JobStatus.complete(row, "in_flight", node.realms().losses().total(subject));
    }
    return rows;
  }

  /** Returns a webhook's generated keys. The values of named secrets are never returned. */
  private Object revealKeys(AdminCall call) {
    edits.requireAdministrator(call);
    Document<Connector> document = store.editor().get(call.text(0), Request.of(call));
    List<String> keys = new ArrayList<>();
    for (Procedure procedure : document.content().procedures()) {
      for (SigningKey key : procedure.signingKeys()) {
        if (key instanceof SigningKey.Generated) {
          keys.add(
              WebhookSignature.formatKey(
                  key.bytes(node.credentials().loginSecret(), document, procedure.uri())));
        }
      }
    }
    return keys;
  }

  @Override
  public List<Status> statuses() {
    return table.all().map(reports::status).toList();
  }

  @Override
  public List<Measure> measures() {
    return reports.measures();
  }

  @Override
  public List<Condition> conditions() {
    return List.of(new Condition("connector_blocked", Condition.Severity.WARNING, this::blocked));
  }

  private Map<String, String> blocked() {
    Map<String, String> alarms = new TreeMap<>(reports.unreachable());
    store
        .problems()
        .forEach(
            (id, problem) -> {
              Subject subject = new Subject(id.realm(), "connector", id.id());
              alarms.put(ConnectorReports.alarmKey(subject), subject + ": " + problem);
            });
    return alarms;
  }

  @Override
  public void close() {
    table.all().forEach(RunningConnector::close);
  }
}
