package io.starling.security.document;

import io.starling.router.port.CircuitBreakerSettings;
import io.starling.router.port.Compatibility;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.Full;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.HistorySettings.ZoneReplication;
import io.starling.router.port.RealmSettings.Disclosure;
import io.starling.router.port.RoutingSettings;
import io.starling.router.port.RoutingSettings.UriStrictness;
import io.starling.router.port.TrustLevels;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The stored form of a realm's routing settings. It has the configuration's keys, with numbers in
 * milliseconds and bytes, and omits defaults.
 */
public final class RoutingDocument {

  private static final String CONFORMANCE = "conformance";
  private static final String REQUEST_IDS = "request_ids";
  private static final String ROLE_CHECK = "role_check";
  private static final String URIS = "uri_strictness";
  private static final String DISCLOSURE = "disclosure";
  static final String ATTRIBUTES = "relay_custom_attributes";
  private static final String TIMEOUT = "call_timeout_maximum";
  private static final String AUTHIDS = "trust_levels_by_authid";
  private static final String AUTHROLES = "trust_levels_by_authrole";
  private static final String TRANSACTION_HASH = "deduplicate_by_transaction_hash";
  private static final String BREAKERS = "circuit_breakers";
  static final String COMPATIBILITY = "compatibility";
  private static final String HISTORY = "event_history";
  static final String DURABLE_HISTORY = "durable_history";
  private static final String COPIES_MISSING = "copies_missing";
  private static final String COPIES = "copies";
  private static final String FULL = "full";
  private static final String ZONE_REPLICATION = "zone_replication";

  /** Distinguishes a {@code time} that was set from the default, if both have the same value. */
  private static final String EXPLICIT_TIME = "explicit_time";

  private RoutingDocument() {}

  /** Writes settings. */
  public static Map<String, Object> write(RoutingSettings settings) {
    Map<String, Object> all = all(settings);
    Map<String, Object> usual = all(RoutingSettings.LENIENT);
    all.entrySet().removeIf(entry -> Objects.equals(entry.getValue(), usual.get(entry.getKey())));
    return all;
  }

  /** Applies the keys that differ between two declarations to the present settings. */
  public static RoutingSettings edited(
      RoutingSettings present, RoutingSettings before, RoutingSettings after) {
    Map<String, Object> edits = all(after);
    all(before).forEach(edits::remove);
    Map<String, Object> merged = all(present);
    merged.putAll(edits);
    merged.put(
        AUTHIDS, editedLevels(present.trustLevels(), before.trustLevels(), after.trustLevels()));
    return read(merged);
  }

  /** An edit of one user's level must not bring back the level of a deleted user. */
  private static Map<String, Integer> editedLevels(
      TrustLevels present, TrustLevels before, TrustLevels after) {
    List<String> edited =
        Stream.concat(before.authids().keySet().stream(), after.authids().keySet().stream())
            .filter(name -> !Objects.equals(before.authids().get(name), after.authids().get(name)))
            .toList();
    return present.without(edited).with(after, edited).authids();
  }

