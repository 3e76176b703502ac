package io.starling.kit.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressMemoryTest {

  @Test
  void aProgressiveResultIsChargedOnlyWhileItIsConsumed() {
    ValueMemory values = new ValueMemory(ValueLimits.DEFAULT);
    ByteBuf frame =
        Unpooled.copiedBuffer("[50,1,{},[\"" + "x".repeat(50_000) + "\"]]", StandardCharsets.UTF_8);
    Payload payload =
        ((Result) new Serializers(Serializers.NESTING_MAX).of(SerializerFormat.JSON).read(frame))
            .payload();
    List<Long> charged = new ArrayList<>();

    try (ValueMemory.Share request = values.open()) {
      PendingOutcome.passProgress(payload, request, _ -> charged.add(values.taken()));

      assertThat(charged.getFirst()).isGreaterThanOrEqualTo(50_000);
      assertThat(values.taken()).isZero();
    }
  }
}
