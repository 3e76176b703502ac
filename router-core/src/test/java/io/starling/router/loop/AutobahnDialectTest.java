package io.starling.router.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AutobahnDialectTest {

  private final Serializer json = new Serializers().of(SerializerFormat.JSON);
  private final AutobahnDialect dialect = new AutobahnDialect();

  /** Returns the event for a PUBLISH with these options and this payload. */
  private Event event(String options, String payload) {
    String text = "[16,1,{" + options + "},'com.topic'," + payload + "]";
    Publish publish =
        (Publish)
            json.read(
                Unpooled.copiedBuffer(text.replace('\'', '"'), StandardCharsets.UTF_8),
                Conformance.STRICT);
    return new Event(
        1,
        2,
        new EventDetails(null, null, -1, false, publish.options().passthru(), Map.of()),
        publish.payload());
  }

  private String written(Message message) {
    ByteBuf out = Unpooled.buffer();
    json.write(message, out);
    return out.toString(StandardCharsets.UTF_8).replace('"', '\'');
  }

  @Test
  void autobahnGetsABarePayloadAndOtherClientsGetPassthruMode() {
    Event event = event("'enc_algo':'cryptobox','enc_key':'k'", "'\\u0000AQID'");

    assertThat(written(dialect.translate(event)))
        .isEqualTo("[36,1,2,{'enc_algo':'cryptobox','enc_key':'k'},'\\u0000AQID']");
    assertThat(written(event))
        .isEqualTo("[36,1,2,{'ppt_scheme':'x_enc_cryptobox','ppt_keyid':'k'},['\\u0000AQID']]");
    assertThat(event.payload().size()).as("counts toward limits").isPositive();
  }

  @Test
  void theReceiversOfABroadcastShareOneTranslation() {
    Broadcast broadcast = new Broadcast(event("'enc_algo':'cryptobox'", "'\\u0000AQID'"));

    assertThat(broadcast.forAutobahn(dialect))
        .isNotSameAs(broadcast)
        .isSameAs(broadcast.forAutobahn(dialect));
  }

  @Test
  void aPayloadThatWouldCloseAutobahnsConnectionStaysInPassthruMode() {
    List<Event> events =
        List.of(
            event("'ppt_scheme':'x_enc_rot13'", "'\\u0000AQID'"),
            event("'ppt_scheme':'x_enc_cryptobox','ppt_serializer':'xml'", "'\\u0000AQID'"),
            event("'enc_algo':'cryptobox'", "'text'"),
            event("'enc_algo':'cryptobox'", "'\\u0000'"),
            event("'enc_algo':'cryptobox'", "[7]"));

    assertThat(events).allSatisfy(event -> assertThat(dialect.translate(event)).isSameAs(event));
  }
}
