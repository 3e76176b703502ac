package io.starling.mqtt.session;

import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.payload.Attributes;
import io.starling.mqtt.payload.MqttPayload;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.topic.Topic;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns MQTT messages into WAMP publications. */
final class Publications {

  /** A Mosquitto bridge reports its state below this topic. */
  private static final String BRIDGE_STATE = "$SYS/broker/connection/";

  /** Another broker's prefix for delayed messages. No subscriber would get them here. */
  private static final String DELAYED = "$delayed/";

  private static final List<String> RESERVED =
      List.of(
          SystemTopics.PREFIX,
          Subscription.SHARED,
          Subscription.PROCEDURE,
          ServedProcedures.RESPONSES,
          Subscriptions.QUEUE,
          DELAYED);

  private Publications() {}

  /** Returns whether clients cannot publish on a topic, because the server defines its meaning. */
  static boolean isReserved(Topic topic) {
    return topic.isSpecial()
        && RESERVED.stream().anyMatch(topic.name()::startsWith)
        && !topic.name().startsWith(BRIDGE_STATE);
  }

  /** Returns why clients cannot publish on a reserved topic. */
  static String refusalOf(Topic reserved) {
    return reserved.name().startsWith(DELAYED)
        ? DELAYED + " is not supported; a durable consumer can delay messages"
        : "clients cannot publish on " + reserved;
  }

  /** Returns the topic on which MQTT clients get the events of a URI, or null if they get none. */
  static @Nullable Topic topicOf(Uri uri) {
    Topic topic = Topic.of(uri);
    return topic == null || isReserved(topic) ? null : topic;
  }

  /** Returns the PUBLISH of a message that the router confirms if its QoS is above 0. */
  static Publish confirmed(long request, MqttMessage message, boolean excludeMe) {
    return of(request, message, message.qos() > 0, excludeMe);
  }

  static Publish of(long request, MqttMessage message, boolean acknowledge, boolean excludeMe) {
    PublishOptions options =
        PublishOptions.DEFAULT
            .withAcknowledge(acknowledge)
            .withExcludeMe(excludeMe)
            .withRetain(message.retain())
            .withAttributes(Attributes.of(message));
    return new Publish(request, options, message.topic().uri(), new MqttPayload(message));
  }
}
