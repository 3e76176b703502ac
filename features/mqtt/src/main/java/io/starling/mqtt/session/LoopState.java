package io.starling.mqtt.session;

import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.PacketDecoder;
import io.starling.mqtt.payload.Attributes;
import io.starling.mqtt.payload.MqttPayload;
import io.starling.mqtt.topic.Topic;
import io.starling.router.routing.Matches;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * The shared state of one loop's MQTT sessions.
 *
 * <p>Threads: belongs to one loop.
 */
final class LoopState {

  final PacketDecoder decoder = new PacketDecoder();
  final Matches<Filter> matches = new Matches<>();

  private long lastPublication;
  private @Nullable MqttMessage lastMessage;

  /**
   * Returns an event as an MQTT message, or null if MQTT cannot express its URI or payload. An
   * event is converted once for all subscribers of this loop, and not at all if it came from a
   * local MQTT client.
   */
  @Nullable MqttMessage messageOf(Event event, Uri uri) {
    if (event.payload() instanceof MqttPayload original) {
      MqttMessage message = original.message();
      if (message.topic().uri().equals(uri)) {
        return message;
      }
    }
    if (event.details().retained()) {
      return convert(event, uri);
    }
    MqttMessage last = lastMessage;
    if (last == null || event.publication() != lastPublication || !last.topic().uri().equals(uri)) {
      lastMessage = convert(event, uri);
      lastPublication = event.publication();
    }
    return lastMessage;
  }

  private static @Nullable MqttMessage convert(Event event, Uri uri) {
    Topic topic = Publications.topicOf(uri);
    EventDetails details = event.details();
    return topic == null
        ? null
        : Attributes.toMessage(topic, details.attributes(), event.payload(), details.retained());
  }
}
