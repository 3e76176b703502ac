package io.starling.gateway.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.DocumentText;
import io.starling.documents.Findings;
import io.starling.documents.json.Json;
import io.starling.gateway.specification.Specification;
import io.starling.gateway.specification.SpecificationReader;
import io.starling.gateway.specification.SpecificationReader.Surroundings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What descriptions of procedures tell in the OpenAPI document of an API. */
class OpenApiTest {

  private static final String DESCRIPTION =
      """
      {
        "title": "Buy", "description": "Buys some of a thing.",
        "positional": ["thing"],
        "arguments": {
          "properties": {"thing": {"type": "string", "maxLength": 20}, "number": {"type": "integer"},
                         "pay": {"$ref": "#/$defs/way"}},
          "required": ["thing", "pay"],
          "$defs": {"way": {"enum": ["cash", "card"]}}
        },
        "result": {"type": "object", "properties": {"id": {"type": "integer"}}}
      }
      """;

  private static final String SHARED_TYPE =
      "arguments: {$ref: '#/$defs/A', $defs: {A: {properties: {n: {const: 1}}, required: [n]}}}";

  /** The document of an API with one path. */
  private static Map<?, ?> described(String path, String method, String operation) {
    return documentOf(
        (Map<?, ?>) Json.read("{\"%s\": {\"%s\": %s}}".formatted(path, method, operation)));
  }

  private static Map<?, ?> documentOf(Map<?, ?> paths) {
    Findings findings = new Findings();
    Object document =
        Map.of(
            "id",
            "a",
            "realm_uri",
            "r",
            "versions",
            Map.of("1", Map.of("base_path", "/", "paths", paths)));
    Specification read =
        new SpecificationReader(Surroundings.unknown(taken -> false), findings)
            .read((Map<?, ?>) document);
    assertThat(findings.faults("")).isEmpty();
    return OpenApi.of(
        Objects.requireNonNull(read),
        (realm, procedure) ->
            switch (procedure.text()) {
              case "com.buy" -> (Map<?, ?>) Json.read(DESCRIPTION);
              case "com.count" -> (Map<?, ?>) DocumentText.read(SHARED_TYPE);
              default -> Map.of();
            });
  }

  private static Object at(Object document, Object... path) {
    Object found = document;
    for (Object step : path) {
      found =
          step instanceof Integer index
              ? ((List<?>) found).get(index)
              : ((Map<?, ?>) found).get(step);
    }
    return found;
  }

  @Test
  void aTaskHasItsStatusAndEventPaths() {
    Object paths =
        described(
                "/buy",
                "post",
                """
                {"action": {"type": "wamp_task", "procedure": "com.buy", "kwargs": "{{request.body}}"}}
                """)
            .get("paths");

    assertThat(at(paths, "/buy", "post", "requestBody").toString()).contains("thing");
    assertThat(at(paths, "/buy", "post", "parameters", 0, "name")).isEqualTo("Idempotency-Key");
    assertThat(at(paths, "/buy", "post", "responses", "202").toString()).contains("status_url");
    for (String method : List.of("get", "delete")) {
      assertThat(at(paths, "/buy/tasks/{task_id}", method, "responses", "200").toString())
          .contains("canceled");
    }
    assertThat(at(paths, "/buy/tasks/{task_id}/events", "get").toString())
        .contains("Last-Event-ID", "text/event-stream");
  }

