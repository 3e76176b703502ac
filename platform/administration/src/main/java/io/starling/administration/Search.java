package io.starling.administration;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Filters a list by the keyword {@code search}: an object matches if one of its values contains the
 * string, ignoring case and surrounding spaces.
 */
final class Search {

  /** Keys that are not searched, because all objects of a list have the same values. */
  private static final Set<String> COMMON = Set.of("type", "version");

  private Search() {}

  /** Returns the matching items; all of them if the call has no search. */
  static <T> Stream<T> in(AdminCall call, Stream<T> all, Function<T, ? extends Map<?, ?>> view) {
    String wanted = wanted(call);
    if (wanted.isEmpty()) {
      return all;
    }
    return all.filter(
        item ->
            view.apply(item).entrySet().stream()
                .anyMatch(
                    entry ->
                        !COMMON.contains(String.valueOf(entry.getKey()))
                            && has(entry.getValue(), wanted)));
  }

  /** Returns whether a call has a search string. */
  static boolean isAsked(AdminCall call) {
    return !wanted(call).isEmpty();
  }

  private static String wanted(AdminCall call) {
    String text = call.textKeyword("search");
    return text == null ? "" : text.strip().toLowerCase(Locale.ROOT);
  }

  private static boolean has(@Nullable Object value, String wanted) {
    return switch (value) {
      case null -> false;
      case Boolean _ -> false;
      case Map<?, ?> map -> map.values().stream().anyMatch(each -> has(each, wanted));
      case Collection<?> list -> list.stream().anyMatch(each -> has(each, wanted));
      default -> value.toString().toLowerCase(Locale.ROOT).contains(wanted);
    };
  }
}
