package io.starling.postgres;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.kit.ClusterReports;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentEditor;
import io.starling.kit.document.DocumentShapes;
import io.starling.kit.job.JobReports;
import io.starling.kit.report.JobStatus;
import io.starling.kit.report.Losses;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The procedures that show an outbox's state and repair its rows. They work on every node. */
final class OutboxProcedures {

  private static final int FAILED_PER_PAGE = 100;

  private static final String STATUS_FIELDS =
      """
      {
        node: string, published: integer, superseded: integer, failed: integer,
        oldest_pending_seconds: integer
      }
      """;

  @FunctionalInterface
  private interface Transaction {
    Object run(Table table) throws IOException;
  }

  private final JobReports<OutboxKeys> reports;
  private final Losses losses;
  private final Databases databases;
  private final Outboxes outboxes;

  /** Each realm gets one connection at a time, so that it cannot exhaust the database's. */
  private final Set<Uri> connected = ConcurrentHashMap.newKeySet();

  OutboxProcedures(ClusterReports reports, Losses losses, Databases databases, Outboxes outboxes) {
    this.losses = losses;
    this.databases = databases;
    this.outboxes = outboxes;
    this.reports =
        new JobReports<>(
            reports,
            "postgres.status",
            outboxes.runner,
            subject -> subject.realm() + " " + subject.name(),
            (outbox, _) -> outboxes.runner.owns(outbox) ? columns(outbox) : null);
  }

  List<AdminProcedure> all() {
    return outboxes.documents.procedures(
        AdminProcedure.ofRealm("postgres.status", this::status)
            .returns(DocumentShapes.status(outboxes.documents.kind(), STATUS_FIELDS))
            .at("GET /services/postgres_status"),
        AdminProcedure.ofRealm("postgres.failed", this::failed, Argument.text("name"))
            .returns("FailedRow {id: integer, action: string, topic: string, error: string}[]")
            .keywords(Argument.number("limit"), Argument.number("after"))
            .at("GET /postgres_outboxes/{name}/failed"),
        AdminProcedure.ofRealm("postgres.retry", this::retry, Argument.text("name"))
            .returns("{retried: integer}")
            .keywords(Argument.number("id"))
            .tells("postgres.retried")
            .at("POST /postgres_outboxes/{name}/retries"));
  }

  private Map<String, @Nullable Object> columns(Document<OutboxKeys> outbox) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    Optional<Status> status = outboxes.state(outbox);
    row.put("state", status.map(it -> it.state().label()).orElse("starting"));
    row.put("published", outboxes.totals(outbox).published.sum());
    row.put("superseded", outboxes.totals(outbox).superseded.sum());
    outboxes
        .counts(outbox)
        .ifPresent(
            counts -> {
              row.put("pending", counts.pending());
              row.put("failed", counts.failed());
              row.put("oldest_pending_seconds", counts.oldestPendingSeconds());
            });
    status.map(Status::detail).filter(it -> !it.isEmpty()).ifPresent(it -> row.put("problem", it));
    return row;
  }

  private Object status(AdminCall call) {
    NodeAnswers answers = reports.ask();
    List<Map<String, @Nullable Object>> rows =
        outboxes.documents.status(DocumentEditor.Request.of(call));
    for (Map<String, @Nullable Object> row : rows) {
      row.put("state", "unknown");
      Subject subject =
          new Subject(
              Uri.of(String.valueOf(row.get("realm"))),
              OutboxKind.NAME,
              String.valueOf(row.get("name")));
      row.putAll(reports.columns(answers, subject, node -> node.equals(row.get("node"))));
      JobStatus.complete(row, "pending", losses.total(subject));
    }
    return rows;
  }

  private Object failed(AdminCall call) {
    int limit = (int) Math.min(call.numberKeyword("limit", FAILED_PER_PAGE), FAILED_PER_PAGE);
    long after = call.numberKeyword("after", Long.MIN_VALUE);
    return inTable(
        call,
        table -> {
          List<Map<String, Object>> rows = table.failed(after, limit + 1);
          if (rows.size() > limit) {
            call.continuesAfter(rows.get(limit - 1).get("id"));
          }
          return rows.stream().limit(limit).toList();
        });
  }

  private Object retry(AdminCall call) {
    long first = call.numberKeyword("id", Long.MIN_VALUE);
    long last = call.numberKeyword("id", Long.MAX_VALUE);
    return inTable(call, table -> Map.of("retried", table.retry(first, last)));
  }

  private Object inTable(AdminCall call, Transaction transaction) {
    Document<OutboxKeys> outbox =
        outboxes.documents.editor().get(call.text(0), DocumentEditor.Request.of(call));
    if (!connected.add(outbox.realm())) {
      throw new AdminException("conflict", "another request is using the database; try again");
    }
    try (Table table = databases.open(outbox.content())) {
      Object result = transaction.run(table);
      table.commit();
      return result;
    } catch (IOException e) {
      throw new AdminException("bad_gateway", String.valueOf(e.getMessage()));
    } finally {
      connected.remove(outbox.realm());
    }
  }
}
