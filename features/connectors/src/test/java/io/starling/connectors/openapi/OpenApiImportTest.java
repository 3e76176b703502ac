package io.starling.connectors.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.connectors.document.ConnectorKind;
import io.starling.connectors.document.Procedure;
import io.starling.connectors.request.RequestTemplate.Filled;
import io.starling.documents.DocumentText;
import io.starling.documents.expression.Context;
import io.starling.documents.json.Json;
import io.starling.kit.document.Reading;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.Violation;
import io.starling.kit.schema.WampSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenApiImportTest {

  private static final String DESCRIPTION =
      """
      openapi: 3.0.3
      servers: [{url: "https://{host}/v1", variables: {host: {default: api.example.com}}}]
      paths:
        /labels/{name}:
          parameters: [{name: name, in: path, required: true, schema: {type: string}}]
          patch:
            operationId: issues/updateHTTPLabel
            tags: [labels]
            parameters:
              - {name: X-Request-Id, in: header, schema: {type: string}}
              - {name: "ids[]", in: query, explode: false, schema: {type: array}}
            requestBody:
              required: true
              content: {application/json: {schema: {$ref: "#/components/schemas/Label"}}}
          put:
            requestBody: {content: {application/json: {schema: {type: array}}}}
          delete:
            parameters: [{$ref: "other.yaml#/Force"}]
        /charges:
          post:
            operationId: charge
            requestBody:
              content:
                application/x-www-form-urlencoded:
                  schema: {properties: {expand: {type: array}, card: {type: object}}}
                  encoding: {expand: {style: deepObject}, card: {style: deepObject}}
      components:
        schemas:
          Label:
            required: [id, name]
            properties:
              id: {type: integer, readOnly: true}
              name: {type: string, nullable: true}
              rank: {type: integer, minimum: 0, exclusiveMinimum: true}
              parent: {$ref: "#/components/schemas/Label"}
      """;

  private static OpenApiImport.Result imported(List<String> tags, List<String> operations) {
    return OpenApiImport.of(
        DESCRIPTION, null, new OpenApiImport.Options("api", "com.api", null, tags, operations));
  }

  private static List<Procedure> procedures(OpenApiImport.Result result) {
    return Reading.offline().parse(new ConnectorKind(), result.document()).procedures();
  }

  private static Procedure procedure(String operation) {
    return procedures(imported(List.of(), List.of(operation))).getFirst();
  }

  private static Filled request(String operation, String kwargs) {
    return procedure(operation)
        .request()
        .fill(Context.of(Map.of("call", Map.of("kwargs", Json.read(kwargs)))));
  }

  @Test
  void aParameterYieldsItsNameToABodyField() {
    Filled request =
        request(
            "issues/updateHTTPLabel",
            "{\"path_name\": \"old\", \"name\": \"new\", \"ids\": [1, 2], \"x_request_id\":"
                + " \"r\"}");

    assertThat(request.target()).isEqualTo("/v1/labels/old?ids%5B%5D=1,2");
    assertThat(request.headers().get("X-Request-Id")).isEqualTo("r");
    assertThat(new String(request.body(), UTF_8)).isEqualTo("{\"name\":\"new\"}");
  }

  @Test
  void aBodyThatIsNotAnObjectIsOneArgument() {
    assertThat(request("put_labels_name", "{\"name\": \"a\", \"body\": [1]}").body())
        .asString(UTF_8)
        .isEqualTo("[1]");
  }

  @Test
  void formsNestWithBracketsAndAnEmptyOptionalBodyIsOmitted() {
    assertThat(request("charge", "{\"expand\": [\"a\"], \"card\": {\"to\": {\"zip\": 1}}}").body())
        .asString(UTF_8)
        .isEqualTo("expand%5B0%5D=a&card%5Bto%5D%5Bzip%5D=1");
    assertThat(request("charge", "{}").headers().isEmpty()).isTrue();
  }

  @Test
  void schemasBecomeJsonSchemaWithRecursionInDefinitions() {
    assertThat(Json.write(procedure("issues/updateHTTPLabel").description().get("arguments")))
        .contains(
            "\"name\":{\"type\":[\"string\",\"null\"]}",
            "\"rank\":{\"type\":\"integer\",\"exclusiveMinimum\":0}",
            "\"parent\":{\"$ref\":\"#/$defs/Label\"}",
            "\"required\":[\"path_name\",\"name\"]",
            "\"$defs\":{\"Label\":");
  }

  @Test
  void whatCannotBeExpressedIsListed() {
    OpenApiImport.Result result = imported(List.of(), List.of());

    assertThat(procedures(result))
        .map(procedure -> procedure.uri().text())
        .containsExactly(
            "com.api.put_labels_name", "com.api.issues_update_http_label", "com.api.charge");
    assertThat(result.notes())
        .anyMatch(note -> note.startsWith("DELETE /labels/{name}: skipped: other.yaml"));
  }

  @Test
  void aDescriptionWithOnlyWebhooksSaysHowToReceiveThem() {
    String description = "{openapi: 3.1.0, webhooks: {paid: {post: {}}}}";
    OpenApiImport.Options options =
        new OpenApiImport.Options("api", "com.api", "https://example.com", List.of(), List.of());

    assertThatThrownBy(() -> OpenApiImport.of(description, null, options))
        .hasMessageContainingAll("no operation", "receive them with the HTTP API gateway");
  }

  @Test
  void tagsSelectOperationsAndAMisspeltOneIsAnError() {
    assertThat(procedures(imported(List.of("labels"), List.of()))).hasSize(1);
    assertThatThrownBy(() -> imported(List.of("lables"), List.of()))
        .hasMessageContaining("did you mean 'labels'");
  }

  @Test
  void theAlternativesOfABodyAddTheirFieldsAndWhatAllOfThemRequire() {
    String description =
        """
        openapi: 3.1.0
        paths:
          /docs:
            post:
              requestBody:
                required: true
                content:
                  application/json:
                    schema:
                      properties: {title: {type: string}}
                      oneOf:
                        - {required: [title, id], properties: {id: {type: integer}}}
                        - {required: [title, slug], properties: {slug: {type: string}, id: {type: string}}}
        """;
    OpenApiImport.Options options =
        new OpenApiImport.Options("api", "com.api", "https://example.com", List.of(), List.of());

    String imported = Json.write(OpenApiImport.of(description, null, options).document());

    assertThat(imported)
        .contains("\"required\":[\"title\"]", "\"slug\":")
        .contains("\"id\":{\"anyOf\":[{\"type\":\"integer\"},{\"type\":\"string\"}]}");
  }

  private static OpenApiImport.Result importedPaths(String paths) {
    return OpenApiImport.of(
        "openapi: 3.0.3\nx-ping: {operationId: ping}\npaths: " + paths,
        null,
        new OpenApiImport.Options("api", "com.api", "https://example.com", List.of(), List.of()));
  }

  @Test
  void anOperationThatIsAReferenceIsResolvedOrSkippedButNeverEmpty() {
    OpenApiImport.Result result =
        importedPaths("{/a: {get: {$ref: '#/x-ping'}, post: {$ref: 'create.yaml'}}}");

    assertThat(procedures(result)).map(it -> it.uri().text()).containsExactly("com.api.ping");
    assertThat(result.notes().toString()).contains("POST /a: skipped: create.yaml");
  }

  @Test
  void anUploadHasAFileNameAndAContentType() {
    OpenApiImport.Result result =
        importedPaths(
            "{/audio: {post: {requestBody: {content: {multipart/form-data: {schema:"
                + " {properties: {file: {type: string, format: binary}}}}}}}}}");
    Map<String, ?> kwargs =
        Map.of(
            "file",
            new byte[] {'x'},
            "file_filename",
            "a\".mp3",
            "file_content_type",
            "audio/mpeg");

    Filled request =
        procedures(result)
            .getFirst()
            .request()
            .fill(Context.of(Map.of("call", Map.of("kwargs", kwargs))));

    assertThat(request.body())
        .asString(UTF_8)
        .contains("name=\"file\"; filename=\"a%22.mp3\"\r\nContent-Type: audio/mpeg\r\n\r\nx\r\n")
        .doesNotContain("file_filename");
  }

  @Test
  void namesAndValuesInAnotherFileKeepTheirMeaning(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("types.yaml"),
        """
        住所: {enum: [{$ref: '#/a'}]}
        名前: {type: object, properties: {x: {enum: [3]}}, required: [x]}
        All: {properties: {$id: {$ref: '#/住所'}, $ref: {$ref: '#/名前'}, x: {$ref: '#/名前/properties/x'}}}
        """);
    Schemas schemas = new Schemas(new References(Map.of(), new LocalFiles(folder)), 10, _ -> {});
    Map<String, Object> schema = schemas.convert(Map.of("$ref", "types.yaml#/All"));
    schema.put("$defs", schemas.definitions());
    Function<String, Violation> check =
        value ->
            CheckBudget.forSchemas()
                .run(() -> WampSchema.of(schema).violation(DocumentText.read(value)));

    assertThat(check.apply("{$id: {$ref: '#/a'}, $ref: {x: 3}, x: 3}")).isNull();
    assertThat(List.of("{$id: 1}", "{$ref: 1}", "{x: 1}")).map(check).doesNotContainNull();
  }
}
