package io.starling.router.history;

import io.starling.router.port.TopicPattern;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;

/** The topics that a reader wants from a history. */
record TopicFilter(MatchPolicy match, Uri uri) implements TopicPattern {

  /** Returns the topics that a query can find in a view. */
  static TopicFilter of(HistoryView view, HistoryQuery query) {
    Uri only = query.topic();
    return only == null
        ? new TopicFilter(view.match(), view.uri())
        : new TopicFilter(MatchPolicy.EXACT, only);
  }
}
