package io.starling.mqtt.persistent.state;

import io.starling.mqtt.packet.MqttMessage;
import java.util.zip.CRC32C;

/**
 * Identifies a QoS 2 message that a persistent session has published.
 *
 * @param number counts the session's QoS 2 messages. A client repeats messages in order, so a node
 *     that never saw the first attempt gives the repetition the same number
 * @param checksum of the topic and payload
 * @param epoch of the connection on which the message arrived
 * @param sequence the position of the message among the changes of {@code origin}
 */
public record Receipt(
    long number, int packetId, int checksum, long epoch, long origin, long sequence) {

  /** Returns the checksum of a message. */
  public static int checksum(MqttMessage message) {
    CRC32C crc = new CRC32C();
    crc.update(message.topic().utf8());
    crc.update(message.payload());
    return (int) crc.getValue();
  }

  /**
   * Returns whether a table has the message too. A snapshot sends receipts before messages, and its
   * sender can fail in between.
   */
  public boolean isCoveredBy(VersionVector seen) {
    return sequence <= seen.get(origin);
  }

  /** Returns whether both receipts are for the same message, on whichever connection. */
  public boolean isSameMessage(Receipt other) {
    return number == other.number && packetId == other.packetId && checksum == other.checksum;
  }
}
