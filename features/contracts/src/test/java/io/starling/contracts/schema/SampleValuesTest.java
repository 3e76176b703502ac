package io.starling.contracts.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.DocumentText;
import io.starling.documents.json.Json;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampleValuesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {type: string, format: date-time}                  | "2025-01-31T12:00:00Z"
          {type: string, format: email, examples: [a@b.c]}   | "a@b.c"
          {type: integer, default: 250}                      | 250
          {type: integer, default: 0, minimum: 7, maximum: 7} | 7
          {type: number, allOf: [{multipleOf: 0.01}, {multipleOf: 0.003}], exclusiveMinimum: 0, maximum: 0.05} | 0.03
          {type: [string, 'null']}                           | "string"
          {type: array, items: {const: 1}}                   | [1]
          {type: object, properties: {a: {const: 1}, b: {const: 2}}} | {"a":1,"b":2}
          """)
  void aTypicalValueHasAllFieldsAndFollowsTheAnnotations(String schema, String expected) {
    Object value = SampleValues.typical(Objects.requireNonNull(DocumentText.read(schema)));

    assertThat(Json.write(value)).isEqualTo(expected);
  }
}
