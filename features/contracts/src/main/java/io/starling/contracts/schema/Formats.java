package io.starling.contracts.schema;

import io.starling.kit.schema.Violation;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the keywords that the router does not validate, but by which receivers parse a value.
 */
final class Formats {

  /** The clients export a pattern under this keyword if only their library can apply it. */
  static final String UNCHECKED_PATTERN = "x-unchecked-pattern";

  /** These say no more than their type does. */
  private static final Set<Object> UNRESTRICTED = Set.of("int64", "double", "password", "binary");

  private static final Map<Object, String> WIDER =
      Map.of(
          "int8",
          "int16",
          "int16",
          "int32",
          "uuid1",
          "uuid",
          "uuid4",
          "uuid",
          "uuid7",
          "uuid",
          "uri",
          "uri-reference");

  private Formats() {}

  /** Describes the sender's values that the receiver cannot parse; empty if there are none. */
  static Optional<String> mismatch(Shape sender, Shape receiver) {
    return Stream.of(
            "format", "contentMediaType", "contentEncoding", "contentSchema", UNCHECKED_PATTERN)
        .flatMap(
            keyword ->
                receiver
                    .all(keyword)
                    .filter(
                        wanted ->
                            !UNRESTRICTED.contains(wanted)
                                && sender.all(keyword).noneMatch(it -> isWithin(it, wanted)))
                    .map(wanted -> Violation.brief("values without the " + keyword + " " + wanted)))
        .findFirst();
  }

  private static boolean isWithin(@Nullable Object format, Object wanted) {
    return format != null && (format.equals(wanted) || isWithin(WIDER.get(format), wanted));
  }
}