  private static Map<String, Object> all(RoutingSettings settings) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put(CONFORMANCE, text(settings.conformance()));
    all.put(REQUEST_IDS, text(settings.requestIds()));
    all.put(ROLE_CHECK, text(settings.roleCheck()));
    all.put(URIS, text(settings.uriStrictness()));
    all.put(DISCLOSURE, text(settings.disclosure()));
    all.put(ATTRIBUTES, settings.relayCustomAttributes());
    all.put(TIMEOUT, settings.callTimeoutMaximum().toMillis());
    all.put(AUTHIDS, settings.trustLevels().authids());
    all.put(AUTHROLES, settings.trustLevels().authroles());
    all.put(HISTORY, histories(settings, false));
    all.put(DURABLE_HISTORY, histories(settings, true));
    all.put(COMPATIBILITY, text(settings.compatibility()));
    all.put(TRANSACTION_HASH, settings.deduplicateByTransactionHash());
    all.put(BREAKERS, settings.circuitBreakers().stream().map(RoutingDocument::breaker).toList());
    return all;
  }

  private static Map<String, Object> breaker(CircuitBreakerSettings breaker) {
    Map<String, Object> form = new LinkedHashMap<>();
    form.put("match", breaker.match().wireName());
    form.put("uri", breaker.uri().text());
    form.put("failures", breaker.failures());
    form.put("open_time", breaker.openTime().toMillis());
    form.put("min_timeout", breaker.minTimeout().toMillis());
    return form;
  }

  private static CircuitBreakerSettings breaker(Map<?, ?> form) {
    return new CircuitBreakerSettings(
        constant(MatchPolicy.class, form, "match"),
        Uri.of(String.valueOf(form.get("uri"))),
        Math.toIntExact(number(form, "failures")),
        Duration.ofMillis(number(form, "open_time")),
        Duration.ofMillis(number(form, "min_timeout")));
  }

  private static List<?> histories(RoutingSettings settings, boolean areDurable) {
    return settings.eventHistory().stream()
        .filter(history -> history.durable() == areDurable)
        .map(RoutingDocument::history)
        .toList();
  }

  /** Writes one history. */
  public static Map<String, Object> history(HistorySettings history) {
    Map<String, Object> form = new LinkedHashMap<>();
    form.put("match", history.match().wireName());
    form.put("uri", history.uri().text());
    form.put("events", history.events());
    form.put("size", history.bytes());
    form.put("time", history.ageMax().toMillis());
    if (history.durable()) {
      if (HistorySettings.TIME_ON_DISK.equals(history.time())) {
        form.put(EXPLICIT_TIME, true);
      }
      form.put("durable", true);
      form.put(COPIES, history.copies());
      form.put(COPIES_MISSING, text(history.copiesMissing()));
      if (history.zoneReplication() != ZoneReplication.SYNC) {
        form.put(ZONE_REPLICATION, text(history.zoneReplication()));
      }
      form.put(FULL, text(history.full()));
    }
    return form;
  }

  private static String text(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Reads settings.
   *
   * @throws IllegalArgumentException for what this version does not understand
   */
  public static RoutingSettings read(Map<String, Object> document) {
    Map<String, Object> all = all(RoutingSettings.LENIENT);
    all.putAll(DisguisedValues.plainRouting(document));
    return new RoutingSettings(
        constant(Conformance.class, all, CONFORMANCE),
        constant(Conformance.class, all, REQUEST_IDS),
        constant(Conformance.class, all, ROLE_CHECK),
        constant(UriStrictness.class, all, URIS),
        constant(Disclosure.class, all, DISCLOSURE),
        ((List<?>) value(all, ATTRIBUTES)).stream().map(String::valueOf).toList(),
        Duration.ofMillis(number(all, TIMEOUT)),
        new TrustLevels(levels(all, AUTHIDS), levels(all, AUTHROLES)),
        Stream.of(HISTORY, DURABLE_HISTORY)
            .flatMap(key -> ((List<?>) value(all, key)).stream())
            .map(history -> history((Map<?, ?>) history))
            .toList(),
        Boolean.TRUE.equals(all.get(TRANSACTION_HASH)),
        ((List<?>) value(all, BREAKERS)).stream().map(form -> breaker((Map<?, ?>) form)).toList(),
        constant(Compatibility.class, all, COMPATIBILITY));
  }

  /**
   * Reads one history.
   *
   * @throws IllegalArgumentException for what this version does not understand
   */
  public static HistorySettings history(Map<?, ?> stored) {
    Map<?, ?> form = DisguisedValues.plainHistory(stored);
    boolean isDurable = Boolean.TRUE.equals(form.get("durable"));
    Duration time = Duration.ofMillis(number(form, "time"));
    boolean isDefaultTime =
        isDurable && time.equals(HistorySettings.TIME_ON_DISK) && !form.containsKey(EXPLICIT_TIME);
    return new HistorySettings(
        Objects.requireNonNull(MatchPolicy.of(String.valueOf(form.get("match")))),
        Uri.of(String.valueOf(form.get("uri"))),
        Math.toIntExact(number(form, "events")),
        number(form, "size"),
        isDefaultTime ? null : time,
        isDurable,
        form.containsKey(COPIES) ? Math.toIntExact(number(form, COPIES)) : 1,
        form.containsKey(COPIES_MISSING)
            ? constant(MissingCopies.class, form, COPIES_MISSING)
            : MissingCopies.ACCEPT,
        form.containsKey(FULL) ? constant(Full.class, form, FULL) : Full.DROP_OLDEST,
        form.containsKey(ZONE_REPLICATION)
            ? constant(ZoneReplication.class, form, ZONE_REPLICATION)
            : ZoneReplication.SYNC);
  }

  private static <E extends Enum<E>> E constant(Class<E> of, Map<?, ?> all, String key) {
    return Enum.valueOf(of, String.valueOf(all.get(key)).toUpperCase(Locale.ROOT));
  }

  private static Map<String, Integer> levels(Map<?, ?> all, String key) {
    Map<String, Integer> levels = new LinkedHashMap<>();
    ((Map<?, ?>) value(all, key))
        .forEach(
            (name, level) ->
                levels.put(String.valueOf(name), Math.toIntExact(((Number) level).longValue())));
    return levels;
  }

  private static long number(Map<?, ?> all, String key) {
    return ((Number) value(all, key)).longValue();
  }

  private static Object value(Map<?, ?> all, String key) {
    Object value = all.get(key);
    if (value == null) {
      throw new IllegalArgumentException(key + " is missing");
    }
    return value;
  }
}
