package io.starling.events.consumer.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.starling.kit.delivery.LastKeyword;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.serializer.ValueCodec;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

public class LastKeywordTest {

  private static final List<Object> TOO_LARGE_TO_PARSE = Collections.nCopies(20_000, Map.of());

  private final PayloadReader reader = new PayloadReader(Serializers.NESTING_LIMIT);

  /** Returns a payload as a client with this serializer sends it. */
  public static Payload encoded(SerializerFormat format, List<?> args, Map<String, ?> kwargs) {
    ValueCodec codec = new ValueCodec(format);
    return payload(format, codec.write(args), codec.write(kwargs));
  }

  private static Payload payload(SerializerFormat format, byte[] args, byte[] kwargs) {
    return new EncodedPayload(
            format,
            Unpooled.wrappedBuffer(args, kwargs),
            0,
            args.length,
            args.length,
            kwargs.length)
        .onHeap();
  }

  @ParameterizedTest
  @EnumSource
  void theKeywordIsAddedToDictsOfAnySizeAndOverridesThePublishers(SerializerFormat format) {
    for (int entries : new int[] {0, 13, 22, 300, 70_000}) {
      for (Object bulk : List.of("small", TOO_LARGE_TO_PARSE)) {
        Map<String, Object> kwargs = new HashMap<>(Map.of("bulk", bulk, "event", "forged"));
        for (long i = 0; i < entries; i++) {
          kwargs.put("k" + i, i);
        }

        Payload more = LastKeyword.append(encoded(format, List.of(7L), kwargs), "event", 1L);

        kwargs.put("event", 1L);
        assertThat(more).isInstanceOf(EncodedPayload.class);
        assertThat(reader.args(more, new ValueBound())).containsExactly(7L);
        assertThat(kwargs.equals(reader.kwargs(more, new ValueBound(1L << 30)))).isTrue();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void anEmptyPayloadGetsTheKeyword(SerializerFormat format) {
    Payload more = LastKeyword.append(payload(format, new byte[0], new byte[0]), "event", 1L);

    assertThat(reader.args(more, new ValueBound())).isEmpty();
    assertThat(reader.kwargs(more, new ValueBound())).isEqualTo(Map.of("event", 1L));
  }

  @ParameterizedTest
  @EnumSource
  void theLastKeywordIsFoundAndRemovedWhateverItsValueQuotes(SerializerFormat format) {
    Map<String, Object> value = Map.of("message", "\"event\":{},", "nested", Map.of("event", 1L));
    for (Map<String, ?> kwargs :
        List.<Map<String, ?>>of(
            Map.of(),
            Map.of("a", "b,c"),
            Map.of("event", "mine"),
            Map.of("bulk", TOO_LARGE_TO_PARSE))) {
      Payload plain = encoded(format, List.of(7L), kwargs);
      Payload more = LastKeyword.shadow(plain, "event", value);

      Payload restored = LastKeyword.remove(more, "event");

      assertThat(LastKeyword.value(plain, "event")).isNull();
      assertThat(LastKeyword.value(more, "event")).isEqualTo(value);
      assertThat(reader.args(restored, new ValueBound())).containsExactly(7L);
      assertThat(kwargs.equals(reader.kwargs(restored, new ValueBound(1L << 30)))).isTrue();
    }
  }

  @Test
  void aTaggedCborDictOfIndefiniteLengthGetsTheKeyword() {
    String list =
        HexFormat.of().formatHex(new ValueCodec(SerializerFormat.CBOR).write(TOO_LARGE_TO_PARSE));
    byte[] dict = HexFormat.of().parseHex("d9d9f7" + "bf" + "6161" + list + "ff");

    Payload more =
        LastKeyword.append(payload(SerializerFormat.CBOR, new byte[0], dict), "event", 1L);

    assertThat(reader.kwargs(more, new ValueBound()))
        .isEqualTo(Map.of("a", TOO_LARGE_TO_PARSE, "event", 1L));
  }
}
