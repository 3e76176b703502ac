package io.starling.mqtt.session;

import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.topic.TopicFilter;
import io.starling.wamp.message.Event;
import io.starling.wamp.uri.Uri;

/**
 * One subscription of a client.
 *
 * @param pattern as the router has it
 * @param subscription the router's id
 * @param order is lower for older subscriptions of the same client
 */
record Filter(
    TopicFilter pattern, long subscription, long order, Packet.SubscriptionOptions options) {

  /** Returns the URI of one of this subscription's events. */
  Uri topicOf(Event event) {
    Uri named = event.details().topic();
    return named == null ? pattern.uri() : named;
  }
}
