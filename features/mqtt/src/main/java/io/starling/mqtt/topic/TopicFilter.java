package io.starling.mqtt.topic;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.TopicFilters;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriEscapes;
import org.jspecify.annotations.Nullable;

/**
 * The URI pattern that an MQTT topic filter stands for.
 *
 * @param match {@link MatchPolicy#EXACT} for a filter without wildcards
 */
public record TopicFilter(MatchPolicy match, Uri uri) {

  /** Returns whether each wildcard of a filter fills a level, and {@code #} comes last. */
  public static boolean isLegal(String filter) {
    String[] levels = filter.split("/", -1);
    for (int i = 0; i < levels.length; i++) {
      String level = levels[i];
      boolean isWildcard =
          level.equals(TopicFilters.ONE)
              || (level.equals(TopicFilters.REST) && i == levels.length - 1);
      if (!isWildcard && (level.contains(TopicFilters.ONE) || level.contains(TopicFilters.REST))) {
        return false;
      }
    }
    return !filter.isEmpty();
  }

  /** Returns the pattern of a legal filter. */
  public static TopicFilter of(String filter) {
    String[] levels = filter.split("/", -1);
    MatchPolicy match = MatchPolicy.EXACT;
    for (int i = 0; i < levels.length; i++) {
      if (TopicFilters.isWildcard(levels[i])) {
        match = MatchPolicy.FILTER;
      } else {
        levels[i] = UriEscapes.escape(levels[i], i);
      }
    }
    Uri uri = Uri.of(String.join(".", levels));
    return new TopicFilter(match, match == MatchPolicy.EXACT ? uri.compact() : uri);
  }

  /**
   * For a filter such as {@code a/b/#}, returns the prefix that matches the same topics except the
   * parent {@code a/b}. Returns null for all other filters.
   */
  public @Nullable TopicFilter withoutParent() {
    String text = uri.text();
    return text.endsWith(".#") && !text.contains(TopicFilters.ONE)
        ? new TopicFilter(MatchPolicy.PREFIX, Uri.of(text.substring(0, text.length() - 1)))
        : null;
  }

  /**
   * Returns the standard WAMP pattern for this filter, without the parent of a {@code #}. Returns
   * null if the filter has both kinds of wildcards.
   */
  public @Nullable TopicFilter asWampPattern() {
    String text = uri.text();
    if (match != MatchPolicy.FILTER) {
      return this;
    }
    if (text.equals(TopicFilters.REST)) {
      return new TopicFilter(MatchPolicy.PREFIX, Uri.of(""));
    }
    return text.endsWith(TopicFilters.REST)
        ? withoutParent()
        : new TopicFilter(MatchPolicy.WILDCARD, Uri.of(text.replace(TopicFilters.ONE, "")));
  }
}
