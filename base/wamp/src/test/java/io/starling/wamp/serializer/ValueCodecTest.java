package io.starling.wamp.serializer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.EncodedPayload.Transcodings.Part;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Single values in each format. */
class ValueCodecTest {

  private static final Map<String, Object> VALUE =
      Map.of("list", List.of(1L, "two", 3.5), "flag", true);

  @ParameterizedTest
  @EnumSource
  void aValueComesBackAsItWasWritten(SerializerFormat format) {
    ValueCodec codec = new ValueCodec(format);

    byte[] first = codec.write(VALUE);

    assertThat(codec.read(first, bytes -> {})).isEqualTo(VALUE);
    assertThat(codec.write(VALUE)).isEqualTo(first);
  }

  @ParameterizedTest
  @EnumSource
  void anEncodedValueIsTheOnlyArgumentOfAPayload(SerializerFormat format) {
    ValueCodec codec = new ValueCodec(format);

    Payload payload = codec.argument(codec.write(VALUE));

    PayloadReader reader = new PayloadReader(10);
    assertThat(reader.args(payload, new ValueBound())).containsExactly(VALUE);
    assertThat(reader.kwargs(payload, new ValueBound())).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void receivedArgumentsAreWrittenInAnyFormat(SerializerFormat format) {
    EncodedPayload received =
        (EncodedPayload) new ValueCodec(SerializerFormat.JSON).argument("7".getBytes(UTF_8));
    ValueCodec codec = new ValueCodec(format);

    byte[] written =
        codec.write(Map.of("args", new EncodedValue(received, Part.ARGS), "end", false));

    assertThat(codec.read(written, bytes -> {}))
        .isEqualTo(Map.of("args", List.of(7L), "end", false));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1,2", "1 2", "{", "[1]]", "nul", "]", "1],[2"})
  void whatIsNotExactlyOneValueIsRefused(String text) {
    ValueCodec codec = new ValueCodec(SerializerFormat.JSON);

    assertThatExceptionOfType(ProtocolViolation.class)
        .isThrownBy(() -> codec.argument(text.getBytes(UTF_8)));
    assertThatExceptionOfType(ProtocolViolation.class)
        .isThrownBy(() -> codec.read(text.getBytes(UTF_8), bytes -> {}));
  }

  @Test
  void whatFollowsAFaultIsReadAsUsual() {
    ValueCodec codec = new ValueCodec(SerializerFormat.JSON);
    assertThatExceptionOfType(ProtocolViolation.class)
        .isThrownBy(() -> codec.argument("[[1".getBytes(UTF_8)));

    assertThat(codec.read("[2]".getBytes(UTF_8), bytes -> {})).isEqualTo(List.of(2L));
  }
}
