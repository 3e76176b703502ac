package io.starling.gateway.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.DocumentText;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.Violation;
import io.starling.kit.schema.WampSchema;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComponentSchemasTest {

  private final ComponentSchemas components = new ComponentSchemas();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {$defs: {住所: {const: 1}, 名前: {const: 2}}, prefixItems: [{$ref: '#/$defs/住所'}, {$ref: '#/$defs/名前'}]} | [1, 2] | [2, 2]
          {$defs: {a/b: {const: 1}, a_b: {const: 2}}, prefixItems: [{$ref: '#/$defs/a~1b'}, {$ref: '#/%24defs/a_b'}]} | [1, 2] | [1, 1]
          {$defs: {A: {properties: {x: {const: 1}}}}, $ref: '#/$defs/A/properties/x'} | 1 | 2
          {properties: {$id: {const: 1}}}                                   | {$id: 1}  | {$id: 2}
          {properties: {$ref: {const: 1}}}                                  | {$ref: 1} | {$ref: 2}
          {const: {$id: a, $ref: b}}                                        | {$id: a, $ref: b} | {}
          {type: array, items: {$ref: '#'}}                                 | [[]]      | [[1]]
          {definitions: {A: {const: a}}, propertyNames: {$ref: '#/definitions/A'}} | {a: 1} | {b: 1}
          {$defs: {A: {$anchor: a, const: 1}}, items: {$ref: '#a'}}         | [1]       | [2]
          {items: {$defs: {A: {const: 1}}, $ref: '#/items/$defs/A'}}        | [1]       | [2]
          {$schema: 'http://json-schema.org/draft-07/schema#', items: [{const: 1}]} | [1, 2] | [2]
          {type: array, items: {$ref: '#/$defs/Missing'}}                   | [1]       | 1
          """)
  void anExportedSchemaKeepsItsMeaning(String schema, String valid, String invalid) {
    Object exported = export("a.b", schema);

    assertThat(violation(exported, valid)).isNull();
    assertThat(violation(exported, invalid)).isNotNull();
    assertThat(components.all().keySet()).allMatch(name -> name.matches("[\\w.-]+"));
  }

  @Test
  void proceduresWithNonLatinNamesKeepTheirOwnDefinitions() {
    Object first = export("a.住所", "{$defs: {A: {const: 1}}, $ref: '#/$defs/A'}");
    Object second = export("a.名前", "{$defs: {A: {const: 2}}, $ref: '#/$defs/A'}");

    assertThat(violation(first, "1")).isNull();
    assertThat(violation(second, "2")).isNull();
  }

  @Test
  void aDiscriminatorLeavesNoStaleReference() {
    assertThat(export("a.b", "{$defs: {A: {}}, discriminator: {mapping: {a: '#/$defs/A'}}}"))
        .asString()
        .doesNotContain("$defs");
  }

  private Object export(String procedure, String schema) {
    return components.taken(procedure, Map.of("result", DocumentText.read(schema))).get("result");
  }

  private Violation violation(Object exported, String value) {
    WampSchema document =
        WampSchema.of(
            Map.of("allOf", List.of(exported), "components", Map.of("schemas", components.all())));
    Object given = ((Map<?, ?>) DocumentText.read("value: " + value)).get("value");
    return CheckBudget.forSchemas().run(() -> document.violation(given));
  }
}
