package io.starling.router.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueCodec;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Realms, rules and consumers own codecs, and no account is charged for those. */
class CodecMemoryTest {

  private static final List<String> LARGE = List.of("x".repeat(500_000));
  private static final int KEPT_MAX = 16 << 10;

  @ParameterizedTest
  @EnumSource
  void aCodecKeepsNoCopyOfALargeValue(SerializerFormat format) {
    ValueCodec codec = new ValueCodec(format);

    assertThat(codec.read(codec.write(LARGE), _ -> {})).isEqualTo(LARGE);
    assertThat(HeapSize.ofGraph(codec, Long.MAX_VALUE)).isLessThan(KEPT_MAX);
  }

  @ParameterizedTest
  @EnumSource
  void aReaderKeepsNoCopyOfALargePayload(SerializerFormat format) {
    byte[] args = new ValueCodec(format).write(LARGE);
    ByteBuf buffer = Unpooled.directBuffer().writeBytes(args);
    PayloadReader reader = new PayloadReader(Serializers.NESTING_LIMIT);
    var payload = new EncodedPayload(format, buffer, 0, args.length, args.length, 0);

    assertThat(reader.args(payload, _ -> {})).isEqualTo(LARGE);
    buffer.release();
    assertThat(HeapSize.ofGraph(reader, Long.MAX_VALUE)).isLessThan(KEPT_MAX);
  }
}
