package io.starling.wamp.message;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads {@link Receivers} from a map of options. A single value is a list of one. */
public final class ReceiverLists {

  /** The names of the options. */
  public static final List<String> NAMES =
      List.of(
          "exclude",
          "exclude_authid",
          "exclude_authrole",
          "eligible",
          "eligible_authid",
          "eligible_authrole");

  private final Map<?, ?> options;
  private final boolean isComputed;

  private ReceiverLists(Map<?, ?> options, boolean isComputed) {
    this.options = options;
    this.isComputed = isComputed;
  }

  /**
   * Reads lists that an expression or a query has computed. A null or blank value means that the
   * data lacks the receiver, so it is an error.
   *
   * @throws IllegalArgumentException with a message that starts with the invalid option's name
   */
  public static Receivers computed(Map<?, ?> options) {
    return new ReceiverLists(options, true).read();
  }

  /**
   * Reads a client's own options. As in PUBLISH, a null list is omitted, because libraries send
   * null for the options that are not set.
   *
   * @throws IllegalArgumentException with a message that starts with the invalid option's name
   */
  public static Receivers ofClient(Map<?, ?> options) {
    return new ReceiverLists(options, false).read();
  }

  private Receivers read() {
    return new Receivers(
        list("exclude", Long.class),
        list("exclude_authid", String.class),
        list("exclude_authrole", String.class),
        list("eligible", Long.class),
        list("eligible_authid", String.class),
        list("eligible_authrole", String.class));
  }

  private <T> @Nullable Set<T> list(String name, Class<T> type) {
    Object value = options.get(name);
    if (value == null && !(isComputed && options.containsKey(name))) {
      return null;
    }
    List<?> items = value instanceof List<?> list ? list : Collections.singletonList(value);
    for (Object item : items) {
      if (isComputed && (item == null || (item instanceof String text && text.isBlank()))) {
        throw new IllegalArgumentException(
            name + " has a null or blank value; use [] for an empty list");
      }
      if (!type.isInstance(item)) {
        throw new IllegalArgumentException(
            name + " must be a list of " + (type == Long.class ? "session ids" : "strings"));
      }
    }
    return Collections.unmodifiableSet(items.stream().map(type::cast).collect(Collectors.toSet()));
  }
}
