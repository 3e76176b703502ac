package io.starling.mqtt.persistent.state;

import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MqttMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stored part of a queued message.
 *
 * @param subscriptionIds not null if the message is for one client, and its QoS and retain flag are
 *     final. Otherwise the client's subscriptions determine these when the message is sent
 * @param publisher the session that {@code receipt} belongs to
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Content(
    MqttMessage message,
    int @Nullable [] subscriptionIds,
    long publisher,
    @Nullable Receipt receipt,
    Provenance provenance) {

  /** Returns whether this is a retained message that was queued for a new subscription. */
  public boolean isReplay() {
    return subscriptionIds != null;
  }

  /** Returns the message's size for quotas, in bytes. */
  public int size() {
    return message.memory() + provenance.memory();
  }

  /**
   * Returns a copy without the payload and the properties. It expires at once, so a node that does
   * not know of the erasure drops it too.
   */
  public Content erased() {
    MessageProperties expired =
        new MessageProperties(MessageProperties.ABSENT, 0, null, null, null, List.of());
    MqttMessage empty =
        new MqttMessage(message.topic(), message.qos(), message.retain(), expired, new byte[0]);
    return new Content(empty, subscriptionIds, publisher, receipt, provenance);
  }

  /** Returns whether {@link #erased} has left nothing to remove. */
  public boolean isBlank() {
    return message.payload().length == 0
        && message.encodedProperties().length == 0
        && message.properties().expirySeconds() == 0;
  }

  /** Returns a copy with another provenance. */
  public Content with(Provenance other) {
    return new Content(message, subscriptionIds, publisher, receipt, other);
  }
}
