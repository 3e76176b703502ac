package io.starling.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.mqtt.packet.PacketEncoder;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.packet.Version;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ConnackReasonTest {

  /** The failures in section 3.2.2.2 of the MQTT 5 specification. */
  private static final Set<Integer> ALLOWED =
      Set.of(
          0x80, 0x81, 0x82, 0x83, 0x84, 0x85, 0x86, 0x87, 0x88, 0x89, 0x8A, 0x8C, 0x90, 0x95, 0x97,
          0x99, 0x9A, 0x9B, 0x9C, 0x9D, 0x9F);

  static Stream<ReasonCode> failures() {
    return Arrays.stream(ReasonCode.values()).filter(ReasonCode::isFailure);
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aConnectionThatEndsDuringItsLoginGetsACodeThatConnackAllows(ReasonCode reason) {
    ByteBuf packet = Unpooled.buffer();

    PacketEncoder.of(Version.V5).refuse(packet, reason, "why");

    assertThat((int) packet.getUnsignedByte(3))
        .isIn(ALLOWED.contains(reason.code()) ? Set.of(reason.code()) : ALLOWED);
  }
}
