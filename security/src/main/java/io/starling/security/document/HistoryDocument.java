package io.starling.security.document;

import io.starling.router.port.HistorySettings;
import io.starling.security.model.Histories;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.Severity;
import io.starling.settings.binding.Binder;
import io.starling.settings.binding.Location;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The entries of {@code event_history} in a realm's document, with the keys, values and defaults of
 * the configuration: {@code {uri: com.shop., match: prefix, size: 64MiB, time: 7d}}.
 */
final class HistoryDocument {

  static final String LIST = "event_history";

  /** The keys whose defaults differ between memory and disk. */
  static final Set<String> BOUNDS =
      Set.of("events", "size", "time", "copies", "copies_missing", "full", "zone_replication");

  @DocumentKeys(unknown = Unknown.WARNING)
  record Keys(@Key(inline = true) HistorySettings history) {}

  private HistoryDocument() {}

  /**
   * Reads the list of a realm. A mistaken URI is tolerated in a history that the realm already has,
   * so that it does not block changes to the rest of the realm.
   *
   * @param present the realm's histories, which keep their order
   */
  static List<HistorySettings> readAll(Location realm, List<HistorySettings> present) {
    Map<String, HistorySettings> all = new LinkedHashMap<>();
    for (Location section : realm.child(LIST).children()) {
      HistorySettings history =
          read(section, (read, key) -> key.equals("uri") && present.contains(read));
      if (history != null
          && all.put(Histories.name(history.match(), history.uri()), history) != null) {
        section.error("uri", "'" + history.uri() + "' is listed twice");
      }
    }
    Map<String, HistorySettings> ordered = Histories.byName(present);
    ordered.keySet().retainAll(all.keySet());
    ordered.putAll(all);
    return List.copyOf(ordered.values());
  }

  /** Reads a history; null after a reported error. */
  static @Nullable HistorySettings read(Location section) {
    return read(section, (_, _) -> false);
  }

  /** Reads a partial document, whose keys may depend on others that it leaves out. */
  static @Nullable HistorySettings readPartial(Location section) {
    return read(section, (_, _) -> true);
  }

  /** Reads a history, and reports the mistakes in its keys unless they are tolerated. */
  private static @Nullable HistorySettings read(
      Location section, BiPredicate<HistorySettings, String> isTolerated) {
    Map<Location, String> mistakes = new LinkedHashMap<>();
    Binder binder =
        new Binder(
            (severity, at, message) -> {
              Location place = at.parent() == null ? section : section.child(at.name());
              if (severity == Severity.UNUSABLE) {
                mistakes.put(place, message);
              } else {
                place.report(severity, message);
              }
            });
    Keys keys = binder.locate(section.value()).tryBind(Keys.class);
    if (keys == null) {
      return null;
    }
    mistakes.keySet().removeIf(at -> isTolerated.test(keys.history(), at.name()));
    mistakes.forEach((at, message) -> at.report(Severity.MISTAKE, message));
    return keys.history();
  }
}
