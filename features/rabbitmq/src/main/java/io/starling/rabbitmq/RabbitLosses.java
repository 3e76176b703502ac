package io.starling.rabbitmq;

import io.starling.kit.report.LossCause;
import io.starling.kit.rule.RuleLosses;

/** Why a message did not cross between a realm and RabbitMQ. */
final class RabbitLosses {

  private static final String SEE_STATUS = "see last_error in starling rabbitmq status";

  static final LossCause DUPLICATE =
      LossCause.skip(
          "duplicate",
          "skipped, because a message with the same id was published recently",
          "if different messages share an id, set the entry's id to null");
  static final RuleLosses OF_RULES =
      RuleLosses.of(
          "rabbitmq",
          "an event could not be converted, or no queue accepted it",
          LossCause.receiverLists(
              "if RabbitMQ needs these events, publish them with lists that admit the role"
                  + " rabbitmq"),
          DUPLICATE);
  static final LossCause TRUNCATED =
      LossCause.durable(
          "truncated",
          "a stream discarded messages before the rule read them",
          "make the stream's retention long enough for the longest pause or outage");
  static final LossCause REJECTED =
      LossCause.durable(
          "rejected",
          "a message could not be published. It is in QUEUE.dead or in its stream, unless it was"
              + " oversized or its entry has on_failure: reject",
          SEE_STATUS + ", and check the dead-letter queue");

  private RabbitLosses() {}
}
