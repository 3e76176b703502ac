package io.starling.wamp.serializer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.testing.FullTier;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.SerializerFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PayloadViewTest {

  private final AtomicLong memory = new AtomicLong();
  private final PayloadView view =
      new PayloadView(new PayloadReader(16), memory::addAndGet, bytes -> {});

  private List<?> args(SerializerFormat format, ByteBuf encoded) {
    return view.args(new EncodedPayload(format, encoded, 0, encoded.readableBytes(), 0, 0));
  }

  @ParameterizedTest
  @EnumSource(SerializerFormat.class)
  @FullTier
  void aLargePayloadIsEqualToItsValuesAndTakesLessMemoryThanItsBytes(SerializerFormat format) {
    Object rows =
        LongStream.range(0, 20_000)
            .mapToObj(n -> Map.of("n", n, "tags", List.of("é", 0.5)))
            .toList();
    List<?> value =
        Arrays.asList(null, Map.of("rows", rows, "text", "é".repeat(100_000), "n", 1L), 7L);
    byte[] encoded = new ValueCodec(format).write(value);

    for (ByteBuf buffer :
        List.of(Unpooled.wrappedBuffer(encoded), Unpooled.directBuffer().writeBytes(encoded))) {
      assertThat(value.equals(args(format, buffer))).isTrue();
      assertThat(memory.getAndSet(0)).isBetween(80_000L, encoded.length / 4L);
      buffer.release();
    }
  }

  @ParameterizedTest
  @EnumSource(SerializerFormat.class)
  void aRepeatedKeyIsRefusedInSmallAndLargeDicts(SerializerFormat format) {
    for (String text : List.of("", "x".repeat(20_000))) {
      ByteBuf encoded =
          Unpooled.wrappedBuffer(new ValueCodec(format).write(List.of(Map.of("m", text, "n", 1L))));
      encoded.setByte(encoded.bytesBefore((byte) 'm'), 'n');

      assertThatThrownBy(() -> args(format, encoded).getFirst())
          .isInstanceOf(PayloadView.RepeatedKey.class);
    }
  }
}
