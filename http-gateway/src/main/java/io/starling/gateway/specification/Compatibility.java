package io.starling.gateway.specification;

import io.starling.kit.endpoint.ErrorStatus;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Selects the default HTTP statuses of an API's errors. */
public enum Compatibility {
  STARLING,
  BONDY;

  static final String KEY = "compatibility";

  static final String OF_BONDY = "bondy";

  /** Keys that have no effect here, and so identify a specification from Bondy. */
  private static final Set<String> KEYS_OF_BONDY =
      Set.of("body_read_bytes", "body_read_seconds", "is_collection", "is_deprecated", "pool_size");

  static Compatibility of(Map<?, ?> api) {
    return OF_BONDY.equals(api.get(KEY)) ? BONDY : STARLING;
  }

  /** Returns the statuses by error URI. */
  Map<String, Long> statusCodes() {
    return this == BONDY ? ErrorStatus.ofBondy() : ErrorStatus.ofGateway();
  }

  /** Returns whether an API seems to come from Bondy, and does not set {@code compatibility}. */
  public static boolean isUndecided(Map<?, ?> api) {
    return !api.containsKey(KEY) && isOfBondy(api);
  }

  private static boolean isOfBondy(@Nullable Object value) {
    return switch (value) {
      case Map<?, ?> object ->
          !Collections.disjoint(object.keySet(), KEYS_OF_BONDY)
              || object.values().stream().anyMatch(Compatibility::isOfBondy);
      case Collection<?> list -> list.stream().anyMatch(Compatibility::isOfBondy);
      case null, default -> false;
    };
  }
}
