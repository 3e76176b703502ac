package io.starling.agents.offer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.DocumentText;
import io.starling.documents.json.Json;
import io.starling.kit.schema.CheckBudget;
import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Arguments that come as texts. */
class TextArgumentsTest {

  private static Map<String, Object> read(String schema, String text) {
    return read(schema, text, _ -> {});
  }

  private static Map<String, Object> read(String schema, String text, LongConsumer memory) {
    Map<String, ?> document =
        Map.of("arguments", Map.of("properties", Map.of("it", Json.read(schema))));
    Offer offer =
        new CheckBudget(Long.MAX_VALUE, IllegalStateException::new)
            .run(() -> new Offer(Uri.of("com.dig"), document, false));
    return TextArguments.read(offer, Map.of("it", text), memory);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'type': 'integer'}                            | 3      | 3",
        "{'type': 'number'}                             | 1.5    | 1.5",
        "{'type': 'boolean'}                            | true   | true",
        "{'type': ['integer', 'null']}                  | null   | null",
        "{'type': 'array'}                              | [1, 2] | [1, 2]",
        "{'enum': [1, 2]}                               | 2      | 2",
        "{'anyOf': [{'type': 'integer'}, {'enum': [0]}]}| 2      | 2",
        "{'type': 'string'}                             | 3      | '3'",
        "{'type': ['integer', 'string']}                | 3      | '3'",
        "{}                                             | 3      | '3'",
        "{'type': 'integer'}                            | three  | 'three'"
      },
      quoteCharacter = '`')
  void eachIsWhatItsSchemaWants(String schema, String text, String expected) {
    Object value = Json.read(expected.replace('\'', '"'));

    assertThat(read(schema.replace('\'', '"'), text)).hasSize(1).containsEntry("it", value);
  }

  @Test
  void aLackOfMemoryIsNoWrongArgument() {
    ValueMemory memory = new ValueMemory(new ValueLimits(1 << 20, 1 << 10));
    String text = "[" + "{},".repeat(10_000) + "{}]";

    try (ValueMemory.Share share = memory.open()) {
      assertThatThrownBy(() -> read("{\"type\": \"array\"}", text, share))
          .isInstanceOf(ValueMemory.Refusal.class);
    }
  }

  @Test
  void anEmptyTextIsNoNumber() {
    assertThat(read("{\"type\": \"integer\"}", "")).isEmpty();
    assertThat(read("{\"type\": \"string\"}", "")).isEqualTo(Untyped.dict(Map.of("it", "")));
  }

  @Test
  void aPromptsArgumentsCanBeBehindReferences() {
    Object schema =
        DocumentText.read(
            """
            $ref: '#/$defs/All'
            $defs:
              All: {properties: {size: {$ref: '#/$defs/Größe'}}, required: [size]}
              Größe: {enum: [1, 2]}
            """);
    Offer offer =
        CheckBudget.forSchemas()
            .run(() -> new Offer(Uri.of("com.dig"), Map.of("arguments", schema), false));

    assertThat(TextArguments.read(offer, Map.of("size", "2"), _ -> {})).containsEntry("size", 2L);
    assertThat(Prompts.told("dig", offer))
        .containsEntry("arguments", List.of(Map.of("name", "size", "required", true)));
    assertThat(Prompts.complete(offer, Map.of("name", "size", "value", "2")))
        .asString()
        .contains("values=[2]");
  }
}
