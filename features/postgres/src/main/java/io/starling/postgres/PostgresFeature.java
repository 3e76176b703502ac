package io.starling.postgres;

import io.starling.administration.AdminProcedure;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Connects the outboxes to the node: their procedures, metrics, status and alarms. */
final class PostgresFeature implements Feature {

  static final Metrics METRICS = new Metrics("starling.postgres");
  private static final String[] LABELS = {"outbox", "realm"};
  private static final Metric PUBLISHED =
      METRICS.counter("published", "Rows that were acknowledged and deleted.", LABELS);
  private static final Metric SUPERSEDED =
      METRICS.counter("superseded", "Rows whose topic already had a higher revision.", LABELS);
  private static final Metric SET_ASIDE =
      METRICS.counter("set.aside", "Rows that were marked as failed.", LABELS);
  private static final Metric PENDING =
      METRICS.gauge("pending", "Rows that wait to be published, up to 100,000.", LABELS);
  private static final Metric OLDEST =
      METRICS.gauge("oldest.pending.seconds", "Age of the first pending row, or 0.", LABELS);
  private static final Metric FAILED =
      METRICS.gauge("failed", "Failed rows in the table, up to 100,000.", LABELS);

  private final Outboxes outboxes;
  private final OutboxProcedures procedures;

  PostgresFeature(FeatureContext node, Databases databases) {
    this.outboxes = new Outboxes(node.cluster(), node.realms(), node.messaging(), databases);
    this.procedures =
        new OutboxProcedures(node.reports(), node.realms().losses(), databases, outboxes);
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(outboxes.documents);
  }

  @Override
  public List<AdminProcedure> procedures() {
    return procedures.all();
  }

  @Override
  public List<Status> statuses() {
    return outboxes.runner.statuses();
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    for (Document<OutboxKeys> outbox : outboxes.runner.owned()) {
      String[] labels = {outbox.id(), outbox.realm().text()};
      Relay.Totals totals = outboxes.totals(outbox);
      all.add(PUBLISHED.of(totals.published.sum(), labels));
      all.add(SUPERSEDED.of(totals.superseded.sum(), labels));
      all.add(SET_ASIDE.of(totals.setAside.sum(), labels));
      outboxes
          .counts(outbox)
          .ifPresent(
              counts -> {
                all.add(PENDING.of(counts.pending(), labels));
                all.add(OLDEST.of(counts.oldestPendingSeconds(), labels));
                all.add(FAILED.of(counts.failed(), labels));
              });
    }
    return all;
  }

  @Override
  public List<Condition> conditions() {
    return List.of(
        new Condition("postgres_blocked", Condition.Severity.WARNING, this::blocked),
        new Condition("postgres_rows_failed", Condition.Severity.WARNING, this::withFailedRows));
  }

  private Map<String, String> blocked() {
    return Status.alarms(
        statuses(),
        Subject::name,
        it -> "the outbox " + it.subject().name() + " is blocked: " + it.detail());
  }

  private Map<String, String> withFailedRows() {
    Map<String, String> all = new TreeMap<>();
    for (Document<OutboxKeys> outbox : outboxes.runner.owned()) {
      if (outboxes.counts(outbox).filter(it -> it.failed() > 0).isPresent()) {
        all.put(
            outbox.id(),
            String.format(
                Locale.ROOT,
                "the outbox %1$s has set rows aside; 'starling postgres failed %1$s' shows why",
                outbox.id()));
      }
    }
    return all;
  }

  @Override
  public void start(Router router) {
    outboxes.runner.start();
  }

  @Override
  public void stop() {
    outboxes.runner.stop();
  }

  @Override
  public void close() {
    stop();
  }
}
