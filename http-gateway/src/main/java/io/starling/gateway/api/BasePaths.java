package io.starling.gateway.api;

import io.starling.gateway.endpoint.PathPattern;
import io.starling.gateway.specification.Specification;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The base paths on one host, as one realm sees them. A path belongs to the realms with the longest
 * base path above it. A base path ends at its first parameter, and {@code /} belongs to no realm.
 */
final class BasePaths {

  private final Set<String> own;
  private final NavigableSet<String> others;

  BasePaths(Uri realm, List<Specification> apis) {
    own = bases(apis.stream().filter(api -> api.realm().equals(realm)));
    others = bases(apis.stream().filter(api -> !api.realm().equals(realm)));
    others.removeAll(own);
  }

  private static NavigableSet<String> bases(Stream<Specification> apis) {
    return apis.flatMap(api -> api.bases().stream())
        .map(BasePaths::fixedStart)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the segments before the first parameter, each followed by a slash. */
  private static String fixedStart(PathPattern path) {
    return fixedSegments(path).map(segment -> segment + "/").collect(Collectors.joining());
  }

  /** Returns the segments before the first parameter. */
  static Stream<String> fixedSegments(PathPattern path) {
    return path.segments().stream().takeWhile(segment -> !segment.equals(PathPattern.ANY));
  }

  /** Returns whether the realm already has this base path, or it overlaps no other realm's. */
  boolean allowsBase(PathPattern base) {
    String start = fixedStart(base);
    return own.contains(start) || !(isBelowOthers(start) || isAboveOthers(start));
  }

  /** Returns whether a path matches no request that belongs to another realm. */
  boolean allowsPath(PathPattern path) {
    String start = fixedStart(path);
    boolean isFixed = !path.isOpen() && path.names().isEmpty();
    return !isBelowOthers(start) && (isFixed || !isAboveOthers(start));
  }

  private boolean isBelowOthers(String start) {
    for (int end = start.length(); end > 0; end = start.lastIndexOf('/', end - 2) + 1) {
      String base = start.substring(0, end);
      if (own.contains(base) || others.contains(base)) {
        return others.contains(base);
      }
    }
    return false;
  }

  private boolean isAboveOthers(String start) {
    String next = others.higher(start);
    return next != null && next.startsWith(start);
  }
}
