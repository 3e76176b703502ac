package io.starling.mqtt.session;

import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.payload.Attributes;
import io.starling.mqtt.payload.MqttPayload;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.topic.Topic;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import java.util.List;

/** Turns MQTT messages into WAMP publications. */
final class Publications {

  /** A Mosquitto bridge reports its state below this topic. */
  private static final String BRIDGE_STATE = "$SYS/broker/connection/";

  private static final List<String> RESERVED =
      List.of(
          SystemTopics.PREFIX,
          Subscription.SHARED,
          ServedProcedures.REQUESTS,
          ServedProcedures.RESPONSES);

  private Publications() {}

  /** Returns whether clients cannot publish on a topic, because the server defines its meaning. */
  static boolean isReserved(Topic topic) {
    return topic.isSpecial()
        && RESERVED.stream().anyMatch(topic.name()::startsWith)
        && !topic.name().startsWith(BRIDGE_STATE);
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
