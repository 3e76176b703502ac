package io.starling.wamp.serializer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.BadRequest;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What careless libraries write is read as it is meant, but only where that is wanted. */
class LenientReadingTest {

  private final Serializer json = new Serializers().of(SerializerFormat.JSON);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "[48,1,{},\"a\",null,{\"b\":1}] | [48,1,{},\"a\",[],{\"b\":1}]",
        "[48,1,{},\"a\",null,null] | [48,1,{},\"a\"]",
        "[48,1,{},\"a\",{},[]] | [48,1,{},\"a\"]",
        "[48,1,null,\"a\"] | [48,1,{},\"a\"]",
        "[48,1,[],\"a\",[2]] | [48,1,{},\"a\",[2]]",
        "[48,1,{\"timeout\":299.99999999999994},\"a\"] | [48,1,{\"timeout\":300},\"a\"]",
        "[48,1,{\"timeout\":0.2},\"a\"] | [48,1,{\"timeout\":1},\"a\"]",
        "[48,1.0,{},\"a\"] | [48,1,{},\"a\"]",
        "[16,1,{\"exclude\":[1e3]},\"a\",null] | [16,1,{\"exclude\":[1000]},\"a\"]",
        "[70,1,null,null] | [70,1,{}]",
        "[8,68,1,[],\"a\",null] | [8,68,1,{},\"a\"]",
        "[6,null,\"a\"] | [6,{},\"a\"]"
      })
  void isReadAsItIsMeant(String careless, String meant) {
    Message message = json.read(buffer(careless), Conformance.LENIENT);

    assertThat(written(message)).isEqualTo(written(json.read(buffer(meant))));
    assertThatThrownBy(() -> json.read(buffer(careless))).isInstanceOf(ProtocolViolation.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "[48,7,{},\"a\",[NaN]] | CALL | true",
        "[48,7,{\"timeout\":-1},\"a\"] | CALL | true",
        "[48,7,{},\"a\",[\"\\x41\"]] | CALL | true",
        "[48,7,{},\"a\",[1],{},5] | CALL | true",
        "[32,7,{\"match\":\"fuzzy\"},\"a\"] | SUBSCRIBE | true",
        "[34,7,0] | UNSUBSCRIBE | true",
        "[66,7,\"1\"] | UNREGISTER | true",
        "[16,7,{},5] | PUBLISH | false",
        "[16,7,{\"x\":[1],\"acknowledge\":1},\"a\"] | PUBLISH | true",
        "[16,7,{\"acknowledge\":true},\"a\",[NaN]] | PUBLISH | true",
        "[16,7,5,\"a\"] | PUBLISH | false",
        "[70,7,{},[Infinity]] | YIELD | true",
        "[8,68,7,{},5] | ERROR | true",
        "[49,7,{\"mode\":\"fuzzy\"}] | CANCEL | true"
      })
  void violationNamesTheRequest(String broken, MessageType type, boolean answered) {
    assertThat(violation(broken).request()).isEqualTo(new BadRequest(type, 7, answered));
    assertThatThrownBy(() -> json.read(buffer(broken)))
        .isInstanceOfSatisfying(
            ProtocolViolation.class, strict -> assertThat(strict.request()).isNull());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[48,0,{},\"a\"]",
        "[48,1.5,{},\"a\"]",
        "[48",
        "[48,1,{},\"a\"",
        "[48,1,{},\"a\"][48,2,{},\"a\"]",
        "[8,48,1,{},5]",
        "[1,\"realm1\",5]",
        "[36,1,1,5]",
        "[200,1]",
        "{}"
      })
  void whatHasNoAnswerNamesNone(String broken) {
    assertThat(violation(broken).request()).isNull();
  }

  /** Old MessagePack has no binary type, and encoders that speak it write octets as text. */
  @ParameterizedTest
  @CsvSource({"MSGPACK, 95300780a16191a2fffe, 8", "CBOR, 85183007a0616181" + "62fffe, 9"})
  void violationTellsTheByte(SerializerFormat format, String hex, int position) {
    ByteBuf frame = Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex));

    ProtocolViolation violation =
        catchThrowableOfType(
            ProtocolViolation.class,
            () -> new Serializers().of(format).read(frame, Conformance.LENIENT));

    assertThat(violation.request()).isEqualTo(new BadRequest(MessageType.CALL, 7, true));
    assertThat(violation.position()).isEqualTo(position);
  }

  private ProtocolViolation violation(String broken) {
    return catchThrowableOfType(
        ProtocolViolation.class, () -> json.read(buffer(broken), Conformance.LENIENT));
  }

  private String written(Message message) {
    ByteBuf out = Unpooled.buffer();
    json.write(message, out);
    return out.toString(StandardCharsets.UTF_8);
  }

  private static ByteBuf buffer(String text) {
    return Unpooled.copiedBuffer(text, StandardCharsets.UTF_8);
  }
}
