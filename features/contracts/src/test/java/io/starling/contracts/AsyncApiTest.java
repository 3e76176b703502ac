package io.starling.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contracts.model.Contract;
import io.starling.contracts.schema.SampleValues;
import io.starling.documents.DocumentText;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.WampSchema;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AsyncApiTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {enum: [a, b, a]}                         | {enum: [a, b]}
          {enum: []}                                | {allOf: [{not: {}}]}
          {prefixItems: [true], items: false}       | {items: [true], additionalItems: false}
          {$ref: '#/types/Pair', title: A}          | {title: A, allOf: [{$ref: '#/components/schemas/Pair'}]}
          {$ref: '#/types/Pair/prefixItems/0'}      | {$ref: '#/components/schemas/Pair/items/0'}
          {$ref: '#/types/Pair/items'}              | {$ref: '#/components/schemas/Pair/additionalItems'}
          {$ref: '#/types/Pair/items/properties/prefixItems'} | {$ref: '#/components/schemas/Pair/additionalItems/properties/prefixItems'}
          {dependentRequired: {a: [b]}}             | {dependencies: {a: [b]}}
          """)
  void schemasAreWrittenInDraft7(String schema, String expected) {
    String pair = "{prefixItems: [{type: string}], items: {properties: {prefixItems: {}}}}";
    Map<String, Object> api =
        AsyncApi.of(Contract.read("{name: a, types: {A: " + schema + ", Pair: " + pair + "}}"));

    assertThat(JsonPointers.resolve(api, "#/components/schemas/A"))
        .isEqualTo(DocumentText.read(expected));
  }

  @Test
  void unusualNamesAndDeepReferencesSurviveInTheExportAndInMocks() {
    Contract contract =
        Contract.read(
            """
            name: a
            types:
              T:
                $defs: {住所: {const: 1}, 名前: {const: 2}, A: {properties: {x: {const: 3}}}}
                required: [$id, $ref, x]
                additionalProperties: false
                properties:
                  $id: {$ref: '#/$defs/住所'}
                  $ref: {$ref: '#/$defs/名前'}
                  x: {$ref: '#/$defs/A/properties/x'}
            """);
    Object value = Map.of("$id", 1L, "$ref", 2L, "x", 3L);
    WampSchema exported =
        WampSchema.of(
            Map.of(
                "$ref",
                "#/components/schemas/T",
                "components",
                AsyncApi.of(contract).get("components")));

    assertThat(CheckBudget.forSchemas().run(() -> exported.violation(value))).isNull();
    assertThat(SampleValues.typical(contract.shared().standalone(Map.of("$ref", "#/types/T"))))
        .isEqualTo(value);
  }
}
