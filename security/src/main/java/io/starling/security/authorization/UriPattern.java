package io.starling.security.authorization;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.TopicFilters;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The set of URIs that a pattern matches. URIs follow the loose rule: any number of non-empty
 * components. No set is empty.
 *
 * @param text the pattern
 * @param match how it is matched; a wildcard pattern without an empty component is exact. Only a
 *     grant's pattern can be a topic filter; a requested one is a {@link FilterPart}
 * @param components the text, split at the dots
 */
record UriPattern(String text, MatchPolicy match, List<String> components) implements UriSet {

  /**
   * Orders prefixes before wildcard patterns before exact URIs, and then by their fixed start. A
   * topic filter counts as a prefix if it ends with {@code #}, and otherwise as a wildcard pattern.
   */
  static final Comparator<UriPattern> BY_SPECIFICITY =
      Comparator.comparing((UriPattern pattern) -> pattern.match == MatchPolicy.EXACT)
          .thenComparing(UriPattern::hasFixedLength)
          .thenComparingInt(pattern -> pattern.beginning().length());

  static UriPattern of(Uri uri, MatchPolicy match) {
    List<String> components = split(uri.text());
    boolean isOne = match == MatchPolicy.WILDCARD && !components.contains("");
    return new UriPattern(uri.text(), isOne ? MatchPolicy.EXACT : match, components);
  }

  static List<String> split(String text) {
    List<String> components = new ArrayList<>();
    int start = 0;
    for (int dot = text.indexOf('.'); dot >= 0; dot = text.indexOf('.', start)) {
      components.add(text.substring(start, dot));
      start = dot + 1;
    }
    components.add(text.substring(start));
    return components;
  }

  /** Returns a pattern of the policy {@link MatchPolicy#FILTER} in its own form. */
  TopicFilter asFilter() {
    return TopicFilter.of(components);
  }

  private boolean hasFixedLength() {
    return match == MatchPolicy.FILTER ? !asFilter().isOpen() : match != MatchPolicy.PREFIX;
  }

  /** Returns the common prefix of all URIs in the set. */
  String beginning() {
    if (match == MatchPolicy.FILTER) {
      return TopicFilters.commonPrefix(Uri.of(text)).text();
    }
    if (match != MatchPolicy.WILDCARD) {
      return text;
    }
    int literals = components.indexOf("");
    return literals == 0 ? "" : String.join(".", components.subList(0, literals)) + ".";
  }

  /** Returns whether every URI of another set is in this one. */
  boolean covers(UriPattern other) {
    return switch (match) {
      case EXACT -> other.match == MatchPolicy.EXACT && text.equals(other.text);
      case PREFIX -> other.beginning().startsWith(text);
      // A prefix matches URIs of any number of components.
      case WILDCARD -> other.match != MatchPolicy.PREFIX && generalises(other.components);
      case FILTER -> asFilter().covers(other);
    };
  }

  private boolean generalises(List<String> others) {
    if (others.size() != components.size()) {
      return false;
    }
    for (int i = 0; i < components.size(); i++) {
      if (!components.get(i).isEmpty() && !components.get(i).equals(others.get(i))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean isCoveredBy(UriPattern pattern) {
    return pattern.covers(this);
  }

  @Override
  public boolean isCoveredBy(PatternIndex index) {
    return index.covers(this);
  }

  @Override
  public boolean intersects(PatternIndex index) {
    return index.intersects(this);
  }

  @Override
  public boolean intersects(UriPattern other) {
    if (other.match == MatchPolicy.FILTER) {
      return other.asFilter().parts().stream().anyMatch(part -> part.intersects(this));
    }
    if (match == MatchPolicy.EXACT) {
      return other.covers(this);
    }
    if (other.match == MatchPolicy.EXACT) {
      return covers(other);
    }
    if (match == MatchPolicy.PREFIX) {
      return other.match == MatchPolicy.PREFIX
          ? text.startsWith(other.text) || other.text.startsWith(text)
          : other.mayBeginWith(components);
    }
    return other.match == MatchPolicy.PREFIX
        ? mayBeginWith(other.components)
        : overlaps(other.components);
  }

  /** Returns whether a URI of this wildcard pattern starts with a prefix, given as components. */
  private boolean mayBeginWith(List<String> prefix) {
    if (prefix.size() > components.size()) {
      return false;
    }
    int last = prefix.size() - 1;
    for (int i = 0; i < last; i++) {
      if (!mayBeEqual(components.get(i), prefix.get(i))) {
        return false;
      }
    }
    return components.get(last).isEmpty() || components.get(last).startsWith(prefix.get(last));
  }

  private boolean overlaps(List<String> others) {
    if (others.size() != components.size()) {
      return false;
    }
    for (int i = 0; i < components.size(); i++) {
      if (!others.get(i).isEmpty() && !mayBeEqual(components.get(i), others.get(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean mayBeEqual(String component, String literal) {
    return component.isEmpty() || component.equals(literal);
  }
}
