package io.starling.bridge;

import java.util.Locale;

/** Why an event did not cross a bridge. */
enum LossCause {
  /** A live event was published or in flight while the bridge was down. */
  DISCONNECTED,
  /** More live events waited than {@code bridges.backlog} allows. */
  BACKLOG_FULL,
  /** The receiving side refused a live event. */
  REFUSED,
  /** A live event exceeded a size limit of the receiving side. */
  TOO_LARGE,
  /** The connection's serializer cannot express the payload. */
  UNREPRESENTABLE,
  /** The event had already crossed the maximum number of bridges. */
  HOP_LIMIT,
  /** The history deleted a durable event before the bridge read it. */
  EXPIRED,
  /** An operator skipped a durable event. */
  SKIPPED,
  /** A forced edit discarded the backlog of a durable entry. */
  DISCARDED;

  /** Returns the name in the status and in metrics. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
