package io.starling.distribution.endurance;

import static io.starling.distribution.endurance.Quantity.Kind.EVIDENCE;
import static io.starling.distribution.endurance.Quantity.Kind.STORED_BYTES;

import io.starling.distribution.endurance.Readings.Point;
import java.util.List;
import java.util.stream.IntStream;

/** Work that the nodes must do by themselves during the rounds, and the change that shows it. */
enum Upkeep {
  STORE_CHECKPOINT(EVIDENCE.of("starling_store_checkpoints_total"), Change.RISES),
  STORE_LOG_DELETION(STORED_BYTES.of("store"), Change.FALLS),
  TICKET_EXPIRY(EVIDENCE.of("starling_store_expired_total"), Change.RISES),
  /** The count includes tombstones. No ticket's expiry can lower it by this much. */
  TOMBSTONE_COLLECTION(EVIDENCE.of("starling_store_entries"), Change.FALLS_BY_DOZENS),
  RETAINED_EVENT_EXPIRY(EVIDENCE.of("starling_retained_events"), Change.FALLS),
  RETAINED_FILE_COMPACTION(STORED_BYTES.of("events/lasting/retained"), Change.FALLS),
  HISTORY_EXPIRY(STORED_BYTES.of("events/lasting/prefix-com.journal."), Change.FALLS),
  TASK_COMPACTION(EVIDENCE.of("starling_tasks_stored_bytes"), Change.FALLS),
  MQTT_SESSION_EXPIRY(EVIDENCE.of("starling_mqtt_sessions"), Change.FALLS),
  SCHEDULED_BACKUP(EVIDENCE.of(Probe.NEWEST_BACKUP), Change.RISES),
  BACKUP_DELETION(EVIDENCE.of(Probe.OLDEST_BACKUP), Change.RISES);

  private enum Change {
    RISES,
    FALLS,
    FALLS_BY_DOZENS;

    boolean isShownBy(long difference) {
      return switch (this) {
        case RISES -> difference > 0;
        case FALLS -> difference < 0;
        case FALLS_BY_DOZENS -> difference <= -24;
      };
    }
  }

  private final Quantity quantity;
  private final Change change;

  Upkeep(Quantity quantity, Change change) {
    this.quantity = quantity;
    this.change = change;
  }

  /** Returns how often the change occurred between two readings. */
  long runs(Readings readings) {
    List<Point> points = readings.of(quantity);
    return IntStream.range(1, points.size())
        .filter(i -> change.isShownBy(points.get(i).value() - points.get(i - 1).value()))
        .count();
  }
}
