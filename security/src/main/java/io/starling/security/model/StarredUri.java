package io.starling.security.model;

import java.util.Arrays;
import java.util.stream.Collectors;

/** URIs with a star, which people take for a pattern; here it stands for itself only. */
public final class StarredUri {

  private static final String STAR = "*";

  private StarredUri() {}

  /** Returns whether a URI has a star that is taken word for word. */
  public static boolean is(String uri) {
    return uri.contains(STAR);
  }

  /** Tells what a star does, and how to write what it was probably meant to say. */
  public static String advice(String uri) {
    return "'" + uri + "': a * inside a URI is matched literally; write " + spelling(uri);
  }

  private static String spelling(String uri) {
    String start = uri.replaceFirst("\\*+$", "").replaceFirst("(\\.\\*+)+\\.$", ".");
    if (!is(start)) {
      return "match: prefix, uri: " + quoted(start);
    }
    String[] components = uri.split("\\.", -1);
    return Arrays.stream(components).allMatch(part -> part.equals(STAR) || !is(part))
        ? "match: wildcard, uri: "
            + quoted(
                Arrays.stream(components)
                    .map(part -> part.equals(STAR) ? "" : part)
                    .collect(Collectors.joining(".")))
        : "match: prefix with the beginning of the URIs, or match: wildcard with nothing between"
            + " the dots that stand for any component";
  }

  private static String quoted(String uri) {
    return uri.isEmpty() || uri.startsWith(".") ? '"' + uri + '"' : uri;
  }
}
