package io.starling.graphql;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.DocumentText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SchemaDraftTest {
  @Test
  void aDefinitionBecomesOneType() {
    Object node = Map.of("$ref", "#/$defs/Node");
    Object definition = Map.of("type", "object", "properties", Map.of("next", node));
    Object arguments =
        Map.of(
            "properties",
            new TreeMap<>(Map.of("a", node, "b", node)),
            "required",
            List.of("a"),
            "$defs",
            Map.of("Node", definition));
    Object procedure =
        Map.of("uri", "link", "match", "exact", "description", Map.of("arguments", arguments));

    assertThat(SchemaDraft.of(List.of(procedure), List.of()).get("schema"))
        .asString()
        .contains("link(a: LinkA!, b: LinkA)", "input LinkA {\n  next: JSON\n}");
  }

  @Test
  void everyKindOfReferenceIsFollowed() {
    Object description =
        DocumentText.read(
            """
            arguments:
              $ref: '#/$defs/All'
              $defs:
                ä: {type: string}
                ö: {$anchor: flag, type: boolean}
                All:
                  properties:
                    a: {$ref: '#/$defs/%C3%A4'}
                    b: {$ref: '#flag'}
                    c: {type: array, prefixItems: [{type: number}], items: {type: string}}
            """);
    Object procedure = Map.of("uri", "link", "match", "exact", "description", description);

    assertThat(SchemaDraft.of(List.of(procedure), List.of()).get("schema"))
        .asString()
        .contains("link(a: String, b: Boolean, c: [JSON])");
  }
}
