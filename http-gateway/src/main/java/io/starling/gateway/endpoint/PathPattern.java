package io.starling.gateway.endpoint;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A path pattern, such as {@code /users/:id/files/[...]}.
 *
 * @param segments each a literal, or {@link #ANY} for a parameter
 * @param names the parameters' names, in order
 * @param isOpen whether it also matches all paths below it
 */
public record PathPattern(List<String> segments, List<String> names, boolean isOpen) {

  /** Marks a parameter. No literal segment contains a slash. */
  public static final String ANY = "/";

  public static final String REST = "[...]";
  private static final int VARIANTS_MAX = 32;
  public static final int SEGMENTS_MAX = 64;

  /**
   * Parses a path, whose parts in brackets are optional.
   *
   * @return all of its variants
   * @throws IllegalArgumentException if it is malformed
   */
  public static List<PathPattern> parse(String path) {
    boolean isOpen = path.endsWith(REST);
    String closed = isOpen ? path.substring(0, path.length() - REST.length()) : path;
    if (closed.indexOf('[') < 0 && closed.indexOf(']') < 0) {
      return List.of(of(closed, isOpen));
    }
    return variants(closed).stream().map(variant -> of(variant, isOpen)).distinct().toList();
  }

  /** Expands the optional parts in brackets to all variants, the longest first. */
  public static Set<String> variants(String text) {
    Set<String> found = new LinkedHashSet<>();
    expand(text, found);
    return found;
  }

  private static void expand(String text, Set<String> found) {
    int open = text.lastIndexOf('[');
    int close = text.indexOf(']', Math.max(open, 0));
    if (open < 0 && close < 0) {
      found.add(text);
      if (found.size() > VARIANTS_MAX) {
        throw new IllegalArgumentException(
            "has too many optional parts in brackets; they allow more than "
                + VARIANTS_MAX
                + " paths");
      }
      return;
    }
    if (open < 0 || close < 0) {
      throw new IllegalArgumentException("has an unmatched bracket");
    }
    String before = text.substring(0, open);
    String behind = text.substring(close + 1);
    expand(before + text.substring(open + 1, close) + behind, found);
    expand(before + behind, found);
  }

  private static PathPattern of(String path, boolean isOpen) {
    List<String> segments = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (String segment : path.split("/", -1)) {
      if (segment.startsWith(":")) {
        String name = segment.substring(1);
        if (name.isEmpty() || names.contains(name)) {
          throw new IllegalArgumentException(
              "needs a unique name for each path parameter, such as ':id'");
        }
        names.add(name);
        segments.add(ANY);
      } else if (!segment.isEmpty()) {
        segments.add(segment);
      }
    }
    if (segments.size() > SEGMENTS_MAX) {
      throw new IllegalArgumentException("has more than " + SEGMENTS_MAX + " segments");
    }
    return new PathPattern(List.copyOf(segments), List.copyOf(names), isOpen);
  }

  /** Returns the part of a matching path that {@code [...]} stands for, as it was sent. */
  public String restOf(String path) {
    int slash = 0;
    for (int i = 0; i < segments.size() && slash >= 0; i++) {
      slash = path.indexOf('/', slash + 1);
    }
    return isOpen && slash >= 0 ? path.substring(slash + 1) : "";
  }

  /** Returns whether it ends with {@code [...]}, and matches a path's decoded segments. */
  boolean covers(List<String> path) {
    return isOpen
        && segments.size() <= path.size()
        && IntStream.range(0, segments.size())
            .allMatch(i -> segments.get(i).equals(ANY) || segments.get(i).equals(path.get(i)));
  }

  /** Returns whether its first segment is a literal. */
  public boolean beginsWithWord() {
    return !segments.isEmpty() && !segments.getFirst().equals(ANY);
  }

  /** Returns whether another pattern matches the same requests. */
  public boolean isLike(PathPattern other) {
    return segments.equals(other.segments) && isOpen == other.isOpen;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    int named = 0;
    for (String segment : segments) {
      text.append('/').append(segment.equals(ANY) ? ":" + names.get(named++) : segment);
    }
    return isOpen || text.isEmpty() ? text + "/" + (isOpen ? REST : "") : text.toString();
  }
}
