package io.starling.node.monitoring;

import io.starling.router.loop.SimilarLines;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs alarms. An alarm that every restart causes starts as information, and becomes a warning
 * unless {@link PlannedChanges} explains it.
 *
 * <p>Threads: belongs to the alarms' thread.
 */
public final class AlarmLog {

  /** Operators know this name from {@code log.levels}. */
  private static final Logger LOG = LoggerFactory.getLogger(AlarmNews.class);

  private static final Set<String> CAUSED_BY_RESTARTS =
      Set.of(
          "node_down",
          "data_under_replicated",
          "event_copies_missing",
          "mqtt_copies_missing",
          "mqtt_replica_missing",
          "presence_incomplete");

  /** The alarms and the members are not read at the same instant. */
  private static final int UNPLANNED_CHECKS_MIN = 2;

  private final BooleanSupplier isPlanned;
  private final SimilarLines lines = new SimilarLines();
  private final Set<List<String>> notWarned = new HashSet<>();
  private long unplannedChecks;

  /** Creates a log that asks once a second whether a planned change is under way. */
  public AlarmLog(BooleanSupplier isPlanned) {
    this.isPlanned = isPlanned;
  }

  void raised(Alarm alarm) {
    boolean mayBePlanned = CAUSED_BY_RESTARTS.contains(alarm.condition().name());
    if (mayBePlanned && unplannedChecks < UNPLANNED_CHECKS_MIN) {
      notWarned.add(keyOf(alarm));
      line(Level.INFO, "expected", alarm).log("{}", alarm.text());
    } else {
      warn(alarm);
    }
  }

  /** Receives the active alarms, once a second. */
  void checked(List<Alarm> holding) {
    lines.tick();
    unplannedChecks = isPlanned.getAsBoolean() ? 0 : unplannedChecks + 1;
    for (Alarm alarm : holding) {
      if (unplannedChecks >= UNPLANNED_CHECKS_MIN && notWarned.remove(keyOf(alarm))) {
        warn(alarm);
      }
    }
  }

  void cleared(Alarm alarm) {
    notWarned.remove(keyOf(alarm));
    line(Level.INFO, "cleared", alarm).log("an alarm has cleared");
  }

  /** Bug reports include the message, but not its arguments. */
  private void warn(Alarm alarm) {
    // The time keeps the log from suppressing a recurring alarm as a duplicate.
    line(Level.WARN, "raised", alarm)
        .addKeyValue("since", alarm.raisedAt().truncatedTo(ChronoUnit.SECONDS))
        .log("{}", alarm.text());
  }

  private LoggingEventBuilder line(Level level, String change, Alarm alarm) {
    String name = alarm.condition().name();
    return LOG.atLevel(lines.levelFor(name + " " + change, level))
        .addKeyValue("alarm", name)
        .addKeyValue("subject", alarm.subject());
  }

  private static List<String> keyOf(Alarm alarm) {
    return List.of(alarm.condition().name(), alarm.subject());
  }
}
