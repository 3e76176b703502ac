package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.message.Payload;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocalClientTest {

  @Test
  void argumentsThatAreEncodedBeforehandMayHaveLongIntegers() {
    List<Object> args = List.of(new BigInteger("9".repeat(30)), Map.of("a", "é\"\n"), 1.5, -3L);

    Payload encoded = LocalClient.encoded(Payload.of(args.toArray()));

    assertThat(new PayloadReader(Serializers.NESTING_LIMIT).args(encoded, new ValueBound()))
        .isEqualTo(args);
  }
}
