package io.starling.client;

import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes defensive copies of arguments, so that the caller can reuse its lists and maps. */
final class Values {

  private Values() {}

  static List<?> list(@Nullable Object[] args) {
    return args.length == 0 ? List.of() : Collections.unmodifiableList(Arrays.asList(args.clone()));
  }

  static List<?> list(List<?> args) {
    return args.isEmpty() ? List.of() : Collections.unmodifiableList(new ArrayList<>(args));
  }

  static Map<String, ?> map(Map<String, ?> kwargs) {
    return kwargs.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(kwargs));
  }

  /** Returns the given custom options, together with the earlier ones that have a kept name. */
  static Map<String, Object> attributes(
      Map<String, Object> given, Map<String, Object> earlier, String... kept) {
    Map<String, Object> all = new LinkedHashMap<>(given);
    for (String name : kept) {
      all.computeIfAbsent(name, earlier::get);
    }
    return Map.copyOf(all);
  }

  /** Returns the payload of arguments; a relay's only argument is the payload itself. */
  static Payload payload(List<?> args, Map<String, ?> kwargs) {
    return args.size() == 1 && kwargs.isEmpty() && args.getFirst() instanceof Payload opaque
        ? opaque
        : Payload.of(args, kwargs);
  }

  /** Returns the payload of a procedure's return value. */
  static Payload payload(@Nullable Object value) {
    return switch (value) {
      case null -> Payload.EMPTY;
      case Payload payload -> payload;
      case PassthruPayload packed -> packed.payload();
      case CallResult result -> payload(result.args(), result.kwargs());
      default -> Payload.of(value);
    };
  }

  /** Returns the passthru attributes of a procedure's return value, or null. */
  static @Nullable Passthru passthru(@Nullable Object value) {
    return switch (value) {
      case PassthruPayload packed -> packed.attributes();
      case CallResult result -> result.details().passthru();
      case null, default -> null;
    };
  }
}
