package io.starling.contracts.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.json.Json;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.WampSchema;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Untyped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaImportTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {$defs: {A: {type: integer}}, items: {$ref: '#/$defs/A'}}             | [1]     | [a]
          {items: {$defs: {A: {type: integer}}, $ref: '#/$defs/A'}}             | [1]     | [a]
          {$defs: {Größe: {type: integer}}, items: {$ref: '#/$defs/Größe'}}     | [1]     | [a]
          {$defs: {a b: {type: integer}}, items: {$ref: '#/$defs/a%20b'}}       | [1]     | [a]
          {$defs: {A: {$anchor: a, type: integer}}, items: {$ref: '#a'}}        | [1]     | [a]
          {type: array, items: {$ref: '#'}}                                     | [[]]    | [[1]]
          {items: {$id: My Tree, type: array, items: {$ref: My Tree}}}          | [[[]]]  | [[1]]
          {$defs: {A: {$id: A, items: {$ref: B}}, B: {$id: B, const: 1}}, $ref: A} | [1]  | [2]
          {items: [{const: 1}, {$ref: '#/items/0'}]}                            | [1, 1]  | [1, 2]
          {items: [{const: 1}, {$ref: '#/prefixItems/0'}]}                      | [1, 1]  | [1, 2]
          {items: {$ref: Count}}                                                | [1]     | [a]
          {items: [{type: integer}], additionalItems: false}                    | [1]     | [1, 1]
          {$schema: 'http://json-schema.org/draft-07/schema#', items: [{const: 1}]} | [1, 2] | [2]
          {type: string, format: base64, contentEncoding: base64, pattern: '^[A-Za-z]*$'} | YWJj | "\\0YWJj"
          {type: Uint8Array}                                                    | "\\0YWJj" | YWJj
          {type: Uint8Array, maxByteLength: 3}                                  | "\\0YWJj" | "\\0YWJjZA=="
          {type: Date}                                                          | '2030-01-01T00:00:00Z' | 1
          {type: RegExp, source: ^a, flags: ''}                                 | a       | A
          {type: RegExp, source: ^a, flags: i}                                  | A       | 1
          {items: {anyOf: [{type: string}, {type: undefined}]}}                 | [null]  | [1]
          {multipleOf: 0.1}                                         | 0.30000000000000004 | 0.3000001
          {$ref: list, $defs: {own: {$dynamicAnchor: item, const: 1}, list: {$id: list, items: {$dynamicRef: '#item'}, $defs: {any: {$dynamicAnchor: item}}}}} | [1] | [2]
          """)
  void aPastedSchemaKeepsItsMeaning(String schema, String valid, String invalid) {
    String text =
        "{name: a, types: {N: {$id: Count, type: integer}, T: %s}, topics: {a.b: {payload: %s,"
            + " examples: [{payload: %s}]}}}";
    for (String payload : List.of(schema, "{$ref: '#/types/T'}")) {
      Contract contract = Contract.read(text.formatted(schema, payload, valid), Assertions::fail);

      assertThat(Json.write(Contract.of(contract.document()).document()))
          .isEqualTo(Json.write(contract.document()));
      assertThatThrownBy(() -> Contract.read(text.formatted(schema, payload, invalid)))
          .hasMessageContaining("/examples/0/payload");
    }
  }

  @Test
  void dynamicScopesCannotMultiplyWithoutLimit() {
    Object toAll = IntStream.range(0, 12).mapToObj(i -> Map.of("$ref", "r" + i)).toList();
    Object all =
        IntStream.range(0, 12)
            .mapToObj(i -> Map.of("$id", "r" + i, "$dynamicAnchor", "a" + i, "prefixItems", toAll))
            .toList();

    assertThatThrownBy(
            () -> Contract.of(Map.of("name", "a", "types", Map.of("T", Map.of("allOf", all)))))
        .hasMessageContaining("is too large once");
  }

  /**
   * Give {@code -Dschema.suite=} the folder {@code tests/draft2020-12} of JSON-Schema-Test-Suite.
   */
  @Test
  @EnabledIfSystemProperty(named = "schema.suite", matches = ".+")
  @FullTier
  void theOfficialTestsPassUnlessTheyNeedARemoteDocument(TestReporter reporter) throws IOException {
    Map<String, Integer> outcomes = new TreeMap<>();
    try (var files =
        Files.newDirectoryStream(Path.of(System.getProperty("schema.suite")), "*.json")) {
      for (Path file : files) {
        for (Object group : Untyped.list(Json.read(Files.readString(file)))) {
          for (Object test : Untyped.list(Untyped.members(group).get("tests"))) {
            outcomes.merge(outcome(Untyped.members(group), Untyped.members(test)), 1, Integer::sum);
          }
        }
      }
    }
    reporter.publishEntry(outcomes.toString());
    assertThat(outcomes).containsOnlyKeys("right", "remote");
  }

  private static String outcome(Map<String, Object> group, Map<String, Object> test) {
    try {
      Contract contract =
          Contract.of(Map.of("name", "a", "types", Map.of("T", group.get("schema"))));
      WampSchema schema = contract.shared().validator(Map.of("$ref", "#/types/T"));
      boolean isValid =
          CheckBudget.forSchemas().run(() -> schema.violation(test.get("data"))) == null;
      return test.get("valid").equals(isValid) ? "right" : group.get("description") + ": " + test;
    } catch (IllegalArgumentException refused) {
      String reason = refused.getMessage();
      boolean isRemote =
          reason.contains("cannot refer to https://json-schema.org/")
              || (group.toString().contains("localhost:1234")
                  && (reason.contains("cannot refer to") || reason.contains("/$schema")));
      return isRemote ? "remote" : group.get("description") + ": " + reason;
    }
  }
}
