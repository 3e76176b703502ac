package io.starling.mqtt.persistent;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.topic.TopicFilter;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import java.util.Arrays;
import java.util.List;

/** Determines how a session's subscriptions deliver a message. */
final class Matcher {

  private PatternTable<Packet.SubscriptionOptions> byPattern = PatternTable.empty();

  Matcher(List<Subscription> subscriptions) {
    for (Subscription subscription : subscriptions) {
      if (!subscription.isShared()) {
        TopicFilter pattern = subscription.pattern();
        byPattern = byPattern.put(pattern.match(), pattern.uri(), subscription.options());
      }
    }
  }

  /**
   * Returns one copy for all matching subscriptions. If the subscription that queued the message is
   * gone, the copy has QoS 1, which any such subscription allowed.
   */
  Delivery deliveryOf(Content content) {
    MqttMessage message = content.message();
    int[] fixed = content.subscriptionIds();
    if (fixed != null) {
      return new Delivery(message, message.qos(), message.retain(), fixed);
    }
    Matches<Packet.SubscriptionOptions> matches = new Matches<>();
    byPattern.matchAll(message.topic().uri(), matches);
    int granted = 0;
    boolean keepsRetain = false;
    int[] ids = new int[matches.size()];
    int count = 0;
    for (int i = 0; i < matches.size(); i++) {
      Packet.SubscriptionOptions options = matches.get(i);
      granted = Math.max(granted, options.qos());
      keepsRetain |= options.retainAsPublished();
      if (options.identifier() != 0) {
        ids[count++] = options.identifier();
      }
    }
    return new Delivery(
        message,
        Math.min(message.qos(), matches.isEmpty() ? 1 : granted),
        message.retain() && keepsRetain,
        Arrays.copyOf(ids, count));
  }
}
