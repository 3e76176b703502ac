package io.starling.events.erasure;

import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.events.reading.FutureEvents;
import io.starling.kit.OtherFeatures;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.NodeAnswers;
import io.starling.router.Router;
import io.starling.router.port.UriPatterns;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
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

  /** A topic is erased up to a time, so a wrong clock would erase future events, or miss some. */
  private static final long CLOCK_DIFFERENCE_MAX_MILLIS = 5_000;

  /** Events are dated by the router's clock, which follows the system's clock only loosely. */
  private static final long CLOCK_MARGIN_MILLIS = 50;

  /** Events that are published while the call runs are not this far ahead of the cutoff. */
  private static final long FUTURE_MILLIS = 30_000;

  private static final int MISDATED_MAX = 10_000;

  private final ClusterReport finishedErasures;
  private final SecretStore secrets;
  private final OtherFeatures features;
  private final Supplier<Router> router;

  /** Creates the procedure. */
  public EraseProcedure(
      ClusterReport finishedErasures,
      SecretStore secrets,
      OtherFeatures features,
      Supplier<Router> router) {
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
    List<Erasure> erasures = erasures(call);
    Erasure requested = erasures.getLast();
    call.about(requested.subject());
    secrets.change(
        writing -> {
          erasures.forEach(erasure -> writing.put(erasure.entry(call.realm().uri())));
          return true;
        });
    if (!features.historyReaders(call.realm().uri()).isEmpty()) {
      call.warn(
          "dead letters are separate events and were not erased; find their ids with 'history read'"
              + " on the dead-letter topic");
    }
    return outcome(call, requested, await(requested));
  }

  /** Returns the requested erasure last, after those that it needs in addition. */
  private List<Erasure> erasures(AdminCall call) {
    long publication = call.numberKeyword("publication", 0);
    String topic = call.textKeyword("topic");
    if ((publication == 0) == (topic == null)) {
      throw AdminException.invalid("specify either publication or topic");
    }
    if (topic == null) {
      return List.of(Erasure.ofPublication(publication));
    }
    Uri uri = Uri.of(topic);
    if (UriPatterns.mistake(MatchPolicy.EXACT, uri) != null) {
      throw AdminException.invalid("topic: expected one exact topic, found '" + topic + "'");
    }
    long cutoff = awaitCutoff();
    List<Erasure> erasures = new ArrayList<>();
    misdated(call, uri, cutoff).forEach(id -> erasures.add(Erasure.ofPublication(id)));
    erasures.add(Erasure.ofTopic(uri, cutoff));
    return erasures;
  }

  /** Returns the events that a clock has dated after the cutoff before it was corrected. */
  private Set<Long> misdated(AdminCall call, Uri topic, long cutoff) {
    Set<Long> found =
        FutureEvents.find(router.get(), call.realm(), topic, cutoff + FUTURE_MILLIS, MISDATED_MAX);
    if (found.size() > MISDATED_MAX) {
      call.warn(
          "too many events have timestamps in the future to erase them all at once; repeat the"
              + " command to erase the rest");
    }
    return found;
  }

  /** Returns a time that follows all earlier events, and waits until every clock has passed it. */
  private long awaitCutoff() {
    LongSummaryStatistics offsets = router.get().clockOffsets();
    long difference = offsets.getMax() - offsets.getMin();
    if (difference > CLOCK_DIFFERENCE_MAX_MILLIS) {
      throw new AdminException(
          "clocks_differ",
          "nothing was erased: the nodes' clocks differ by "
              + difference / 1_000
              + " seconds; synchronize them, or erase single publications");
    }
    long cutoff = System.currentTimeMillis() + offsets.getMax() + CLOCK_MARGIN_MILLIS;
    pause(Duration.ofMillis(difference + 2 * CLOCK_MARGIN_MILLIS));
    return cutoff;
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

  private static void pause(Duration time) {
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

  private static Object outcome(AdminCall call, Erasure erasure, NodeAnswers answers) {
    List<Map<String, @Nullable Object>> rows = new ArrayList<>();
    answers.byNode().forEach((name, report) -> rows.add(row(name, count(report, erasure))));
    for (String name :
        Stream.concat(answers.silent().stream(), answers.offline().stream()).toList()) {
      rows.add(row(name, null));
      call.warn("node " + name + " is unreachable, and erases the events when it returns");
    }
    for (String name : answers.outdated()) {
      rows.add(row(name, null));
      call.warn("node " + name + " runs an older version, and erases the events after its upgrade");
    }
    if (rows.stream().allMatch(row -> Long.valueOf(0).equals(row.get("events")))) {
      call.warn("no stored event matched " + erasure.subject());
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
