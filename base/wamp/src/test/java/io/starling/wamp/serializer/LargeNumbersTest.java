package io.starling.wamp.serializer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers that not every format has, from one to the other. */
class LargeNumbersTest {

  private static final String WEI = "115792089237316195423570985008687907853269984665640564039457";

  private final AtomicInteger rounded = new AtomicInteger();
  private final Serializers serializers = new Serializers(64, rounded::incrementAndGet);

  @Test
  void integersBeyond64BitsStayExactInCbor() {
    assertThat(args(SerializerFormat.CBOR, "-" + WEI))
        .isEqualTo(List.of(new BigInteger("-" + WEI)));
    assertThat(rounded).hasValue(0);
  }

  @Test
  void integersBeyond64BitsAreTheNearestFloatInMessagePack() {
    assertThat(args(SerializerFormat.MSGPACK, WEI + ", 18446744073709551615, -9223372036854775809"))
        .isEqualTo(
            List.of(Double.parseDouble(WEI), new BigInteger("18446744073709551615"), -0x1p63));
    assertThat(rounded).hasValue(2);
  }

  @Test
  void largeIntegersThatAreKeysAreTextsInMessagePack() {
    Event event = event("{\"" + WEI + "\": 1}");
    ByteBuf cbor = written(SerializerFormat.CBOR, event);

    assertThat(args(SerializerFormat.MSGPACK, serializers.of(SerializerFormat.CBOR).read(cbor)))
        .isEqualTo(List.of(Map.of(WEI, 1L)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1e400", "-1e400"})
  void numbersBeyondTheRangeOfFloatsAreRefused(String number) {
    Event event = event(number);

    assertThat(written(SerializerFormat.JSON, event).toString(StandardCharsets.UTF_8))
        .contains(number);
    for (SerializerFormat other : List.of(SerializerFormat.MSGPACK, SerializerFormat.CBOR)) {
      assertThatThrownBy(() -> written(other, event))
          .isInstanceOf(UnrepresentableException.class)
          .hasMessageContaining("out of range");
    }
    assertThatThrownBy(() -> serializers.of(SerializerFormat.JSON).args(event.payload()))
        .hasMessageContaining("out of range");
  }

  @ParameterizedTest
  @EnumSource
  void integersBeyondTheRangeOfFloatsAreExactOrRefused(SerializerFormat format) {
    Event event = event("9".repeat(400));

    if (format == SerializerFormat.MSGPACK) {
      assertThatThrownBy(() -> written(format, event)).isInstanceOf(UnrepresentableException.class);
    } else {
      assertThat(args(format, event)).isEqualTo(List.of(new BigInteger("9".repeat(400))));
    }
  }

  private List<Object> args(SerializerFormat format, String json) {
    return args(format, event(json));
  }

  private List<Object> args(SerializerFormat format, Message message) {
    Payload payload = serializers.of(format).read(written(format, message)).payload();
    return serializers.of(format).args(payload);
  }

  private ByteBuf written(SerializerFormat format, Message message) {
    ByteBuf out = Unpooled.buffer();
    serializers.of(format).write(message, out);
    return out;
  }

  private Event event(String args) {
    ByteBuf json = Unpooled.copiedBuffer("[36,1,2,{},[" + args + "]]", StandardCharsets.UTF_8);
    Message read = serializers.of(SerializerFormat.JSON).read(json);
    return new Event(1, 2, EventDetails.DEFAULT, read.payload());
  }
}
