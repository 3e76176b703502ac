package io.starling.tasks;

import io.starling.kit.AlarmCause;
import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import io.starling.kit.Feature.Measure;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.tasks.run.Census;
import io.starling.tasks.run.RealmTasks;
import io.starling.tasks.state.Phase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The metrics, status rows and alarms of tasks. Only a realm's runner reports its counts. */
final class TaskReports {

  static final Metrics METRICS = new Metrics("starling.tasks");

  private static final Metric KEPT =
      METRICS.gauge("kept", "Stored tasks of the realms that this node runs.", "realm", "state");
  private static final Metric BYTES =
      METRICS.gauge("stored.bytes", "Size of those tasks, which tasks.realm-size limits.", "realm");
  private static final Metric STARTED =
      METRICS.counter("started", "Tasks that were accepted.", "realm");
  private static final Metric ENDED =
      METRICS.counter("ended", "Tasks that have ended.", "realm", "state");
  private static final Metric LOST =
      METRICS.counter("attempts.lost", "Attempts that lost their worker.", "realm");

  private static final long BLOCKED_MILLIS = 60_000;
  private static final int ROWS_PER_REALM = 100;
  private static final int ALARMS_PER_REALM = 10;

  /** Under a prefix policy, clients choose the URI, which an operator may paste into a shell. */
  private static final Pattern SHELL_WORD = Pattern.compile("[\\w.:-]+");

  private final TaskStorage storage;

  TaskReports(TaskStorage storage) {
    this.storage = storage;
  }

  List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    for (RealmTasks tasks : storage.all()) {
      String realm = tasks.realm().text();
      Census census = tasks.census();
      all.add(BYTES.of(census.bytes(), realm));
      all.add(STARTED.of(tasks.counters().started().sum(), realm));
      all.add(LOST.of(tasks.counters().lostAttempts().sum(), realm));
      for (Phase phase : Phase.values()) {
        all.add(
            KEPT.of(
                census.procedures().values().stream().mapToLong(row -> row.count(phase)).sum(),
                realm,
                phase.label()));
        if (phase.isFinal()) {
          all.add(ENDED.of(tasks.counters().ended().getOrDefault(phase, 0L), realm, phase.label()));
        }
      }
    }
    return all;
  }

  List<Status> statuses() {
    return storage.all().stream().flatMap(TaskReports::statusesOf).toList();
  }

  private static Stream<Status> statusesOf(RealmTasks tasks) {
    return tasks.census().procedures().entrySet().stream()
        .map(row -> row.getValue().statusOf(new Subject(tasks.realm(), "task", row.getKey())))
        .sorted(Comparator.comparing(Status::state).reversed())
        .limit(ROWS_PER_REALM);
  }

  List<Condition> conditions() {
    return List.of(
        new Condition("tasks_blocked", Severity.WARNING, () -> byRealm(TaskReports::blocked)),
        new Condition("tasks_failed", Severity.WARNING, this::failed),
        new Condition("tasks_refused", Severity.CRITICAL, () -> byRealm(TaskReports::refused))
            .causedBy(AlarmCause.OWN_DISK, AlarmCause.LOW_SPACE));
  }

  private Map<String, String> failed() {
    Map<String, String> problems = new TreeMap<>();
    for (RealmTasks tasks : storage.all()) {
      String realm = tasks.realm().text();
      tasks.census().procedures().entrySet().stream()
          .filter(row -> row.getValue().unread() > 0)
          .limit(ALARMS_PER_REALM)
          .forEach(
              row ->
                  problems.put(
                      row.getKey() + " in " + realm, failed(realm, row.getKey(), row.getValue())));
    }
    return problems;
  }

  private static String failed(String realm, String procedure, Census.Row row) {
    String selection =
        realm
            + " --procedure "
            + (SHELL_WORD.matcher(procedure).matches() ? procedure : "URI")
            + " --unread";
    return String.format(
        Locale.ROOT,
        "%s. Run 'starling task %s' to find the cause. Then run 'starling task retry %s' to retry,"
            + " or run 'starling task delete %s' to give up",
        row.unread() == 1
            ? "a task has failed, and no client has read its error"
            : row.unread() + " tasks have failed, and no client has read their errors",
        row.firstUnread().map(id -> "inspect " + realm + " " + id).orElse("list " + selection),
        selection,
        selection);
  }

  private Map<String, String> byRealm(Function<RealmTasks, Optional<String>> problem) {
    Map<String, String> problems = new TreeMap<>();
    storage
        .all()
        .forEach(
            tasks ->
                problem.apply(tasks).ifPresent(text -> problems.put(tasks.realm().text(), text)));
    return problems;
  }

  private static Optional<String> blocked(RealmTasks tasks) {
    return tasks.census().procedures().entrySet().stream()
        .filter(row -> row.getValue().blockedMillis() >= BLOCKED_MILLIS)
        .findFirst()
        .map(
            row ->
                "tasks of "
                    + row.getKey()
                    + " have waited for over a minute: "
                    + row.getValue().problem());
  }

  private static Optional<String> refused(RealmTasks tasks) {
    return Optional.ofNullable(tasks.log().failure())
        .map(failure -> "this node cannot store tasks: " + failure)
        .or(
            () ->
                tasks
                    .reachedLimit()
                    .map(
                        limit ->
                            "new tasks are refused because of "
                                + limit
                                + "; change that limit, shorten the policies' tasks.keep, or run"
                                + " 'starling task delete "
                                + tasks.realm()
                                + " --state completed'; if most tasks are waiting, start more"
                                + " workers"));
  }
}
