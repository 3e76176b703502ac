package io.starling.gateway.http;

import io.starling.kit.files.MediaTypes;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Content negotiation for media types (RFC 9110, section 12.5.1). */
public final class Preference {

  private static final Pattern QUALITY = Pattern.compile("[qQ]=(?=\\.?[0-9])[01]?(\\.[0-9]*)?");
  private static final String ANY = "*/*";

  private Preference() {}

  /** Returns whether a media type matches a list, which can contain wildcards. */
  public static boolean contains(List<String> allowed, String mediaType) {
    return allowed.stream()
        .anyMatch(pattern -> rank(MediaTypes.withoutParameters(pattern), mediaType) >= 0);
  }

  /**
   * Returns the provided type that {@code Accept} prefers, or null if none is acceptable.
   *
   * @param accept empty if the header is missing
   */
  public static @Nullable String best(String accept, List<String> provided) {
    if (accept.isBlank() || accept.equals(ANY)) {
      return provided.isEmpty() ? Bodies.JSON : provided.getFirst();
    }
    String best = null;
    double most = 0;
    for (String type : provided) {
      double weight = weight(accept, MediaTypes.withoutParameters(type));
      if (weight > most) {
        best = type;
        most = weight;
      }
    }
    return best;
  }

  /** Returns the quality value of the most specific matching range. */
  private static double weight(String accept, String mediaType) {
    int exactness = -1;
    double weight = 0;
    for (String range : accept.split(",", -1)) {
      int rank = rank(MediaTypes.withoutParameters(range), mediaType);
      if (rank > exactness) {
        exactness = rank;
        weight = quality(range);
      }
    }
    return weight;
  }

  private static int rank(String pattern, String mediaType) {
    if (pattern.equals(mediaType)) {
      return 2;
    }
    if (pattern.equals(ANY) || pattern.equals("*")) { // Old Java clients send one asterisk.
      return 0;
    }
    return pattern.endsWith("/*")
            && mediaType.startsWith(pattern.substring(0, pattern.length() - 1))
        ? 1
        : -1;
  }

  private static double quality(String range) {
    for (String parameter : range.split(";", -1)) {
      String text = parameter.strip();
      if (QUALITY.matcher(text).matches()) {
        return Double.parseDouble(text.substring(2));
      }
    }
    return 1;
  }
}
