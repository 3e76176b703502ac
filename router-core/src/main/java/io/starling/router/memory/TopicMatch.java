package io.starling.router.memory;

import io.starling.router.port.TopicPattern;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.TopicFilters;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Matches topics against patterns, for searches of stored topics. */
public final class TopicMatch {

  private TopicMatch() {}

  /** Returns whether a topic matches. */
  public static boolean matches(MatchPolicy match, Uri pattern, Uri topic) {
    return switch (match) {
      case EXACT -> topic.equals(pattern);
      case PREFIX -> topic.text().startsWith(pattern.text());
      case WILDCARD -> matchesWildcard(pattern.text(), topic.text());
      case FILTER -> TopicFilters.matches(pattern, topic);
    };
  }

  /** Requires equally many components. An empty pattern component matches any. */
  private static boolean matchesWildcard(String pattern, String topic) {
    int p = 0;
    int t = 0;
    while (true) {
      int patternEnd = end(pattern, p);
      int topicEnd = end(topic, t);
      int length = patternEnd - p;
      if (length > 0
          && !(length == topicEnd - t && topic.startsWith(pattern.substring(p, patternEnd), t))) {
        return false;
      }
      boolean last = patternEnd == pattern.length();
      if (last || topicEnd == topic.length()) {
        return last && topicEnd == topic.length();
      }
      p = patternEnd + 1;
      t = topicEnd + 1;
    }
  }

  private static int end(String uri, int begin) {
    int dot = uri.indexOf('.', begin);
    return dot < 0 ? uri.length() : dot;
  }

  /** Returns whether a pattern matches every topic that another matches. It covers itself. */
  public static boolean covers(
      MatchPolicy match, Uri pattern, MatchPolicy coveredMatch, Uri covered) {
    return switch (coveredMatch) {
      case EXACT -> matches(match, pattern, covered);
      case PREFIX -> match == MatchPolicy.PREFIX && matches(match, pattern, covered);
      case WILDCARD ->
          switch (match) {
            case EXACT, FILTER -> false;
            case PREFIX -> matches(match, pattern, beginning(coveredMatch, covered));
            // Each wildcard of the covered pattern must be a wildcard here too.
            case WILDCARD -> matches(match, pattern, covered);
          };
      case FILTER ->
          switch (match) {
            case EXACT -> false;
            case PREFIX -> matches(match, pattern, beginning(coveredMatch, covered));
            case WILDCARD -> coversFilter(pattern, covered);
            case FILTER -> pattern.equals(covered);
          };
    };
  }

  private static boolean coversFilter(Uri wildcard, Uri filter) {
    String blanked = filter.text().replaceAll("(?<=^|\\.)\\+(?=\\.|$)", "");
    return !filter.text().endsWith(TopicFilters.REST) && matchesWildcard(wildcard.text(), blanked);
  }

  /** Returns the item with this pattern, else the first longest one that covers it, else null. */
  public static <T extends TopicPattern> @Nullable T closest(
      Collection<T> all, MatchPolicy match, Uri pattern) {
    T found = null;
    for (T one : all) {
      if (one.match() == match && one.uri().equals(pattern)) {
        return one;
      }
      boolean isLonger = found == null || one.uri().length() > found.uri().length();
      if (isLonger && covers(one.match(), one.uri(), match, pattern)) {
        found = one;
      }
    }
    return found;
  }

  /** Returns the common prefix of all matching topics, which bounds a sorted table's range. */
  public static Uri beginning(MatchPolicy match, Uri pattern) {
    if (match == MatchPolicy.FILTER) {
      return TopicFilters.commonPrefix(pattern);
    }
    if (match != MatchPolicy.WILDCARD) {
      return pattern;
    }
    String text = pattern.text();
    int free = text.startsWith(".") ? 0 : text.indexOf("..") + 1;
    if (free == 0 && !text.startsWith(".") && text.endsWith(".")) {
      free = text.length();
    }
    return Uri.of(text.substring(0, free));
  }
}
