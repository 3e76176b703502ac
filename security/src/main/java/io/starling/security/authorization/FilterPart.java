package io.starling.security.authorization;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.TopicFilters;
import io.starling.wamp.uri.Uri;
import java.util.List;

/**
 * The URIs of a topic filter, or a part of them. A filter that ends with {@code #} has two parts:
 * its parent, and everything below the parent. Different grants may cover the two.
 *
 * @param components the leading components, empty for {@code +}
 * @param isBelow whether the URIs have at least one more component, instead of no more
 */
record FilterPart(List<String> components, boolean isBelow) implements UriSet {

  /** Splits a valid filter. */
  static List<UriSet> of(Uri filter) {
    List<String> all =
        UriPattern.split(filter.text()).stream()
            .map(component -> component.equals(TopicFilters.ONE) ? "" : component)
            .toList();
    if (!all.getLast().equals(TopicFilters.REST)) {
      return List.of(new FilterPart(all, false));
    }
    List<String> parent = all.subList(0, all.size() - 1);
    return parent.isEmpty()
        ? List.of(new FilterPart(parent, true))
        : List.of(new FilterPart(parent, true), new FilterPart(parent, false));
  }

  @Override
  public boolean isCoveredBy(UriPattern pattern) {
    if (!isBelow) {
      return pattern.covers(parent());
    }
    return pattern.match() == MatchPolicy.PREFIX
        && withOneMore().beginning().startsWith(pattern.text());
  }

  @Override
  public boolean isCoveredBy(PatternIndex index) {
    return isBelow ? index.hasBeginningOf(withOneMore().beginning()) : index.covers(parent());
  }

  @Override
  public boolean intersects(UriPattern pattern) {
    if ((components.isEmpty() || components.getFirst().isEmpty()) && isSystem(pattern)) {
      return false;
    }
    if (!isBelow) {
      return parent().intersects(pattern);
    }
    int more = Math.max(1, pattern.components().size() - components.size());
    return pattern(".".repeat(components.isEmpty() ? more - 1 : more)).intersects(pattern);
  }

  @Override
  public boolean intersects(PatternIndex index) {
    return index.patterns().stream().anyMatch(this::intersects);
  }

  /** Returns whether a pattern matches only system URIs. */
  private static boolean isSystem(UriPattern pattern) {
    boolean isWhole = pattern.match() != MatchPolicy.PREFIX || pattern.components().size() > 1;
    String first = pattern.components().getFirst();
    return TopicFilters.isSystem(Uri.of(isWhole ? first : first + "_"));
  }

  private UriPattern parent() {
    return pattern("");
  }

  private UriPattern withOneMore() {
    return pattern(components.isEmpty() ? "" : ".");
  }

  private UriPattern pattern(String suffix) {
    return UriPattern.of(Uri.of(String.join(".", components) + suffix), MatchPolicy.WILDCARD);
  }
}
