package io.starling.kit.schema;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Follows JSON pointers (RFC 6901) through maps and lists. */
public final class JsonPointers {

  private static final Pattern INDEX = Pattern.compile("0|[1-9][0-9]{0,8}");
  private static final Pattern PLAIN = Pattern.compile("#(?:/[\\w$.~/-]++)?");

  private JsonPointers() {}

  /** Returns the target of a reference such as {@code #/$defs/Order}; null if there is none. */
  public static @Nullable Object resolve(Object root, String reference) {
    Object target = reference.equals("#") || reference.startsWith("#/") ? root : null;
    for (String segment : segments(reference)) {
      target = child(target, segment);
    }
    return target;
  }

  /** Decodes the percent escapes in a part of a reference, unless one of them is malformed. */
  public static String decoded(String part) {
    try {
      return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      return part;
    }
  }

  /** Returns whether a reference is a JSON pointer that needs no percent escapes. */
  public static boolean isPlain(String reference) {
    return PLAIN.matcher(reference).matches();
  }

  /** Returns the unescaped segments after the first slash. */
  static List<String> segments(String pointer) {
    return Arrays.stream(pointer.split("/", -1))
        .skip(1)
        .map(segment -> segment.replace("~1", "/").replace("~0", "~"))
        .toList();
  }

  static @Nullable Object child(@Nullable Object parent, String segment) {
    if (parent instanceof List<?> list && INDEX.matcher(segment).matches()) {
      int index = Integer.parseInt(segment);
      return index < list.size() ? list.get(index) : null;
    }
    return parent instanceof Map<?, ?> map ? map.get(segment) : null;
  }
}
