package io.starling.node.openapi;

import io.starling.administration.AdminProcedure;
import io.starling.administration.HttpPath;
import io.starling.documents.json.Json;
import io.starling.documents.json.SortedKeys;
import io.starling.kit.admin.AdminApi;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.report.JobStatus;
import io.starling.node.openapi.Shape.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the OpenAPI 3.1 description of the admin API. */
public final class AdminDescription {

  private static final String PAYLOAD =
      "Payload {args?: any[] | null, kwargs?: {*: any} | null, omitted?: string}";
  private static final String ERROR =
      "ErrorBody {code: string, message: string, description?: string}";
  private static final String CALL = "{procedure: string, args?: any[], kwargs?: {*: any}}";
  private static final String CALL_RESULT = "{args: any[], kwargs: {*: any}, details: {*: any}}";

  private static final String INTRODUCTION =
      """
      Credentials belong to the master realm, unless the header `Starling-Realm` names another realm. \
      A response can have `Starling-Warning` headers. `x-procedures` describes the procedures for \
      `POST /services/call` and WAMP, including those without a route.\
      """;

  private final Components components = new Components();
  private final List<Signature> signatures;

  private AdminDescription(List<AdminProcedure> procedures, List<DocumentKind<?>> kinds) {
    new KeyShapes(components).define(kinds);
    List.of(PAYLOAD, ERROR, JobStatus.SHAPE).forEach(components::read);
    signatures = procedures.stream().map(it -> Signature.read(it, components)).toList();
  }

  /**
   * Returns the description as JSON. Equal declarations give the same text on every node.
   *
   * @throws IllegalArgumentException if a declared shape is malformed or uses an undefined name
   */
  public static String of(
      String version, List<AdminProcedure> procedures, List<DocumentKind<?>> kinds) {
    return Json.write(SortedKeys.of(new AdminDescription(procedures, kinds).document(version)));
  }

  private Map<String, Object> document(String version) {
    Map<String, Object> document = new HashMap<>();
    document.put("openapi", "3.1.0");
    document.put(
        "info",
        Map.of("title", "Starling admin API", "version", version, "description", INTRODUCTION));
    document.put("servers", List.of(Map.of("url", "/")));
    document.put("security", List.of(Map.of("basic", List.of()), Map.of("bearer", List.of())));
    document.put("paths", paths());
    document.put("components", shared());
    document.put(
        "x-procedures",
        signatures.stream().collect(Collectors.toMap(Signature::uri, this::procedure)));
    return document;
  }

  private Map<String, Object> shared() {
    return Map.of(
        "schemas", components.schemas(),
        "responses", Map.of("Error", Map.of("description", "An error.", "content", json(ERROR))),
        "securitySchemes", Map.of("basic", scheme("basic"), "bearer", scheme("bearer")));
  }

  private static Map<String, Object> scheme(String name) {
    return Map.of("type", "http", "scheme", name);
  }

  private Map<String, Map<String, Object>> paths() {
    Map<String, Map<String, Object>> paths = new HashMap<>();
    paths.put(AdminApi.CALL.template(), Map.of("post", anyCall()));
    for (Signature signature : signatures) {
      for (HttpPath path : signature.procedure().paths()) {
        paths
            .computeIfAbsent(path.template(), _ -> new HashMap<>())
            .put(
                path.method().toLowerCase(Locale.ROOT),
                new Operation(signature, path, components).describe());
      }
    }
    return paths;
  }

  private Map<String, Object> anyCall() {
    Map<String, Object> result = Map.of("description", "The result.", "content", json(CALL_RESULT));
    return Map.of(
        "operationId",
        "callProcedure",
        "summary",
        "Any procedure",
        "requestBody",
        Map.of("required", true, "content", json(CALL)),
        "responses",
        Map.of("200", result, "default", Operation.ERROR));
  }

  private Map<String, Object> procedure(Signature signature) {
    AdminProcedure procedure = signature.procedure();
    return Map.of(
        "takes_realm", procedure.scope().namesRealm(),
        "args", procedure.arguments().stream().map(signature::field).map(this::argument).toList(),
        "kwargs", components.schema(signature.fields(procedure.keywords())),
        "result", components.schema(signature.result()));
  }

  private Map<String, Object> argument(Field field) {
    return Map.of(
        "name", field.name(),
        "required", !field.isOptional(),
        "schema", components.schema(field.shape()));
  }

  private Map<String, Object> json(String shape) {
    return Operation.json(components.schema(components.read(shape)));
  }
}
