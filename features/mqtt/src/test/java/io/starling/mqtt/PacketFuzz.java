package io.starling.mqtt;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.PacketDecoder;
import io.starling.mqtt.packet.PacketException;
import io.starling.mqtt.packet.Version;
import io.starling.mqtt.payload.Attributes;
import io.starling.mqtt.payload.MqttPayload;
import io.starling.mqtt.topic.Topic;
import java.util.Arrays;

/**
 * The fuzz target {@code mqtt}: any bytes are packets or cause a {@link PacketException}. A message
 * keeps its topic, properties and payload when it is converted to WAMP and back, as it is on its
 * way to a disk or another node.
 *
 * <p>The first byte of an input selects the version. {@code dev/scripts/fuzz} has Jazzer call
 * {@link #fuzzerTestOneInput}.
 */
public final class PacketFuzz {

  private static final PacketDecoder DECODER = new PacketDecoder();

  private PacketFuzz() {}

  /** Checks one input. */
  public static void fuzzerTestOneInput(byte[] input) {
    try {
      decodeAll(input);
    } catch (PacketException _) {
      // The connection would be closed with this reason.
    }
  }

  /** Returns the number of complete packets. */
  static int decodeAll(byte[] input) {
    if (input.length == 0) {
      return 0;
    }
    ByteBuf in = Unpooled.wrappedBuffer(input);
    Version version = Version.values()[in.readUnsignedByte() % Version.values().length];
    for (int packets = 0; ; packets++) {
      int size = PacketDecoder.packetSize(in);
      int end = in.readerIndex() + size;
      if (size == 0 || size > in.readableBytes()) {
        return packets;
      }
      Packet packet = DECODER.decode(in, size, version);
      require(in.readerIndex() == end, "the decoder did not consume exactly one packet");
      if (packet instanceof Packet.Publish publish && publish.topic() != null) {
        checkRoundTrip(
            new MqttMessage(
                publish.topic(),
                publish.qos(),
                publish.retain(),
                publish.properties(),
                publish.payload()));
      }
    }
  }

  private static void checkRoundTrip(MqttMessage sent) {
    Topic topic = Topic.of(sent.topic().uri());
    require(topic != null && Arrays.equals(topic.utf8(), sent.topic().utf8()), "the topic changed");
    MqttMessage back =
        Attributes.toMessage(topic, Attributes.of(sent), new MqttPayload(sent).onHeap(), false);
    require(back != null && Arrays.equals(back.payload(), sent.payload()), "the payload changed");
    require(
        back.qos() == sent.qos()
            && back.retain() == sent.retain()
            && back.properties().expirySeconds() == sent.properties().expirySeconds()
            && Arrays.equals(back.encodedProperties(), sent.encodedProperties()),
        "the properties changed");
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new AssertionError(problem);
    }
  }
}
