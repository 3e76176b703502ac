package io.starling.rabbitmq;

import io.starling.kit.report.LossCause;

/** Why a message did not cross between a realm and RabbitMQ. */
final class RabbitLosses {

  private static final String USE_DURABLE =
      "set durable: true for topics that must not lose events";
  private static final String FAILED = "an event could not be converted, or no queue accepted it";
  private static final String SEE_STATUS = "see last_error in starling rabbitmq status";

  static final LossCause BUFFER_FULL =
      LossCause.live(
          "buffer_full",
          "the waiting events exceeded rabbitmq.buffer or the realm's memory budget",
          USE_DURABLE);
  static final LossCause STOPPED =
      LossCause.live("stopped", "the rule was stopping, restarting or moving", USE_DURABLE);
  static final LossCause PAUSED = LossCause.live("paused", "the rule was paused", USE_DURABLE);
  static final LossCause UNDELIVERABLE = LossCause.live("undeliverable", FAILED, SEE_STATUS);
  static final LossCause DROPPED =
      LossCause.durable("dropped", FAILED, SEE_STATUS + ", and set dead_letter");
  static final LossCause TRUNCATED =
      LossCause.durable(
          "truncated",
          "a stream discarded messages before the rule read them",
          "make the stream's retention long enough for the longest pause or outage");
  static final LossCause REJECTED =
      LossCause.durable(
          "rejected",
          "a message could not be published; RabbitMQ keeps it only if its queue has a dead-letter"
              + " exchange",
          SEE_STATUS + ", and check the dead-letter queue");

  private RabbitLosses() {}
}
