package io.starling.router.port;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;

/** Something that belongs to a topic, or to all topics that match a pattern. */
public interface TopicPattern {

  /** Returns how topics are matched. */
  MatchPolicy match();

  /** Returns the topic or pattern. */
  Uri uri();
}
