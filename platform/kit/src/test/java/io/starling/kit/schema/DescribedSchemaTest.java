package io.starling.kit.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.DocumentText;
import io.starling.documents.json.Json;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Schemas of arguments and results. */
@Timeout(60)
class DescribedSchemaTest {

  private static final long SIZE_MAX = 32 << 20;
  private static final Map<String, ?> TEXT = Map.of("type", "string");

  private static List<String> faults(Object schema, @Nullable Object value) {
    return CheckBudget.of(SIZE_MAX, "agents.check-size", () -> {})
        .run(() -> WampSchema.read(schema).faults(value));
  }

  private static List<String> faults(String schema, String value) {
    Object read = Json.read(schema);
    assertThat(read).isNotNull();
    return faults(read, Json.read(value));
  }

  @Test
  void aValueIsJudgedByItsSchema() {
    Map<String, ?> schema = Map.of("properties", Map.of("name", TEXT), "required", List.of("name"));

    assertThat(faults(schema, Map.of("name", "ann"))).isEmpty();
    assertThat(faults(schema, Map.of("name", 3L))).singleElement().asString().contains("/name");
    assertThat(faults(schema, Map.of())).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://json-schema.org/draft-07/schema#",
        "http://json-schema.org/draft-07/schema",
        "https://json-schema.org/draft/2019-09/schema"
      })
  void olderVersionsHaveTheirOwnMeaning(String version) {
    Map<String, ?> schema = Map.of("$schema", version, "items", List.of(TEXT));

    assertThat(faults(schema, List.of("a", 1L))).isEmpty();
    assertThat(faults(schema, List.of(1L))).isNotEmpty();
    assertThatThrownBy(() -> faults(Map.of("items", List.of(TEXT)), List.of()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void whatIsNoSchemaIsRefused() {
    for (Map<String, ?> unsound :
        List.of(
            Map.of("type", "text"),
            Map.of("properties", Map.of("a", Map.of("minimum", "x"))),
            Map.of("$schema", "https://schemas.example/other"))) {
      assertThatThrownBy(() -> faults(unsound, ""))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("is not a JSON Schema");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'pattern': '^[a-z]+$'}                              | 'abc'             | 0",
        "{'pattern': '^[a-z]+$'}                              | 'a1'              | 1",
        "{'pattern': '^[a-z]+$'}                              | 7                 | 0",
        "{'pattern': '^\\\\u0041$'}                           | 'A'               | 0",
        "{'pattern': '^\\\\\\\\u0041$'}                       | 'A'               | 1",
        "{'pattern': '^[0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12}$'} |"
            + " '01234567-0123-0123-0123-0123456789ab' | 0",
        "{'patternProperties': {'^n': {'type': 'integer'}}}   | {'n1': 1, 'x': ''} | 0",
        "{'patternProperties': {'^n': {'type': 'integer'}}}   | {'n1': ''}        | 1",
        "{'patternProperties': {'^n': {}}, 'additionalProperties': false} | {'n': 1} | 0",
        "{'patternProperties': {'^n': {}}, 'additionalProperties': false} | {'x': 1} | 1",
        "{'uniqueItems': true}                                | [1, 2, '1', [1], {'a': 1}] | 0",
        "{'uniqueItems': true}                                | [1, 1.0]          | 1",
        "{'uniqueItems': true}                                | [{'a': 1, 'b': 2}, {'b': 2, 'a':"
            + " 1}] | 1",
        "{'uniqueItems': false}                               | [1, 1]            | 0",
        "{'enum': ['a', 1, null, [2.0]]}                      | [2]               | 0",
        "{'enum': ['a', 1, null, [2.0]]}                      | 'b'               | 1",
        "{'const': {'a': [true]}}                             | {'a': [true]}     | 0",
        "{'const': {'a': [true]}}                             | {'a': [false]}    | 1",
        "{'propertyNames': {'enum': ['a']}}                   | {'b': 1}          | 1",
        "{'title': 'A', 'default': 1, 'x-note': 'b'}          | 1                 | 0",
        "{'items': {'unevaluatedProperties': false, 'allOf': [{'properties': {'a': {}}}]}} | [{'a':"
            + " 1}] | 0",
        "{'items': {'unevaluatedProperties': false, 'allOf': [{'properties': {'a': {}}}]}} | [{'a':"
            + " 1}, {'b': 1}] | 1"
      })
  void keywordsMeanWhatTheyAreMeantTo(String schema, String value, int faults) {
    assertThat(faults(schema.replace('\'', '"'), value.replace('\'', '"'))).hasSize(faults);
  }

  @Test
  void patternsTakeNoLongerThanTheirTextIs() {
    String text = "a".repeat(100_000) + "!";

    assertThat(faults(Map.of("pattern", "^(a+)+$"), text))
        .singleElement()
        .asString()
        .contains("^(a+)+$")
        .hasSizeLessThan(400);
    assertThat(faults(Map.of("patternProperties", Map.of("^(a+)+$", TEXT)), Map.of(text, 1L)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'properties': {'a': {'pattern': '*.java'}}}",
        "{'patternProperties': {'*.java': true}}"
      })
  void aPatternThatIsNotSupportedIsNamed(String schema) {
    assertThatThrownBy(() -> faults(schema.replace('\'', '"'), "{}"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("not supported: *.java");
  }

  @Test
  void anExampleNeedsNoPattern() {
    assertThat(faults("{\"examples\": [{\"pattern\": \"*.java\"}]}", "{}")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'$ref': '#'}",
        "{'allOf': [{'$ref': '#'}]}",
        "{'$defs': {'a': {'$ref': '#/$defs/b'}, 'b': {'not': {'$ref': '#/$defs/a'}}}, '$ref':"
            + " '#/$defs/a'}",
        "{'$dynamicAnchor': 'a', '$dynamicRef': '#a'}"
      })
  void aSchemaThatRefersToItselfWithoutEndIsTold(String schema) {
    assertThat(faults(schema.replace('\'', '"'), "{}"))
        .singleElement()
        .asString()
        .contains("is infinitely recursive");
  }

  @Test
  void aSchemaMayReferToItselfForWhatIsInside() {
    Object schema = Map.of("type", "array", "items", Map.of("$ref", "#"), "description", "A tree.");
    Object tree = List.of();
    for (int level = 0; level < 50; level++) {
      tree = List.of(tree, List.of());
    }

    assertThat(faults(schema, tree)).isEmpty();
    assertThat(faults(schema, List.of(List.of("leaf")))).first().asString().contains("/0/0");
  }

  /** Each schema is looked at twice by the one above. */
  @Test
  void aShortSchemaCannotMakeLongWork() {
    StringBuilder schema = new StringBuilder("{\"$ref\": \"#/$defs/a0\", \"$defs\": {");
    for (int i = 0; i < 40; i++) {
      String next = "{\"$ref\": \"#/$defs/a" + (i + 1) + "\"}";
      schema.append("\"a%d\": {\"allOf\": [%s, %s]}, ".formatted(i, next, next));
    }

    assertThat(faults(schema + "\"a40\": {}}}", "1"))
        .singleElement()
        .asString()
        .contains("agents.check-size");
  }

  /** Applying a schema keeps no memory, but it creates garbage on a thread that realms share. */
  @Test
  void aMebibyteAllowsTensOfThousandsOfSchemasButNotAHundredThousand() {
    WampSchema schema = CheckBudget.forSchemas().run(() -> WampSchema.read(Map.of("items", TEXT)));
    IntFunction<List<String>> faultsOfItems =
        count ->
            CheckBudget.of(1 << 20, "agents.check-size", () -> {})
                .run(() -> schema.faults(Collections.nCopies(count, "a")));

    assertThat(faultsOfItems.apply(25_000)).isEmpty();
    assertThat(faultsOfItems.apply(100_000)).singleElement().asString().contains("check-size");
  }

  @Test
  void aLongNameIsNotRepeatedForEachValueBelowIt() {
    Map<String, ?> value =
        Map.of("n".repeat(1_000_000), IntStream.range(0, 1_000).boxed().toList());

    assertThat(faults(Map.of("additionalProperties", Map.of("items", Map.of())), value)).isEmpty();
    assertThat(faults(Map.of("additionalProperties", Map.of("items", TEXT)), value))
        .hasSize(10)
        .allMatch(fault -> fault.length() < 400);
  }

  @Test
  void manyItemsAreComparedInTheTimeThatTheyTake() {
    List<String> items = IntStream.range(0, 20_000).mapToObj(String::valueOf).toList();

    assertThat(faults(Map.of("uniqueItems", true), items)).isEmpty();
    assertThat(faults(Map.of("items", Map.of("enum", items)), items)).isEmpty();
  }

  @Test
  void whatAContractAcceptsIsValidForAgents() {
    Object binary = Map.of("type", "string", "contentEncoding", "base64", "maxLength", 16L);

    assertThat(
            List.of(
                faults(Map.of("multipleOf", 0.01), 1.1 * 3),
                faults(binary, new byte[16]),
                faults(Map.of("oneOf", List.of(binary, TEXT)), "a")))
        .allMatch(List::isEmpty);
    assertThat(faults(binary, new byte[17])).containsExactly("expected at most 16 bytes");
  }

  @Test
  void agentsNeedNotKnowTheTypesThatJsonLacks() {
    assertThat(faults(Map.of("type", "string", "contentEncoding", "base64"), "YWJj")).isEmpty();
    assertThat(faults(TEXT, new byte[1])).isEmpty();
    assertThat(faults(Map.of("type", "number"), Double.NaN)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          04      | minimum: 1, exclusiveMinimum: true                          | 2            | 1
          04      | maximum: 1, exclusiveMaximum: false                         | 1            | 2
          04      | items: {$ref: '#a'}, definitions: {A: {id: '#a', enum: [1]}} | [1]         | [2]
          06      | type: integer, if: true, then: false                        | 1            | a
          07      | dependencies: {a: [b]}                                      | {a: 1, b: 1} | {a: 1}
          07      | dependencies: {a: {required: [b]}}                          | {a: 1, b: 1} | {a: 1}
          07      | items: [{const: 1}], additionalItems: {$ref: '#/items/0'}   | [1, 1]       | [1, 2]
          07      | items: [true, {$ref: '#/items/0'}], additionalItems: false  | [1, 1]       | [1, 1, 1]
          07      | type: array, prefixItems: [false], unevaluatedItems: false  | [1]          | 1
          07      | items: {$ref: '#/$defs/A'}, $defs: {A: {pattern: '*'}}      | []           | [a]
          07      | $ref: '#/definitions/A', const: 2, definitions: {A: {const: 1}} | 1        | 2
          2019-09 | type: array, items: {$recursiveRef: '#'}                    | [[]]         | [1]
          2019-09 | items: [true], unevaluatedItems: false                      | [1]          | [1, 1]
          2020-12 | type: object, dependencies: {a: [b]}                        | {a: 1}       | 1
          2020-12 | items: {$ref: '#/components/A'}, components: {A: {const: 1, type: 0, not: 0, anyOf: 0}} | [1]         | [2]
          2020-12 | items: {$ref: '#/$defs/Missing'}                            | []           | [null]
          2020-12 | $ref: 'http://json-schema.org/draft-07/schema#'             | {items: [{}]} | {not: {type: 1}}
          2020-12 | $ref: 'https://json-schema.org/draft/2019-09/schema'        | {items: [{}]} | {not: {type: 1}}
          """)
  void eachDraftKeepsItsMeaning(String draft, String keywords, String valid, String invalid) {
    String uri =
        draft.length() == 2 ? "http://json-schema.org/draft-" : "https://json-schema.org/draft/";
    Map<?, ?> row =
        (Map<?, ?>)
            DocumentText.read(
                "{schema: {$schema: '%s/schema', %s}, valid: %s, invalid: %s}"
                    .formatted(uri + draft, keywords, valid, invalid));

    assertThat(faults(row.get("schema"), row.get("valid"))).isEmpty();
    assertThat(faults(row.get("schema"), row.get("invalid"))).isNotEmpty();
  }

  @Test
  void severalFaultsAreListed() {
    Object schema = DocumentText.read("{required: [a], properties: {b: {items: {const: 1}}}}");

    assertThat(faults(schema, Map.of("b", List.of(0L, 1L, 2L))))
        .containsExactly("/a: is required", "/b/0: expected 1", "/b/2: expected 1");
  }

  @Test
  void dynamicScopesCannotMultiplyWithoutLimit() {
    Object toAll = IntStream.range(0, 12).mapToObj(i -> Map.of("$ref", "r" + i)).toList();
    Object schema =
        Map.of(
            "allOf",
            IntStream.range(0, 12)
                .mapToObj(
                    i -> Map.of("$id", "r" + i, "$dynamicAnchor", "a" + i, "prefixItems", toAll))
                .toList());

    assertThatThrownBy(() -> faults(schema, 1L)).hasMessageContaining("agents.check-size");
    assertThat(StandardForm.of(schema)).isEqualTo(Map.of());
  }
}
