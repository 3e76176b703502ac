package io.starling.security.document;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the user or group names in a document. Bondy's files ignore case, so a name without an
 * exact match resolves to its only case-insensitive match.
 *
 * <p>Threads: safe for all.
 */
final class Names {

  private static final String SEVERAL = "";

  private final String kind;
  private final Predicate<String> isThere;
  private final Supplier<Stream<String>> all;
  private final Unresolved unresolved;
  private volatile @Nullable Map<String, String> folded;

  /**
   * Creates a resolver.
   *
   * @param kind {@code user} or {@code group}
   * @param all lists all names; called only if a name has no exact match
   * @param unresolved the names that need not exist
   */
  Names(
      String kind, Predicate<String> isThere, Supplier<Stream<String>> all, Unresolved unresolved) {
    this.kind = kind;
    this.isThere = isThere;
    this.all = all;
    this.unresolved = unresolved;
  }

  /** Returns a resolver that accepts only exact matches. */
  static Names exact(String kind, Predicate<String> isThere) {
    return new Names(kind, isThere, Stream::empty, Unresolved.NONE);
  }

  boolean has(String name) {
    return isThere.test(name);
  }

  /** Returns the matching name in its own spelling, or null. */
  @Nullable String find(String name) {
    if (isThere.test(name)) {
      return name;
    }
    Map<String, String> found = folded;
    if (found == null) {
      found = new HashMap<>();
      Map<String, String> into = found;
      all.get().forEach(each -> into.merge(fold(each), each, Names::either));
      folded = found;
    }
    String meant = found.get(fold(name));
    if (SEVERAL.equals(meant)) {
      throw new IllegalArgumentException(
          "no "
              + kind
              + " '"
              + name
              + "'; several names differ from it only in case, so write the exact name");
    }
    return meant;
  }

  /** Resolves a name, or throws {@link IllegalArgumentException}. */
  String existing(String name) {
    if (!isThere.test(name) && unresolved.takes(name)) {
      return name; // Do not fall back to a case-insensitive match.
    }
    String found = find(name);
    if (found == null) {
      throw new IllegalArgumentException("no " + kind + " '" + name + "'");
    }
    return found;
  }

  private static String either(String one, String other) {
    return one.equals(other) ? one : SEVERAL;
  }

  private static String fold(String name) {
    return name.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
  }
}
