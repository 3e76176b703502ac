package io.starling.kit.job;

import io.starling.kit.ClusterReports;
import io.starling.kit.document.Document;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Collects the status of a {@link JobRunner}'s jobs from all nodes.
 *
 * <p>Threads: safe for all.
 */
public final class JobReports<T> {

  /** Describes the jobs on this node. */
  @FunctionalInterface
  public interface Columns<T> {

    /** Returns JSON values by column name, or null if this node has nothing to report. */
    @Nullable Map<String, @Nullable Object> of(Document<T> document, Subject subject);
  }

  private final JobRunner<T, ?> runner;
  private final Function<Subject, String> key;
  private final ClusterReport allNodes;

  /**
   * Adds the report. Call it while the feature is opened.
   *
   * @param key names a subject between nodes, so it must stay the same in later releases
   */
  public JobReports(
      ClusterReports reports,
      String name,
      JobRunner<T, ?> runner,
      Function<Subject, String> key,
      Columns<T> columns) {
    this.runner = runner;
    this.key = key;
    this.allNodes = reports.add(name, _ -> report(columns));
  }

  private Object report(Columns<T> columns) {
    Map<String, Map<String, @Nullable Object>> rows = new TreeMap<>();
    for (Document<T> document : runner.documents()) {
      for (Subject subject : runner.subjects(document)) {
        Map<String, @Nullable Object> row = columns.of(document, subject);
        if (row != null) {
          rows.put(key.apply(subject), new LinkedHashMap<>(row));
        }
      }
    }
    for (Status failed : runner.failedStarts()) {
      rows.computeIfAbsent(key.apply(failed.subject()), _ -> new LinkedHashMap<>())
          .putAll(Map.of("state", failed.state().label(), "problem", failed.detail()));
    }
    return rows;
  }

  /** Asks all nodes. It blocks, so never call it on an event loop. */
  public NodeAnswers ask() {
    return allNodes.ask();
  }

  /**
   * Returns a subject's {@code node}, its {@code state}, and the columns that the nodes reported.
   *
   * @param unanswered the state if the owner has not answered
   */
  public Map<String, @Nullable Object> row(
      NodeAnswers answers, Document<T> document, Subject subject, String unanswered) {
    String owner = runner.owner(document);
    String waiting = answers.byNode().containsKey(owner) ? "starting" : unanswered;
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("node", owner);
    row.put("state", document.isPaused() ? "paused" : waiting);
    row.putAll(columns(answers, subject, _ -> true));
    return row;
  }

  /** Returns the columns that some of the nodes have reported for a subject. */
  public Map<String, @Nullable Object> columns(
      NodeAnswers answers, Subject subject, Predicate<String> nodes) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    for (Map.Entry<String, Object> answer : answers.byNode().entrySet()) {
      if (nodes.test(answer.getKey())
          && answer.getValue() instanceof Map<?, ?> rows
          && rows.get(key.apply(subject)) instanceof Map<?, ?> columns) {
        columns.forEach((name, value) -> row.put((String) name, value));
      }
    }
    return row;
  }
}
