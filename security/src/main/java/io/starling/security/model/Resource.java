package io.starling.security.model;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;

/**
 * The URIs that a grant applies to.
 *
 * @param uri a URI for {@link MatchPolicy#EXACT}; a prefix, empty for all URIs, for {@link
 *     MatchPolicy#PREFIX}; a pattern whose empty components match any for {@link
 *     MatchPolicy#WILDCARD}; a topic filter for {@link MatchPolicy#FILTER}
 */
public record Resource(Uri uri, MatchPolicy match) {

  /** All URIs. */
  public static final Resource ANY = new Resource(Uri.of(""), MatchPolicy.PREFIX);

  /** Throws {@link IllegalArgumentException} if no URI can match. */
  public Resource {
    if (!uri.isValid(match.rule(false))) {
      throw new IllegalArgumentException("no URI matches " + match.wireName() + " \"" + uri + "\"");
    }
  }

  @Override
  public String toString() {
    return match.wireName() + " \"" + uri + "\"";
  }
}
