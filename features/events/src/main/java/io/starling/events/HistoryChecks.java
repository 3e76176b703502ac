package io.starling.events;

import io.starling.events.EventStorage.Name;
import io.starling.kit.AlarmCause;
import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.UriPatterns;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;

/**
 * Raises alarms for history settings that cannot work, before a publisher is affected.
 *
 * @param nodes returns the number of nodes that can store replicas
 * @param disk of the events
 * @param spaceLeft the bytes that histories have to leave free
 */
record HistoryChecks(
    SecurityDirectory directory, IntSupplier nodes, EventDisk disk, long spaceLeft) {

  List<Condition> conditions() {
    return List.of(
        new Condition("history_matches_nothing", Severity.WARNING, this::mistakenPatterns),
        new Condition("histories_exceed_disk", Severity.WARNING, this::exceedDisk)
            .causedBy(AlarmCause.LOW_SPACE));
  }

  /**
   * Finds the patterns that are stored, or come from a configuration file, although they are
   * mistaken.
   */
  private Map<String, String> mistakenPatterns() {
    Map<String, String> found = new TreeMap<>();
    for (Realm realm : directory.realms()) {
      for (HistorySettings history : realm.definition().histories()) {
        String mistake = UriPatterns.mistake(history.match(), history.uri());
        if (mistake != null) {
          found.put(new Name(realm.uri(), history.match(), history.uri()).toString(), mistake);
        }
      }
    }
    return found;
  }

  private Map<String, String> exceedDisk() {
    long needed = bytesWhenFull();
    if (needed == 0) {
      return Map.of();
    }
    long room = disk.room(needed + spaceLeft) - spaceLeft;
    if (needed <= room) {
      return Map.of();
    }
    return Map.of(
        disk.folder().toString(),
        "durable histories and their replicas can grow to "
            + (needed >> 20)
            + " MiB, but the disk has room for "
            + (Math.max(0, room) >> 20)
            + " MiB; lower their size or enlarge the disk, or publications will be refused");
  }

  /** A size limits each node's own log, and a node holds about {@code copies} logs per history. */
  private long bytesWhenFull() {
    int available = Math.max(1, nodes.getAsInt());
    return directory.realms().stream()
        .filter(Realm::allowsConnections)
        .flatMap(realm -> realm.effectiveRouting().histories().stream())
        .filter(HistorySettings::durable)
        .mapToLong(history -> history.bytes() * Math.min(history.copies(), available))
        .sum();
  }
}
