package io.starling.bridge.document;

import io.starling.wamp.uri.MatchPolicy;

/**
 * Topics or procedures, and what they are called on the other side.
 *
 * @param from the URI or pattern where they come from
 * @param to the same where they go; a wildcard pattern is the same on both sides
 */
public record Names(String from, String to, MatchPolicy match) {

  /** Returns the name on the side where it goes of something that the pattern matches. */
  public String rename(String uri) {
    return from.equals(to) ? uri : to + uri.substring(from.length());
  }

  /** Returns the way back. */
  public Names reversed() {
    return new Names(to, from, match);
  }
}
