package io.starling.router.dealer;

import io.starling.wamp.message.RegisterOptions;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The labels of a callee, by which a call policy splits calls. They come from the option {@code
 * x_labels} of REGISTER, and from {@code meta.labels} of the callee's user, which wins. Other nodes
 * get the result as an attribute of the callee's route.
 */
final class Labels {

  static final String OPTION = "x_labels";

  private static final int COUNT_MAX = 8;
  private static final int LENGTH_MAX = 64;

  private Labels() {}

  /** Returns why the option is invalid, or null if it is valid or absent. */
  static @Nullable String problem(RegisterOptions options) {
    Object labels = options.attributes().get(OPTION);
    return labels == null || (labels instanceof Map<?, ?> map && valid(map).size() == map.size())
        ? null
        : String.format(
            Locale.ROOT,
            "%s must be a dict of up to %d strings; names and values have 1 to %d characters",
            OPTION,
            COUNT_MAX,
            LENGTH_MAX);
  }

  static Map<String, String> of(Callee callee) {
    Map<String, String> labels = new HashMap<>();
    Object own = callee.options.attributes().get(OPTION);
    if (own instanceof Map<?, ?> map) {
      map.forEach((name, value) -> labels.put(String.valueOf(name), String.valueOf(value)));
    }
    if (callee instanceof LocalCallee local
        && local.participant.peer.principal().authextra().get("meta") instanceof Map<?, ?> meta
        && meta.get("labels") instanceof Map<?, ?> ofUser) {
      labels.putAll(valid(ofUser));
    }
    return labels;
  }

  /** A whole number counts as its digits, because YAML reads {@code version: 2} as a number. */
  private static Map<String, String> valid(Map<?, ?> written) {
    Map<String, String> labels = new HashMap<>();
    written.forEach(
        (name, value) -> {
          if (labels.size() < COUNT_MAX && isValid(name) && isValid(value)) {
            labels.put(String.valueOf(name), String.valueOf(value));
          }
        });
    return labels;
  }

  private static boolean isValid(@Nullable Object part) {
    return part instanceof Long
        || part instanceof Integer
        || (part instanceof String text && !text.isEmpty() && text.length() <= LENGTH_MAX);
  }
}
