package io.starling.security.document;

import io.starling.router.port.HistorySettings;
import io.starling.security.model.Histories;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The entries of {@code event_history} in a realm's document, with the keys, values and defaults of
 * the configuration: {@code {uri: com.shop., match: prefix, size: 64MiB, time: 7d}}.
 */
final class HistoryDocument {

  static final String LIST = "event_history";

  /** The keys whose defaults depend on where the events are. */
  static final Set<String> BOUNDS =
      Set.of("events", "size", "time", "copies", "copies_missing", "full", "zone_replication");

  private static final Schema<HistorySettings> SCHEMA = Schema.of(HistorySettings.class);
  private static final Set<String> KEYS =
      SCHEMA.keys().stream().map(KeySpec::name).collect(Collectors.toUnmodifiableSet());

  private HistoryDocument() {}

  /**
   * Reads the list of a realm. A mistaken URI is tolerated in a history that the realm already has,
   * so that it does not block changes to the rest of the realm.
   *
   * @param present those that the realm has, whose order stays
   */
  static List<HistorySettings> readAll(Section realm, List<HistorySettings> present) {
    Map<String, HistorySettings> all = new LinkedHashMap<>();
    for (Section section : realm.sections(LIST)) {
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

  /** Reads one; null when something is wrong, which was reported. */
  static @Nullable HistorySettings read(Section section) {
    return read(section, (_, _) -> false);
  }

  /** Reads a partial document, whose keys may depend on others that it leaves out. */
  static @Nullable HistorySettings readPartial(Section section) {
    return read(section, (_, _) -> true);
  }

  /** Reads one, and reports the mistakes in its keys unless they are tolerated. */
  private static @Nullable HistorySettings read(
      Section section, BiPredicate<HistorySettings, String> isTolerated) {
    section.knows(KEYS);
    @Nullable Object[] values = new Object[SCHEMA.keys().size()];
    boolean isWhole = true;
    for (int i = 0; i < values.length; i++) {
      KeySpec key = SCHEMA.keys().get(i);
      values[i] = section.has(key.name()) ? value(section, key) : key.fallback();
      if (key.isRequired() && !section.has(key.name())) {
        section.error(key.name(), "missing");
      }
      isWhole &= values[i] != null || (key.isOptional() && !section.has(key.name()));
    }
    if (!isWhole) {
      return null;
    }
    try {
      HistorySettings history = SCHEMA.newInstance(values);
      for (ConfigProblem mistake : SCHEMA.mistakes(history, values, section::has)) {
        if (!isTolerated.test(history, mistake.key())) {
          section.mistake(mistake.key(), mistake.message());
        }
      }
      return history;
    } catch (ConfigException refused) {
      for (ConfigProblem problem : refused.problems()) {
        section.error(problem.key(), problem.message());
      }
      return null;
    }
  }

  private static @Nullable Object value(Section section, KeySpec key) {
    Object written = section.value(key.name());
    boolean isOfText = key.form().noun().equals("text");
    if (isOfText && !(written instanceof String)) {
      section.error(key.name(), Section.textExpected(written));
      return null;
    }
    if (written instanceof Collection || written instanceof Map) {
      section.error(
          key.name(), "expected " + key.form().noun() + ", found " + Section.noun(written));
      return null;
    }
    try {
      Object value =
          key.key().bytes() && (written instanceof Long || written instanceof Integer)
              ? ((Number) written).longValue()
              : key.form().parse().apply(String.valueOf(written));
      String violation = key.violation(value);
      if (violation == null) {
        return value;
      }
      section.error(key.name(), violation);
    } catch (IllegalArgumentException e) {
      section.error(key.name(), "'" + written + "' " + e.getMessage());
    }
    return null;
  }

  /** Writes one with all that is set. */
  static Map<String, Object> write(HistorySettings history) {
    Map<String, Object> form = new LinkedHashMap<>();
    for (int i = 0; i < SCHEMA.keys().size(); i++) {
      KeySpec key = SCHEMA.keys().get(i);
      Object value = Schema.read(history, i);
      if (value != null) {
        form.put(key.name(), value(key, value));
      }
    }
    return form;
  }

  /** Amounts of bytes and durations are texts, such as {@code 16MiB} and {@code 7d}. */
  private static Object value(KeySpec key, Object value) {
    return switch (value) {
      case Boolean flag -> flag;
      case Number number when !key.key().bytes() || number.longValue() % 1024 != 0 -> number;
      default -> key.format(value);
    };
  }
}
