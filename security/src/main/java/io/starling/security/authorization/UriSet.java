package io.starling.security.authorization;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;

/** A set of URIs that a client requests, and that a single grant must cover. */
sealed interface UriSet permits UriPattern, FilterPart {

  /** Returns the sets that together are the URIs of a valid pattern. */
  static List<UriSet> partsOf(Uri uri, MatchPolicy match) {
    return match == MatchPolicy.FILTER ? FilterPart.of(uri) : List.of(UriPattern.of(uri, match));
  }

  /** Returns whether a pattern matches all URIs of this set. */
  boolean isCoveredBy(UriPattern pattern);

  /** Returns whether one of the patterns matches all URIs of this set. */
  boolean isCoveredBy(PatternIndex index);

  /** Returns whether a pattern matches a URI of this set. */
  boolean intersects(UriPattern pattern);

  /** Returns whether one of the patterns matches a URI of this set. */
  boolean intersects(PatternIndex index);
}