  @Test
  void argumentsHaveTheirSchemasWhereTheyStandInTheRequest() {
    Map<?, ?> document =
        described(
            "/things/:thing",
            "post",
            """
            {"action": {"type": "wamp_call", "procedure": "com.buy",
                        "args": ["{{request.bindings.thing}}"],
                        "kwargs": {"number": "{{request.query_params |> get(n, 1) |> integer}}",
                                   "pay": "{{request.body.pay}}"}},
             "response": {"on_result": {"body": "{{action.result.args |> head}}",
                                        "uri": "/bought"}}}
            """);

    Object operation = at(document, "paths", "/things/{thing}", "post");
    assertThat(at(operation, "summary")).isEqualTo("Buy");
    assertThat(at(operation, "description")).isEqualTo("Buys some of a thing.");
    assertThat(at(operation, "parameters", 0, "schema", "maxLength")).isEqualTo(20L);
    assertThat(at(operation, "parameters", 1))
        .isEqualTo(
            Map.of(
                "name",
                "n",
                "in",
                "query",
                "required",
                false,
                "schema",
                Map.of("type", "integer")));
    Object body = at(operation, "requestBody", "content", "application/json", "schema");
    assertThat(at(body, "properties", "pay", "$ref"))
        .isEqualTo("#/components/schemas/com.buy.arguments.way");
    assertThat(at(body, "required")).isEqualTo(List.of("pay"));
    assertThat(at(document, "components", "schemas", "com.buy.arguments.way", "enum"))
        .isEqualTo(List.of("cash", "card"));
    Object answer = at(operation, "responses", "201", "content", "application/json", "schema");
    assertThat(at(answer, "properties", "id", "type")).isEqualTo("integer");
  }

  @Test
  void aBodyThatIsAllArgumentsHasTheirSchema() {
    Map<?, ?> document =
        described(
            "/buy",
            "put",
            """
            {"summary": "Take", "action": {"type": "wamp_call", "procedure": "com.buy",
                                           "kwargs": "{{request.body}}"}}
            """);

    Object operation = at(document, "paths", "/buy", "put");
    assertThat(at(operation, "summary")).isEqualTo("Take");
    Object body = at(operation, "requestBody", "content", "application/json", "schema");
    assertThat(at(body, "required")).isEqualTo(List.of("thing", "pay"));
  }

  @Test
  void aProcedureThatNobodyHasDescribedIsShownAsBefore() {
    Map<?, ?> document =
        described(
            "/sell/:thing",
            "get",
            """
            {"action": {"type": "wamp_call", "procedure": "com.sell",
                        "args": ["{{request.bindings.thing}}"]}}
            """);

    assertThat(at(document, "paths", "/sell/{thing}", "get", "parameters", 0, "schema"))
        .isEqualTo(Map.of("type", "string"));
  }

  @Test
  void whatAnOperationReadsOfTheRequestIsAParameter() {
    Map<?, ?> document =
        described(
            "/search",
            "get",
            """
            {"info": {"parameters": [{"name": "X-Shop", "in": "header", "description": "Which"}]},
             "action": {"type": "wamp_call", "procedure": "com.search",
                        "args": ["{{request.query_params.q}}",
                                 "{{request.query_params |> get(page, 1) |> integer}}",
                                 "\\"{{request.headers.x-shop}}/{{request.query_lists.tag}}\\""],
                        "kwargs": "{{request.query_params.rest}}"},
             "response": {"on_result": {"headers": {
               "etag": "{{request.headers.if-match}}",
               "x-told-by-its-schema": "{{request.headers.Content-Type}}"}}}}
            """);

    List<?> parameters = (List<?>) at(document, "paths", "/search", "get", "parameters");
    assertThat(parameters)
        .extracting(it -> at(it, "in") + " " + at(it, "name") + " " + at(it, "required"))
        .containsExactly(
            "header X-Shop true",
            "query q true",
            "query page false",
            "query tag true",
            "query rest false",
            "header if-match true");
    assertThat(at(parameters.get(3), "schema", "type")).isEqualTo("array");
  }

  @Test
  void eachOperationHasAnIdOfItsOwn() {
    Object operation = Map.of("action", Map.of("type", "static", "body", "x"));
    Map<?, ?> paths =
        documentOf(Map.of("/a-b", Map.of("get", operation), "/A/b", Map.of("get", operation)));

    assertThat(List.of(at(paths, "paths", "/a-b", "get", "operationId")))
        .doesNotContain(at(paths, "paths", "/A/b", "get", "operationId"));
  }

  @Test
  void argumentsOfASharedTypeAreParameters() {
    Object document =
        described(
            "/count",
            "get",
            """
            {"action": {"type": "wamp_call", "procedure": "com.count", "kwargs": "{{request.query_params}}"}}
            """);

    assertThat(at(document, "paths", "/count", "get", "parameters"))
        .isEqualTo(
            List.of(
                Map.of(
                    "name", "n", "in", "query", "required", true, "schema", Map.of("const", 1L))));
  }
}
