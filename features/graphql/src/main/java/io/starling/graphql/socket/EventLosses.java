package io.starling.graphql.socket;

import io.starling.kit.report.LossCause;

/** Why a GraphQL subscriber does not receive an event. */
final class EventLosses {

  static final LossCause DISCONNECTED =
      LossCause.live(
          "disconnected",
          "the subscriber's connection closed while events were waiting for it",
          "store the topic in a durable history, and resume with the argument 'after'");

  static final LossCause FAILED =
      LossCause.live(
          "event_failed",
          "the event exceeded a limit or was unreadable, so the subscriber got an error instead",
          "publish smaller events, or raise the limit that the error names");

  static final LossCause EXPIRED =
      LossCause.live(
          "expired",
          "the history had evicted the events, or was deleted, before the subscriber resumed",
          "raise the history's time or size limit");

  private EventLosses() {}
}
