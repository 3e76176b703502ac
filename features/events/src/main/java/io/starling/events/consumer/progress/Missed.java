package io.starling.events.consumer.progress;

import io.starling.kit.report.LossCause;

/** The causes for which a consumer loses or skips events. */
public final class Missed {

  private static final String RAISE_LIMITS = "raise the history's limits, or set full: refuse";

  public static final LossCause EXPIRED =
      LossCause.durable(
          "expired", "the events expired before the consumer processed them", RAISE_LIMITS);

  public static final LossCause UNREADABLE =
      LossCause.durable(
          "unreadable", "the consumer could not read the events again for a retry", RAISE_LIMITS);

  public static final LossCause HISTORY_DELETED =
      LossCause.durable(
          "history_deleted",
          "the history was deleted before the consumer read the events",
          "let consumers catch up before you delete their history");

  public static final LossCause HISTORY_RESTORED =
      LossCause.durable(
          "history_restored",
          "a node was restored from a backup, which lacks some of the consumer's unprocessed"
              + " events",
          "republish the events that are newer than the backup; the events in the backup are still"
              + " delivered");

  public static final LossCause DEAD_LETTER_EXPIRED =
      LossCause.durable(
          "dead_letter_expired",
          "dead letters expired or were deleted before they were replayed or discarded",
          "raise the limits of the dead-letter topic's history, or replay dead letters sooner");

  public static final LossCause DISCARDED =
      LossCause.durable(
          "discarded",
          "an operator forced a seek, a change of topic or a deletion of the consumer",
          "let the consumer catch up first; while the history still has the events, 'starling"
              + " consumer seek' can return to them");

  public static final LossCause SKIPPED =
      LossCause.durable(
          "skipped",
          "an operator skipped the events",
          "set dead_letter, so that events that keep failing can be replayed");

  public static final LossCause NOT_LISTED =
      LossCause.receiverLists(
          "if the consumer needs these events, set its run_as to a user whom the lists admit, or"
              + " publish without lists; 'starling consumer seek' returns to the skipped events."
              + " A webhook's consumer can run only as an administrator of the realm");

  private Missed() {}
}
