package io.starling.kit.rule;

import io.starling.administration.AdminCall;
import io.starling.kit.ClusterReports;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentEditor;
import io.starling.kit.history.BacklogGauge;
import io.starling.kit.job.JobReports;
import io.starling.kit.report.JobStatus;
import io.starling.kit.report.Losses;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The procedure {@code starling.KIND.status}, which covers the whole cluster. */
record BrokerRuleStatus<R extends BrokerRule>(
    BrokerRules<R> rules, JobReports<R> reports, Losses losses) {

  private static final String CHECKPOINT = "checkpoint";

  static final String FIELDS =
      """
      {
        node: string, sent: integer, received: integer, in_flight: integer, dead_letters: integer,
        resent: integer, skipped: integer, skipped_by_cause: {*: integer}, rate: number,
        last_error: string | null, lost_by_cause: {*: integer}, pending_is_exact: boolean,
        oldest_pending_seconds: integer | null
      }
      """;

  static <R extends BrokerRule> BrokerRuleStatus<R> open(
      BrokerRules<R> rules, ClusterReports reports, Losses losses) {
    JobReports.Columns<R> columns =
        (rule, _) -> {
          BrokerRuleJob job = rules.runner().job(rule);
          return job == null ? null : report(job, rules.counts(rule), rules.cluster().nodeName());
        };
    String name = rules.bridge().kind().name() + ".status";
    return new BrokerRuleStatus<>(
        rules, new JobReports<>(reports, name, rules.runner(), Subject::toString, columns), losses);
  }

  /** Returns the columns of the status that only this node knows. */
  private static Map<String, @Nullable Object> report(
      BrokerRuleJob job, RuleCounts counts, String node) {
    Status status = job.status();
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("node", node);
    row.put("state", status.state().label());
    row.put("problem", status.detail().isEmpty() ? null : status.detail());
    row.put("sent", counts.sent.sum());
    row.put("received", counts.received.sum());
    row.put("in_flight", job.inFlight());
    row.put("dead_letters", counts.deadLetters.sum());
    row.put("resent", counts.resent.sum());
    Map<String, Long> skipped = counts.skipped();
    row.put("skipped", skipped.values().stream().mapToLong(Long::longValue).sum());
    row.put("skipped_by_cause", skipped);
    row.put("rate", counts.rate());
    row.put("last_error", counts.lastError());
    row.put(CHECKPOINT, job.checkpoint());
    return row;
  }

  /** Returns a row for each rule that the caller can see. Backlogs are counted concurrently. */
  List<Map<String, @Nullable Object>> rows(AdminCall call) {
    NodeAnswers answers = reports.ask();
    answers.warnings().forEach(call::warn);
    Predicate<Uri> realms = rules.documents().editor().realmsOf(DocumentEditor.Request.of(call));
    List<CompletableFuture<Map<String, @Nullable Object>>> rows = new ArrayList<>();
    for (Document<R> rule : rules.documents().all()) {
      if (realms.test(rule.realm())) {
        rows.add(row(rule, answers));
      }
    }
    List<Map<String, @Nullable Object>> all = new ArrayList<>();
    rows.forEach(row -> all.add(row.join()));
    rules
        .documents()
        .problems()
        .forEach(
            (id, problem) -> {
              if (realms.test(id.realm())) {
                Map<String, @Nullable Object> row = new LinkedHashMap<>();
                row.put("name", id.id());
                row.put("realm", id.realm().text());
                all.add(JobStatus.unreadable(problem).addTo(row));
              }
            });
    return all;
  }

  private CompletableFuture<Map<String, @Nullable Object>> row(
      Document<R> rule, NodeAnswers answers) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("name", rule.id());
    row.put("realm", rule.realm().text());
    row.put("paused", rule.isPaused());
    row.putAll(reports.row(answers, rule, rules.subject(rule), "unknown"));
    if ("starting".equals(row.get("state"))) {
      row.put("problem", Status.CONNECTING);
    }
    Map<String, String> checkpoint = new HashMap<>(rules.runner().checkpoint(rule));
    if (row.remove(CHECKPOINT) instanceof Map<?, ?> latest) {
      latest.forEach((entry, position) -> checkpoint.put((String) entry, (String) position));
    }
    Map<String, Long> lost = losses.byCause(rules.subject(rule));
    JobStatus.complete(row, "pending", lost.values().stream().mapToLong(Long::longValue).sum());
    row.put("lost_by_cause", lost);
    return BacklogGauge.sum(rules.backlogs(rule.content(), checkpoint))
        .thenApply(it -> it.addTo(row));
  }
}
