package io.starling.mqtt.bridge;

import io.starling.kit.report.LossCause;
import io.starling.kit.rule.RuleLosses;

/** Why a message did not cross between a realm and a remote broker. */
final class MqttBridgeLosses {

  private static final String USE_QOS_1 = "set qos: 1 for topics that must not lose messages";
  private static final String SEE_DEAD_LETTERS =
      "see last_error in starling mqtt-bridge status, and read the history of"
          + " mqtt_bridge.NAME.dead_letters";

  static final LossCause SESSION_LOST =
      LossCause.durable(
          "session_lost",
          "the broker lost the rule's session with an unknown number of messages, counted as one",
          "enable the broker's persistence, and keep sessions for the longest outage");
  static final LossCause REJECTED =
      LossCause.durable("rejected", "an incoming message could not be published", SEE_DEAD_LETTERS);
  static final LossCause UNEXPECTED_TOPIC =
      LossCause.durable(
          "unexpected_topic",
          "the broker sent a message under a topic that no entry of the rule matches",
          SEE_DEAD_LETTERS);
  static final LossCause NOT_RETAINED =
      LossCause.live(
          "not_retained",
          "the broker delivered a message, but had no room to retain it",
          "raise the broker's limits for retained messages, or set retain: false");
  static final LossCause DISCONNECTED =
      LossCause.live(
          "disconnected", "the connection ended while QoS 0 messages were under way", USE_QOS_1);
  static final LossCause RETAINED_REPEAT =
      LossCause.skip(
          "retained_repeat",
          "skipped, because the broker repeated its retained messages for a renewed subscription",
          "this prevents duplicates, and needs no action");
  static final LossCause UNMATCHED =
      LossCause.skip(
          "unmatched",
          "skipped, because an edit has removed the entry for their topic",
          "this needs no action");
  static final LossCause MESSAGE_EXPIRED =
      LossCause.skip(
          "message_expired",
          "skipped, because their message expiry interval had passed",
          "publish them with a longer interval");

  static final RuleLosses OF_RULES =
      RuleLosses.of(
          "mqtt-bridge",
          "an event could not be converted, or the broker refused it",
          LossCause.receiverLists(
              "if the broker needs these events, publish them without receiver lists"),
          RETAINED_REPEAT,
          UNMATCHED,
          MESSAGE_EXPIRED);

  private MqttBridgeLosses() {}
}
