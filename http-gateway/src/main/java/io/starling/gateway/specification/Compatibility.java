package io.starling.gateway.specification;

import io.starling.kit.endpoint.ErrorStatus;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Whose statuses the errors of an API have, where it says none itself. */
public enum Compatibility {
  STARLING,
  BONDY;

  /** The key of an API. */
  static final String KEY = "compatibility";

  /** Its value for those of Bondy. */
  static final String OF_BONDY = "bondy";

  /** Keys that Bondy has and that mean nothing here, so only its specifications have them. */
  private static final Set<String> KEYS_OF_BONDY =
      Set.of("body_read_bytes", "body_read_seconds", "is_collection", "is_deprecated", "pool_size");

  /** Returns what an API wants. */
  static Compatibility of(Map<?, ?> api) {
    return OF_BONDY.equals(api.get(KEY)) ? BONDY : STARLING;
  }

  /** Returns statuses by the URI of the error. */
  Map<String, Long> statusCodes() {
    return this == BONDY ? ErrorStatus.ofBondy() : ErrorStatus.ofGateway();
  }

  /** Returns whether an API comes from Bondy and does not say whose statuses it wants. */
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
