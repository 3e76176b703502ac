package io.starling.events.consumer;

import io.starling.kit.report.LossCause;

/** The causes for which a consumer loses events. */
final class Missed {

  private static final String RAISE_LIMITS = "raise the history's limits, or set full: refuse";

  static final LossCause EXPIRED =
      LossCause.durable(
          "expired", "the events expired before the consumer processed them", RAISE_LIMITS);

  static final LossCause UNREADABLE =
      LossCause.durable(
          "unreadable", "the consumer could not read the events again for a retry", RAISE_LIMITS);

  static final LossCause HISTORY_DELETED =
      LossCause.durable(
          "history_deleted",
          "the history was deleted before the consumer read the events",
          "let consumers catch up before you delete their history");

  private Missed() {}
}
