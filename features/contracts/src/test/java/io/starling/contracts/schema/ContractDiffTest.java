package io.starling.contracts.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contracts.Shop;
import io.starling.contracts.model.Contract;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContractDiffTest {

  private static final Map<String, String> TEMPLATES =
      Map.of(
          "arguments", "{name: a, procedures: {a.b: {arguments: {properties: {x: %s}}}}}",
          "result", "{name: a, procedures: {a.b: {result: %s}}}",
          "event", "{name: a, topics: {a.b: {payload: %s}}}");

  private static List<String> diff(String before, String after) {
    return ContractDiff.of(Contract.read(before), Contract.read(after)).stream()
        .map(Difference::toString)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {type: integer}          | {type: number}                         | safe        | breaking    | breaking
          {enum: [a, b]}           | {enum: [a]}                            | breaking    | safe        | breaking
          {enum: [a, b]}           | {type: string, maxLength: 1}           | safe        | breaking    | breaking
          {type: string}           | {type: string, contentEncoding: base64} | breaking   | breaking    | breaking
          {properties: {a: {}}}    | {properties: {a: {}, b: {type: string}}} | safe      | safe        | safe
          {properties: {a: {}}}    | {properties: {a: {}}, required: [a]}   | breaking    | safe        | breaking
          {properties: {a: {}}}    | {properties: {b: {}}}                  | breaking    | breaking    | breaking
          {prefixItems: [{properties: {a: {}}}]} | {prefixItems: [{properties: {b: {}}}]} | breaking | breaking | breaking
          {type: object}           | {type: object, properties: {a: {type: string}}} | breaking | safe  | breaking
          {type: integer, exclusiveMinimum: 0} | {type: integer, minimum: 1} | safe       | safe        | safe
          {type: string, pattern: a} | {type: string, pattern: a+}          | cannot tell | cannot tell | cannot tell
          {not: {type: string}}    | {not: {type: integer}}                 | cannot tell | cannot tell | cannot tell
          {type: string}           | {anyOf: [{type: string}, {type: array}]} | safe      | breaking    | breaking
          {oneOf: [{type: object, properties: {k: {const: a}}, required: [k]}]} | {oneOf: [{type: object, properties: {k: {const: b}}, required: [k]}, {type: object, properties: {k: {const: a}}, required: [k]}]} | safe | breaking | breaking
          """)
  void argumentsResultsAndEventsVaryInDifferentDirections(
      String before, String after, String arguments, String result, String event) {
    Map.of("arguments", arguments, "result", result, "event", event)
        .forEach(
            (part, verdict) -> {
              String template = TEMPLATES.get(part);
              assertThat(diff(template.formatted(before), template.formatted(after)).getFirst())
                  .as(part)
                  .startsWith(verdict);
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {type: string, format: %s} | 'date' | 'date-time' | breaking | breaking | breaking
          {type: string%s} | ', format: date' | '' | safe | breaking | breaking
          {type: string, %s} | 'enum: [a]' | 'format: date' | cannot tell | breaking | cannot tell
          {type: string%s} | ', x-unchecked-pattern: a' | '' | safe | breaking | breaking
          {anyOf: [%s{properties: {k: {const: view}}}]} | '' | '{properties: {k: {const: delete}}}, ' | breaking | breaking | breaking
          {anyOf: [{properties: {k: {const: view}}}%s]} | '' | ', {properties: {k: {const: delete}}}' | safe | breaking | breaking
          {type: string, contentSchema: {type: %s}} | 'array' | 'object' | breaking | breaking | breaking
          {prefixItems: [%s]} | '{title: Lat}, {title: Lon}' | '{title: Lon}, {title: Lat}' | breaking | breaking | breaking
          {prefixItems: [{title: %s}, {title: Lon}]} | 'Lat' | 'Latitude' | safe | safe | safe
          {anyOf: [{properties: {a: {}%s}, required: [a]}, {properties: {a: {}, b: {}}, required: [a, b]}]} | '' | ', b: {}' | cannot tell | breaking | breaking
          {anyOf: [{properties: {a: {type: string}%s}, required: [a]}, {properties: {a: {type: integer}, b: {}}, required: [a, b]}]} | '' | ', b: {}' | safe | safe | safe
          {properties: {a: {%s}}} | '' | 'default: 1' | cannot tell | cannot tell | cannot tell
          {properties: {a: {%s}}} | '' | 'default: null' | safe | safe | safe
          {type: integer, format: %s} | 'int32' | 'int64' | safe | breaking | breaking
          {type: string, contentMediaType: %s} | 'text/csv' | 'text/html' | breaking | breaking | breaking
          {properties: {a: {default: %s}}} | '1' | '2' | breaking | breaking | breaking
          {properties: {a: {default: %s}}} | '1' | '1.0' | safe | safe | safe
          {properties: {a: {%s}}} | 'default: 1' | '' | cannot tell | cannot tell | cannot tell
          {type: object, oneOf: [{properties: {k: {const: 1}, %s: {}}, required: [k]}, {properties: {k: {const: 2}, a: {}}, required: [k]}]} | 'a' | 'b' | breaking | breaking | breaking
          {anyOf: [{properties: {%s: {}}, required: [p]}, {properties: {a: {}}, required: [q]}]} | 'a' | 'b' | breaking | breaking | breaking
          {anyOf: [{properties: {a: {type: %s}}}, {properties: {b: {}}}]} | 'integer' | 'string' | breaking | breaking | breaking
          {oneOf: [{type: object, properties: {k: {const: 1}}, required: [k]}%s]} | ', {type: object, properties: {k: {const: 2}, a: {}}, required: [k]}' | '' | breaking | safe | breaking
          {type: object, oneOf: [{properties: {k: {const: 1}%s}, required: [p]}, {properties: {k: {const: 2}}, required: [q]}]} | '' | ', b: {}' | safe | safe | safe
          {propertyNames: {type: string}, additionalProperties: {properties: {a: {}%s}}} | '' | ', b: {}' | safe | safe | safe
          {patternProperties: {^a: {properties: {a: {}%s}}}} | '' | ', b: {}' | safe | safe | safe
          {patternProperties: {^a: {properties: {%s: {}}}}} | 'a' | 'b' | breaking | breaking | breaking
          {allOf: [{properties: {a: {}%s}}], unevaluatedProperties: false} | '' | ', b: {}' | safe | breaking | breaking
          {properties: {a: {}%s}, if: {required: [a]}, then: {required: [c]}} | '' | ', b: {type: string}' | safe | safe | safe
          {if: {required: [a]}, then: {properties: {%s: {}}}} | 'b' | 'c' | breaking | breaking | breaking
          """)
  @FullTier
  void aChangeIsSafeOnlyIfValuesKeepTheirMeaning(
      String schema, String before, String after, String arguments, String result, String event) {
    argumentsResultsAndEventsVaryInDifferentDirections(
        schema.formatted(before), schema.formatted(after), arguments, result, event);
  }

  @Test
  void aProcedureMustStayIdempotent() {
    String idempotent = Shop.with("idempotent: false", "idempotent: true");

    assertThat(diff(Shop.TEXT, idempotent)).isEmpty();
    assertThat(diff(idempotent, Shop.TEXT))
        .singleElement()
        .asString()
        .startsWith("breaking: shop.orders.place hints");
  }

  @Test
  void documentationAndTypeNamesAreNoChange() {
    String after =
        Shop.with("Item:", "Line:")
            .replace("/Item", "/Line")
            .replace("An order that", "One order that");

    assertThat(diff(Shop.TEXT, after)).isEmpty();
  }

  @Test
  void aRenamedFieldIsReportedForEveryUseOfItsType() {
    assertThat(diff(Shop.TEXT, Shop.with("quantity", "count")))
        .contains(
            "breaking: shop.orders.place arguments /items/*/quantity: was removed",
            "breaking: shop.orders.place result /items/*/quantity: was removed",
            "breaking: shop.orders.{customer} payload /items/*/count: the new version refuses"
                + " omitting this field; stored events may not be readable");
  }

  @Test
  void reorderedPositionalArgumentsBreakCallers() {
    assertThat(
            diff(Shop.TEXT, Shop.with("positional: [customer]", "positional: [items, customer]")))
        .singleElement()
        .asString()
        .startsWith("breaking: shop.orders.place positional");
  }

  @Test
  void aKeywordArgumentCannotBecomePositional() {
    assertThat(
            diff(Shop.TEXT, Shop.with("positional: [customer]", "positional: [customer, items]")))
        .containsExactly(
            "breaking: shop.orders.place positional: old callers send items as a keyword argument");
  }

  @Test
  void aKeywordArgumentCanGainAPositionButNotLoseIt() {
    String both =
        "{name: a, procedures: {a.b: {arguments: {properties: {n: {}}}, x-also-positional: [n]}}}";
    String keywordOnly = both.replace("[n]", "[]");

    assertThat(diff(keywordOnly, both)).isEmpty();
    assertThat(diff(both, keywordOnly))
        .containsExactly("breaking: a.b positional: changed from [n] to []");
  }

  @Test
  void aRenamedParameterIsReported() {
    assertThat(diff("{name: a, topics: {'a.{id}': {}}}", "{name: a, topics: {'a.{key}': {}}}"))
        .containsExactly("safe: a.{id} was renamed to a.{key}");
  }

  @Test
  void aLimitIsReportedAsItWasWritten() {
    String template = TEMPLATES.get("arguments");

    assertThat(
            diff(
                template.formatted("{type: number, minimum: 0}"),
                template.formatted("{type: number, exclusiveMinimum: 0}")))
        .containsExactly("breaking: a.b arguments /x: the new version refuses numbers up to 0");
  }

  @Test
  void aNewTopicThatHidesAParameterMustAcceptItsEvents() {
    String before = "{name: a, topics: {'a.{id}': {payload: {type: string}}%s}}";

    assertThat(diff(before.formatted(""), before.formatted(", a.all: {payload: {type: array}}")))
        .anyMatch(line -> line.startsWith("breaking: a.all payload"));
  }

  @ParameterizedTest
  @CsvSource({"t.{device}.{site}", "t.{region}.{site}", "t.{device}.all"})
  void aMovedParameterIsBreaking(String after) {
    String contract = "{name: a, topics: {'%s': {}}}";

    assertThat(diff(contract.formatted("t.{site}.{device}"), contract.formatted(after)))
        .anyMatch(line -> line.startsWith("breaking: ") && line.contains("}: was moved"))
        .noneMatch(line -> line.contains("renamed"));
  }
}
