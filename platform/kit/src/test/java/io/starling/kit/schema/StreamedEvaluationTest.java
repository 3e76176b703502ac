package io.starling.kit.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.PayloadCursor;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.PayloadView;
import io.starling.wamp.serializer.ValueCodec;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamedEvaluationTest {

  private static final String ORDER =
      """
      {'type': 'object', 'required': ['id'], 'properties': {'id': {'type': 'string'},
       'items': {'type': 'array', 'items': {'$ref': '#/$defs/Item'}}},
       '$defs': {'Item': {'properties': {'count': {'minimum': 1}}, 'additionalProperties': false}}}
      """;

  private final PayloadReader readers = new PayloadReader(256);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          true  | [{'id': 'a', 'items': [{'count': 1}, {}]}]
          true  | [{'items': [], 'note': {'a': [1]}, '\\u0069d': 'a'}]
          false | [{'items': []}]
          false | [{'id': 1}]
          false | [{'id': '\\u0000AAAA'}]
          false | [{'id': 'a', 'items': {}}]
          false | [{'id': 'a', 'items': [{'count': 0}]}]
          false | [{'id': 'a', 'items': [{'other': 1}]}]
          false | [{'id': 'a', 'id': 'b'}]
          false | [{'id': 'a', 'note': 1, 'note': 1}]
          false | [{'id': 'a', 'note': {'a': 1, 'a': 1}}]
          false | [{'id': 'a', 'note': 1e999}]
          false | [{'id': 'a'}, 2]
          false | [[]]
          false | []
          """)
  void confirmsOnlyOneValidAndUnambiguousOrder(boolean isConfirmed, String args) {
    assertThat(confirms(ORDER, payload(args, ""))).isEqualTo(isConfirmed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'required': ['a']}                                     | {'a': 1} | {}
          {'properties': {'é': {'type': 'null'}}}                 | {'e': 1} | {'é': 1}
          {'properties': {'a': {}}, 'maxProperties': 1}           | {'a': 1} | {'a': 1, 'b': 2}
          {'patternProperties': {'^a': false}}                    | {'b': 1} | {'a': 1}
          {'items': {}, 'minItems': 1}                            | [1]      | []
          {'items': {}, 'maxItems': 1}                            | [1]      | [1, 2]
          {'items': {}, 'uniqueItems': true}                      | [1, 2]   | [1, 1]
          {'type': 'string', 'contentEncoding': 'base64'}         | '\\u0000' | 'a'
          {'$ref': '#/$defs/A', 'type': 'null', '$defs': {'A': {}}} | null   | []
          {'items': {'$ref': '#/$defs/Missing'}}                  | []       | ['a']
          """)
  void otherKeywordsApplyToo(String schema, String valid, String invalid) {
    assertThat(confirms(schema, payload("[" + valid + "]", ""))).isTrue();
    assertThat(confirms(schema, payload("[" + invalid + "]", ""))).isFalse();
  }

  @Test
  void everyRequiredPropertyCountsHoweverManyThereAre() {
    for (int count : new int[] {64, 65}) {
      String names = joined(0, count, "'p%d'");
      String schema =
          "{'properties': {%s}, 'required': [%s]}".formatted(joined(0, count, "'p%d': {}"), names);

      assertThat(confirms(schema, payload("[{" + joined(0, count, "'p%d': 1") + "}]", "")))
          .isTrue();
      assertThat(confirms(schema, payload("[{" + joined(1, count, "'p%d': 1") + "}]", "")))
          .isFalse();
    }
  }

  @Test
  void anIntegerKeyIsNotConfirmed() {
    ValueCodec codec = new ValueCodec(SerializerFormat.MSGPACK);

    assertThat(confirms("{}", codec.argument(HexFormat.of().parseHex("82a1310101c0")))).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          true  | ``            | {'id': 'a'}
          true  | []            | {'id': 'a'}
          true  | ['a', []]     | ``
          true  | ['a']         | {}
          true  | ['a']         | {'items': [], 'note': 1}
          false | ['a']         | {'id': 'a'}
          false | ['a']         | {'items': 1}
          false | ['a', [], 1]  | ``
          false | [1]           | ``
          false | ``            | {}
          """)
  void positionalAndKeywordArgumentsAreOneObject(boolean isConfirmed, String args, String kwargs) {
    WampSchema schema = schema(ORDER);

    assertThat(
            passes(
                payload(args, kwargs),
                CheckBudget.forSchemas(),
                cursor -> schema.confirmsArguments(cursor, List.of("id", "items"))))
        .isEqualTo(isConfirmed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          4  | {'items': {'properties': {'a': {}}}} | [%s] | {'k%d': [1]}
          93 | {'additionalProperties': {}}         | {%s} | 'k%d': 1
          4  | {'properties': {'a': {}}}            | {'b': [%s]} | %d
          4  | {'items': {}, 'not': false}          | [%s] | %d
          """)
  void eachItemOrFieldOfALargeValueIsCharged(
      int bytes, String schema, String container, String entry) {
    Payload payload = payload("[" + container.formatted(joined(0, 5_000, entry)) + "]", "");

    for (int limit : new int[] {4_500 * bytes, 6_000 * bytes}) {
      CheckBudget budget = new CheckBudget(limit, Long.MAX_VALUE, IllegalArgumentException::new);
      assertThat(confirms(schema, payload, budget)).isEqualTo(limit > 5_000 * bytes);
    }
  }

  private static String joined(int from, int to, String format) {
    return IntStream.range(from, to).mapToObj(format::formatted).collect(Collectors.joining(","));
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  private static Payload payload(String args, String kwargs) {
    int split = json(args).length;
    return new EncodedPayload(
        SerializerFormat.JSON,
        Unpooled.wrappedBuffer(json(args + kwargs)),
        0,
        split,
        split,
        json(kwargs).length);
  }

  private static WampSchema schema(String written) {
    return WampSchema.of(new ValueCodec(SerializerFormat.JSON).read(json(written), _ -> {}));
  }

  private boolean confirms(String written, Payload payload) {
    return confirms(written, payload, CheckBudget.forSchemas());
  }

  private boolean confirms(String written, Payload payload, CheckBudget budget) {
    WampSchema schema = CheckBudget.forSchemas().run(schema(written)::prepare);
    return passes(
        payload,
        budget,
        cursor -> cursor.toArguments() && schema.confirms(cursor) && !cursor.more());
  }

  private boolean passes(Payload payload, CheckBudget budget, Predicate<PayloadCursor> test) {
    try {
      return budget.run(() -> PayloadCursor.test(readers, payload, test));
    } catch (PayloadView.RepeatedKey | ProtocolViolation _) {
      return false;
    }
  }
}
