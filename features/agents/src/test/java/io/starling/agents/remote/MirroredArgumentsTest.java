package io.starling.agents.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MirroredArgumentsTest {

  @SuppressWarnings("unchecked") // JSON has texts as keys.
  private static Map<String, ?> schema(String text) {
    return (Map<String, ?>) Json.read(text);
  }

  @Test
  void valuesAreFoundByTheirPath() {
    MirroredArguments mirrored =
        MirroredArguments.of(
            schema(
                """
                {"properties": {
                  "region": {"type": "string", "x-mcp-header": "Region"},
                  "shop": {"type": "object", "properties": {
                    "id": {"type": "integer", "x-mcp-header": "Shop"},
                    "open": {"type": "boolean", "x-mcp-header": "Open"}}}}}
                """));

    assertThat(mirrored.headers(Map.of("region", "west", "shop", Map.of("id", 7L))))
        .isEqualTo(Map.of("Mcp-Param-Region", "west", "Mcp-Param-Shop", "7"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'properties': {'a': {'type': 'number', 'x-mcp-header': 'A'}}}",
        "{'properties': {'a': {'type': 'string', 'x-mcp-header': ''}}}",
        "{'properties': {'a': {'type': 'string', 'x-mcp-header': 'A B'}}}",
        "{'properties': {'a': {'type': 'array', 'items': {'type': 'string', 'x-mcp-header':"
            + " 'A'}}}}",
        "{'properties': {'a': {'type': 'string', 'x-mcp-header': 'A'},"
            + " 'b': {'type': 'string', 'x-mcp-header': 'a'}}}"
      })
  void headersElsewhereAreRefused(String text) {
    assertThatThrownBy(() -> MirroredArguments.of(schema(text.replace('\'', '"'))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      textBlock =
          """
          us-west1, us-west1
          "Hello, 世界", =?base64?SGVsbG8sIOS4lueVjA==?=
          " padded ", =?base64?IHBhZGRlZCA=?=
          =?base64?literal?=, =?base64?PT9iYXNlNjQ/bGl0ZXJhbD89?=
          """)
  void valuesAreWrittenAsHeadersCanHaveThem(String value, String header) {
    assertThat(MirroredArguments.encoded(value)).isEqualTo(header);
  }

  @Test
  void anExampleDeclaresNoHeader() {
    assertThat(
            MirroredArguments.of(Map.of("examples", List.of(Map.of("x-mcp-header", "A")))).paths())
        .isEmpty();
  }
}
