package io.starling.mqtt.persistent;

import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.persistent.replica.Environment;
import io.starling.mqtt.persistent.state.StoredMessage;

/** The expiry of queued messages. */
final class Expiry {

  private Expiry() {}

  static long ageMillis(Environment environment, StoredMessage message) {
    return Math.max(0, environment.earliestMillis() - message.millis());
  }

  /** A message with the interval 0 expires after a second, so that connected clients get it. */
  static boolean hasPassed(MqttMessage message, long ageMillis) {
    long seconds = message.properties().expirySeconds();
    return seconds != MessageProperties.ABSENT && ageMillis >= 1000 * Math.max(1, seconds);
  }
}
