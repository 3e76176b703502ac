package io.starling.mqtt.packet;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerPacketDecoderTest {

  private final BrokerPacketDecoder decoder = new BrokerPacketDecoder();

  private BrokerPacket decode(int first, byte[] body) {
    ByteBuf bytes = Unpooled.buffer().writeByte(first).writeByte(body.length).writeBytes(body);
    return decoder.decode(bytes, bytes.readableBytes(), Version.V5);
  }

  private BrokerPacket decode(int first, String body) {
    return decode(first, HexFormat.of().parseHex(body.replace(" ", "")));
  }

  @ParameterizedTest
  @CsvSource({
    "DUP at QoS 0, 0x38, 00",
    "QoS 2, 0x34, 0007 00",
    "the packet identifier 0, 0x32, 0000 00",
    "two subscription identifiers, 0x30, 04 0b01 0b02",
    "a repeated property, 0x30, 04 0101 0101",
    "a property of CONNACK, 0x30, 02 2401",
    "an unknown property, 0x30, 03 7f0102",
    "the payload format 2, 0x30, 02 0102",
    "an empty response topic, 0x30, 03 080000",
    "a wildcard in the response topic, 0x30, 04 08000123",
    "a user property that is not UTF-8, 0x30, 07 26 0001ff 000161",
    "the topic alias 0, 0x30, 03 230000",
    "a padded length, 0x30, 8000"
  })
  void aMessageWithAClearMeaningIsAccepted(String deviation, int first, String middle) {
    assertThat(decode(first, "000174" + middle + "78"))
        .as(deviation)
        .isInstanceOfSatisfying(
            BrokerPacket.Published.class,
            it -> assertThat(it.message().payload()).containsExactly('x'));
  }

  @Test
  void noMessageEndsTheConnection() {
    Random random = new Random(1);
    for (int i = 0; i < 50_000; i++) {
      byte[] body = new byte[random.nextInt(16)];
      for (int j = 0; j < body.length; j++) {
        body[j] = (byte) (random.nextInt(4) == 0 ? random.nextInt(256) : random.nextInt(4));
      }
      assertThat(decode(0x30 | random.nextInt(16), body))
          .isInstanceOfAny(BrokerPacket.Published.class, BrokerPacket.Unreadable.class);
    }
  }

  @Test
  void limitsThatAreOutOfRangeAreIgnored() {
    assertThat(decode(0x20, "0000 0a 2402 210000 2700000000")).isEqualTo(decode(0x20, "0000 00"));
  }

  @Test
  void aCodeCountsEvenIfItsPropertiesAreBroken() {
    assertThat(decode(0x40, "0001 87 05 1f00"))
        .isEqualTo(new BrokerPacket.PubAck(1, BrokerReason.of(BrokerCode.NOT_AUTHORIZED)));
  }
}
