package io.starling.security.document;

import io.starling.router.port.RealmSettings;
import io.starling.router.port.RoutingSettings;
import io.starling.settings.Schema;
import io.starling.settings.binding.Location;
import io.starling.settings.binding.Spelling;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The routing settings in a realm's document, apart from its histories. */
public final class RoutingKeys {

  private static final List<String> NAMES =
      Schema.of(RoutingSettings.class).names().stream()
          .filter(name -> !name.equals(HistoryDocument.LIST))
          .toList();

  private static final Map<String, Object> LENIENT = Spelling.export(RoutingSettings.LENIENT);
  private static final Map<String, Object> STRICT = Spelling.export(RoutingSettings.STRICT);
  private static final String CONFORMANCE = "conformance";

  private RoutingKeys() {}

  /** Returns the keys that differ from their defaults, of which some follow the conformance. */
  public static Map<String, Object> write(RealmSettings settings) {
    Map<String, Object> defaults = settings.strictMessages() ? STRICT : LENIENT;
    Map<String, Object> form = Spelling.export(settings.routing().withHistories(List.of()));
    for (String key : defaults.keySet()) {
      form.remove(key, (key.equals(CONFORMANCE) ? LENIENT : defaults).get(key));
    }
    return form;
  }

  /** Binds a realm. After an invalid routing key, it goes through the rest to find all errors. */
  static RealmDeclaration.Standalone bind(Location realm) {
    RealmDeclaration.Standalone keys = realm.tryBind(RealmDeclaration.Standalone.class);
    if (keys != null) {
      return keys;
    }
    Map<?, ?> rest = new LinkedHashMap<>((Map<?, ?>) Objects.requireNonNull(realm.value()));
    Schema.of(RoutingSettings.class).names().forEach(rest::remove);
    return realm.with(rest).bind(RealmDeclaration.Standalone.class);
  }

  /** Returns a document's settings and histories. Where it has none, the given ones apply. */
  static RealmSettings read(RoutingSettings bound, Location realm, RealmSettings given) {
    RealmSettings settings =
        NAMES.stream().anyMatch(realm::has)
            ? new RealmSettings(given.uri(), bound.withHistories(given.histories()))
            : given;
    return realm.has(HistoryDocument.LIST)
        ? settings.withHistories(HistoryDocument.readAll(realm, given.histories()))
        : settings;
  }
}
