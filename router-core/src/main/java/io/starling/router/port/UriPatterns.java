package io.starling.router.port;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the topic or procedure patterns that administrators write in documents. WAMP treats {@code
 * *} as an ordinary character, so {@code com.shop.*} is a valid URI that matches nothing its author
 * meant.
 */
public final class UriPatterns {

  private UriPatterns() {}

  /**
   * Returns what is wrong with a pattern and how to correct it, or null if nothing is wrong. The
   * message starts with the quoted URI.
   */
  public static @Nullable String mistake(MatchPolicy match, Uri uri) {
    String text = uri.text();
    if (hasStar(text)) {
      return starMistake(text);
    }
    if (uri.isValid(match.rule(false))) {
      return null;
    }
    if (text.endsWith(".") && uri.isValid(MatchPolicy.PREFIX.rule(false))) {
      return "'" + text + "' ends with a dot; add match: prefix, or remove the dot";
    }
    if (text.contains(".") && uri.isValid(MatchPolicy.WILDCARD.rule(false))) {
      return "'" + text + "' has an empty component, which needs match: wildcard";
    }
    return "'" + text + "' is not a valid URI for match: " + match.wireName();
  }

  /** Returns whether a URI contains a star, which its author probably meant as a pattern. */
  public static boolean hasStar(String uri) {
    return uri.contains("*");
  }

  /** Returns what {@link #mistake} returns for a URI with a star. */
  public static String starMistake(String uri) {
    return "'" + uri + "' matches only a literal '*'; " + withoutStars(uri);
  }

  private static String withoutStars(String text) {
    String prefix = text.replaceFirst("\\*+$", "").replaceFirst("(\\.\\*+)+\\.$", ".");
    if (!hasStar(prefix)) {
      return "write '" + prefix + "' with match: prefix";
    }
    String wildcard = withEmptyComponents(text);
    if (hasStar(wildcard)) {
      // Emptying that component would match more than its author meant.
      return "use match: prefix, or match: wildcard with an empty component for any value";
    }
    return "write '" + wildcard + "' with match: wildcard";
  }

  /** Returns a URI in which each component {@code *} is empty, as in a wildcard pattern. */
  public static String withEmptyComponents(String uri) {
    return Arrays.stream(uri.split("\\.", -1))
        .map(component -> component.equals("*") ? "" : component)
        .collect(Collectors.joining("."));
  }

  /** Returns whether a URI matches a filter in which {@code *} stands for any characters. */
  public static boolean matchesGlob(String pattern, String text) {
    int star = pattern.indexOf('*');
    if (star < 0) {
      return pattern.equals(text);
    }
    int last = pattern.lastIndexOf('*');
    int end = pattern.length() - last - 1;
    if (!text.regionMatches(0, pattern, 0, star)
        || !text.regionMatches(text.length() - end, pattern, last + 1, end)) {
      return false;
    }
    int at = star;
    for (int next = pattern.indexOf('*', star + 1); next >= 0; ) {
      String part = pattern.substring(star + 1, next);
      int found = text.indexOf(part, at);
      if (found < 0) {
        return false;
      }
      at = found + part.length();
      star = next;
      next = pattern.indexOf('*', star + 1);
    }
    return at <= text.length() - end;
  }
}
