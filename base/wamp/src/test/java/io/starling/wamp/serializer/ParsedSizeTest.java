package io.starling.wamp.serializer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.SerializerFormat;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ParsedSizeTest {

  @Test
  void noPublicMethodParsesWithoutAMemoryArgument() {
    assertThat(PayloadReader.class.getMethods())
        .filteredOn(method -> Set.of(List.class, Map.class).contains(method.getReturnType()))
        .isNotEmpty()
        .allSatisfy(method -> assertThat(method.getParameterTypes()).contains(LongConsumer.class));
  }

  @ParameterizedTest
  @EnumSource
  void equalsWhatParsingCharges(SerializerFormat format) {
    List<?> args = List.of("text", 1, 0.5, true, Collections.nCopies(100, Map.of()));
    Map<String, ?> kwargs = Map.of("order", Map.of("items", List.of(List.of(), "x".repeat(500))));
    byte[] message =
        new ValueCodec(format).write(List.of(16, 1, Map.of(), "com.topic", args, kwargs));
    Payload payload =
        ((Publish) new Serializers().of(format).read(Unpooled.wrappedBuffer(message))).payload();
    PayloadReader reader = new PayloadReader(Serializers.NESTING_LIMIT);

    AtomicLong charged = new AtomicLong();
    reader.args(payload, charged::addAndGet);
    reader.kwargs(payload, charged::addAndGet);

    assertThat(reader.parsedSize(payload)).isEqualTo(charged.get()).isGreaterThan(10_000);
  }
}
