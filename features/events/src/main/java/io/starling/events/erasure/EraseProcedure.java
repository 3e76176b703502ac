package io.starling.events.erasure;

import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminProcedure;
import io.starling.kit.OtherFeatures;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.NodeAnswers;
import io.starling.router.Router;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedure {@code starling.history.erase}. It stores an {@link Erasure}, and waits until the
 * reachable nodes have carried it out.
 */
public final class EraseProcedure {

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration POLL = Duration.ofMillis(100);

  private final Eraser eraser;
  private final ClusterReport finishedErasures;
  private final SecretStore secrets;
  private final OtherFeatures features;
  private final Supplier<Router> router;

  /** Creates the procedure. */
  public EraseProcedure(
      Eraser eraser,
      ClusterReport finishedErasures,
      SecretStore secrets,
      OtherFeatures features,
      Supplier<Router> router) {
    this.eraser = eraser;
    this.finishedErasures = finishedErasures;
    this.secrets = secrets;
    this.features = features;
    this.router = router;
  }

  /** Returns its declaration. */
  public AdminProcedure declaration() {
    return AdminProcedure.ofRealm("history.erase", this::erase)
        .returns("Erasure {node: string, status: string, events: integer | null}[]")
        .keywords(number("publication"), text("topic"))
        .tells("history.erased")
        .at("DELETE /realms/{realm}/events");
  }

  private Object erase(AdminCall call) {
    ErasurePlan plan = new ErasurePlan(router.get(), eraser, call);
    List<Erasure> events = plan.ofEvents();
    Erasure requested = events.getLast();
    call.about(requested.subject());
    store(call, events);
    NodeAnswers answers = await(requested);
    Map<String, @Nullable Long> counts = new LinkedHashMap<>();
    answers.byNode().forEach((node, report) -> counts.put(node, count(report, requested)));

    // The search comes second, because consumers make no more dead letters of the events by now.
    List<Erasure> letters = plan.ofDeadLetters(events, deadLetterTopics(call, answers));
    if (!letters.isEmpty()) {
      List<String> finished = eraseAll(call, letters);
      counts.replaceAll((node, count) -> finished.contains(node) ? count : null);
      call.warn("dead letters that were erased too: " + letters.size());
    }
    eraser.remainsIn(call.realm().uri()).forEach(copies -> call.warn("not erased: " + copies));

    List<Map<String, @Nullable Object>> rows = rows(call, counts, answers);
    if (letters.isEmpty()
        && rows.stream().allMatch(row -> Long.valueOf(0).equals(row.get("events")))) {
      call.warn("no stored event matched " + requested.subject());
    }
    return rows;
  }

  private List<Uri> deadLetterTopics(AdminCall call, NodeAnswers answers) {
    List<Uri> topics =
        features.historyReaders(call.realm().uri()).stream()
            .flatMap(reader -> reader.deadLetterTopic().stream())
            .distinct()
            .toList();
    if (!topics.isEmpty() && !(answers.silent().isEmpty() && answers.offline().isEmpty())) {
      call.warn(
          "not erased: dead letters that only an unreachable node has; repeat the command when it"
              + " has returned");
    }
    return topics;
  }

  /** Returns the nodes that have finished some erasures in time. */
  private List<String> eraseAll(AdminCall call, List<Erasure> erasures) {
    Erasure last = erasures.getLast();
    // Nodes report only their latest erasures, and the entries of one change have no order.
    store(call, erasures.subList(0, erasures.size() - 1));
    store(call, List.of(last));
    return await(last).byNode().entrySet().stream()
        .filter(report -> count(report.getValue(), last) != null)
        .map(Map.Entry::getKey)
        .toList();
  }

  private void store(AdminCall call, List<Erasure> erasures) {
    secrets.change(
        writing -> {
          erasures.forEach(erasure -> writing.put(erasure.entry(call.realm().uri())));
          return true;
        });
  }

  private NodeAnswers await(Erasure erasure) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      NodeAnswers answers = finishedErasures.ask();
      if (answers.byNode().values().stream().allMatch(report -> count(report, erasure) != null)
          || System.nanoTime() - deadline > 0) {
        return answers;
      }
      pause(POLL);
    }
  }

  static void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for an erasure", interrupted);
    }
  }

  /** Returns how many events a node has erased; null if it has not finished. */
  private static @Nullable Long count(Object report, Erasure erasure) {
    return ((Map<?, ?>) report).get(Long.toString(erasure.token())) instanceof Number events
        ? events.longValue()
        : null;
  }

  private static List<Map<String, @Nullable Object>> rows(
      AdminCall call, Map<String, @Nullable Long> counts, NodeAnswers answers) {
    List<Map<String, @Nullable Object>> rows = new ArrayList<>();
    counts.forEach((name, count) -> rows.add(row(name, count)));
    for (String name :
        Stream.concat(answers.silent().stream(), answers.offline().stream()).toList()) {
      rows.add(row(name, null));
      call.warn("node " + name + " is unreachable, and erases the events when it returns");
    }
    for (String name : answers.outdated()) {
      rows.add(row(name, null));
      call.warn("node " + name + " runs an older version, and erases the events after its upgrade");
    }
    return rows;
  }

  private static Map<String, @Nullable Object> row(String node, @Nullable Long events) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("node", node);
    row.put("status", events == null ? "pending" : "erased");
    row.put("events", events);
    return row;
  }
}
