package io.starling.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contracts.model.Contract;
import io.starling.documents.DocumentText;
import io.starling.kit.schema.JsonPointers;
import java.util.Map;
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
}
