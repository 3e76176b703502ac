package io.starling.mqtt.payload;

import io.starling.mqtt.packet.MqttMessage;
import io.starling.wamp.message.DeferredPayload;
import io.starling.wamp.message.EncodedPayload;

/**
 * An MQTT message as a WAMP payload. Its bytes are parsed only if something reads the arguments.
 */
public final class MqttPayload extends DeferredPayload {

  private final MqttMessage message;

  /** Wraps a message. */
  public MqttPayload(MqttMessage message) {
    this.message = message;
  }

  /** Returns the original message. */
  public MqttMessage message() {
    return message;
  }

  @Override
  public int size() {
    return message.payload().length;
  }

  @Override
  protected EncodedPayload convert() {
    return Conversion.toArguments(message.payload(), message.properties().contentType());
  }
}
