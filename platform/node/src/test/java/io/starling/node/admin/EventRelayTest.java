package io.starling.node.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EventRelayTest {

  @Test
  void aResultThatWaitsForTheCallerHoldsOnlyTheEncodedPayload() {
    String args = "[" + "{},".repeat(10_000) + "{}]";

    assertThat(relayed(args).get("args"))
        .isInstanceOfSatisfying(
            EncodedValue.class, value -> assertThat(value.length()).isEqualTo(args.length()));
  }

  @Test
  void aPayloadThatIsTooDeepForAResultIsOmitted() {
    int depth = Serializers.NESTING_LIMIT - 1;

    Map<?, ?> view = relayed("[".repeat(depth) + "]".repeat(depth));

    assertThat(view.get("args")).isNull();
    assertThat(view.get("omitted")).asString().startsWith("the payload cannot be shown");
  }

  /** Returns the progressive result for an event with these JSON arguments. */
  private static Map<?, ?> relayed(String args) {
    List<Object> results = new ArrayList<>();
    byte[] bytes = args.getBytes(UTF_8);
    EncodedPayload payload =
        new EncodedPayload(
            SerializerFormat.JSON, Unpooled.wrappedBuffer(bytes), 0, bytes.length, bytes.length, 0);
    EventRelay relay = new EventRelay(Uri.of("com.shop.orders"), results::addAll);

    relay.add(new Event(1, 1, EventDetails.DEFAULT, payload));
    relay.run(Duration.ofMinutes(1), CompletableFuture.completedFuture("done"), () -> {});

    return (Map<?, ?>) results.getFirst();
  }
}
