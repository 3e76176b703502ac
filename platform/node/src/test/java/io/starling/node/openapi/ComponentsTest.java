package io.starling.node.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.json.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComponentsTest {

  private final Components components = new Components();

  private Map<String, Object> schema(String text) {
    return components.schema(components.read(text));
  }

  @Test
  void aShapeBecomesAJsonSchema() {
    assertThat(schema("{ids: integer[] | null, key?: Key {}, *: any}"))
        .isEqualTo(
            Json.read(
                """
                {"type": "object", "required": ["ids"], "additionalProperties": {}, "properties": {
                  "key": {"$ref": "#/components/schemas/Key"},
                  "ids": {"anyOf": [
                    {"type": "array", "items": {"type": "integer", "format": "int64"}},
                    {"type": "null"}]}}}
                """));
  }

  @Test
  void aSpreadCopiesFieldsThatAreDefinedLater() {
    Shape changes = components.read("{...User?, name: integer}");
    components.read("User {name: string, enabled: boolean}");

    assertThat(components.schema(changes)).isEqualTo(schema("{enabled?: boolean, name: integer}"));
  }

  @Test
  void aUnionDoesNotTakeTheNameOfAShape() {
    components.read("User {password: UserPassword {} | string, groups: string[] | string}");

    assertThat(Json.write(components.schemas()))
        .containsOnlyOnce("title")
        .contains("UserPasswordChoice");
  }

  @Test
  void mistakesAreRefused() {
    Map.of(
            "", "expected a name, found the end",
            "{a: string", "expected ',', found the end",
            "{a string}", "expected ':', found 'string'",
            "string]", "expected the end, found ']'",
            "strng[]", "no shape is named strng",
            "{...string}", "only an object",
            "A {} | A {a: any}", "two different shapes are named A")
        .forEach(
            (text, error) -> assertThatThrownBy(() -> schema(text)).hasMessageContaining(error));
  }
}
