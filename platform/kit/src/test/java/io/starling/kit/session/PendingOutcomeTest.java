package io.starling.kit.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.message.DeferredPayload;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.ValueCodec;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingOutcomeTest {

  @Test
  void anMqttDeviceCanAnswerWithAnEmptyListInCbor() {
    byte[] emptyList = {(byte) 0x80};
    Payload answer =
        new DeferredPayload() {
          @Override
          protected EncodedPayload convert() {
            return (EncodedPayload) new ValueCodec(SerializerFormat.CBOR).argument(emptyList);
          }

          @Override
          public int size() {
            return emptyList.length;
          }
        };

    assertThat(PendingOutcome.args(answer, _ -> {})).containsExactly(List.of());
  }
}
