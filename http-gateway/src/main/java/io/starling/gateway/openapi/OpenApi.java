package io.starling.gateway.openapi;

import io.starling.documents.expression.Expression.Constant;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Security;
import io.starling.gateway.endpoint.PathPattern;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.endpoint.SignatureCheck;
import io.starling.gateway.openapi.CalledProcedure.Part;
import io.starling.gateway.specification.Specification;
import io.starling.gateway.specification.SpecificationReader;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Generates an API's OpenAPI 3.1 document, for documentation and client generators. */
public final class OpenApi {

  private static final Set<String> WITH_BODY = Set.of("POST", "PUT", "PATCH");
  private static final Pattern NAME = Pattern.compile("\\{([^}]+)}");
  private static final Part ANY_TEXT = new Part(Map.of("type", "string"), true);

  /** Headers that OpenAPI describes through media types and security schemes. */
  private static final Set<String> TOLD_OTHERWISE =
      Set.of("accept", "authorization", "content-type", "cookie");

  private static final List<String> PLACES = List.of("query", "header", "cookie");

  private final Specification specification;
  private final BiFunction<Uri, Uri, Map<?, ?>> descriptions;
  private final Map<Uri, Map<?, ?>> described = new HashMap<>();
  private final ComponentSchemas schemas = new ComponentSchemas();
  private final Map<String, Object> schemes = new LinkedHashMap<>();
  private final Set<String> operationIds = new HashSet<>();

  /** The specification's path objects, by endpoint path. */
  private final Map<String, Map<?, ?>> written = new LinkedHashMap<>();

  private final String title;
  private String version = "";

  private OpenApi(Specification specification, BiFunction<Uri, Uri, Map<?, ?>> descriptions) {
    this.specification = specification;
    this.descriptions = descriptions;
    Map<String, @Nullable Object> document = specification.document().get();
    this.title = String.valueOf(document.getOrDefault("name", specification.id()));
    if (document.get("versions") instanceof Map<?, ?> versions) {
      versions.forEach(
          (name, said) -> {
            version = String.valueOf(name);
            if (said instanceof Map<?, ?> of && of.get("paths") instanceof Map<?, ?> paths) {
              paths.forEach(
                  (path, object) -> {
                    if (object instanceof Map<?, ?> members) {
                      written.put(SpecificationReader.shown(of.get("base_path"), path), members);
                    }
                  });
            }
          });
    }
  }

  /**
   * Generates the document.
   *
   * @param descriptions returns a procedure's description, by realm and URI; may be empty
   */
  public static Map<String, Object> of(
      Specification specification, BiFunction<Uri, Uri, Map<?, ?>> descriptions) {
    return new OpenApi(specification, descriptions).document();
  }

  private Map<String, Object> document() {
    Map<String, Map<String, Object>> paths = new LinkedHashMap<>();
    IdentityHashMap<Endpoint, String> shortest = new IdentityHashMap<>();
    List<Endpoint> order = new ArrayList<>();
    for (PathTable.Place place : specification.places()) {
      Endpoint endpoint = place.endpoint();
      if (!endpoint.isOfTokens() && shortest.put(endpoint, template(place.pattern())) == null) {
        order.add(endpoint);
      }
    }
    for (Endpoint endpoint : order) {
      Map<String, Object> methods =
          paths.computeIfAbsent(String.valueOf(shortest.get(endpoint)), _ -> new LinkedHashMap<>());
      endpoint
          .operations()
          .forEach(
              (method, operation) -> {
                if (!(operation.action() instanceof Action.None)) {
                  methods.put(
                      method.toLowerCase(Locale.ROOT),
                      operation(endpoint, method, String.valueOf(shortest.get(endpoint))));
                }
              });
    }
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("openapi", "3.1.0");
    document.put("info", Map.of("title", title, "version", version));
    document.put("paths", paths);
    document.put("components", Map.of("securitySchemes", schemes, "schemas", schemas.all()));
    return document;
  }

  private static String template(PathPattern pattern) {
    return pattern.toString().replace("/[...]", "/{rest}").replaceAll(":([^/]+)", "{$1}");
  }

  private Map<String, Object> operation(Endpoint endpoint, String method, String path) {
    Map<?, ?> said = written.getOrDefault(endpoint.path(), Map.of());
    Map<?, ?> own = Untyped.object(said.get(method.toLowerCase(Locale.ROOT)));
    Operation served = Objects.requireNonNull(endpoint.operations().get(method));
    CalledProcedure called = called(served);
    Map<String, Object> operation = new LinkedHashMap<>();
    operation.put("operationId", operationId(method, path));
    putText(operation, "summary", own, said, called.text("title"));
    putText(operation, "description", own, said, called.text("description"));
    operation.put(
        "parameters",
        parameters(path, Untyped.object(own.get("info")), called, new ReadParameters(served)));
    if (WITH_BODY.contains(method)) {
      operation.put(
          "requestBody", Map.of("content", content(endpoint.media().accepts(), called.body())));
    }
    Map<String, Object> responses = new LinkedHashMap<>();
    responses.put(
        status(method, served.onResult()),
        Map.of(
            "description",
            "The result",
            "content",
            content(
                endpoint.media().provides(),
                served.action() instanceof Action.Call
                    ? called.result()
                    : TaskSchemas.of(served))));
    responses.put("default", Map.of("description", "An error"));
    operation.put("responses", responses);
    String scheme = scheme(endpoint.security());
    operation.put("security", scheme == null ? List.of() : List.of(Map.of(scheme, List.of())));
    return operation;
  }

  /** Returns an id that is unique, even without regard to case. */
  private String operationId(String method, String path) {
    String usual =
        method.toLowerCase(Locale.ROOT)
            + path.replaceAll("[^A-Za-z0-9]+", "_").replaceAll("_$", "");
    String id = usual;
    for (int i = 2; !operationIds.add(id.toLowerCase(Locale.ROOT)); i++) {
      id = usual + "_" + i;
    }
    return id;
  }

  private CalledProcedure called(Operation operation) {
    if (!(operation.action() instanceof Action.Invoking call)
        || !(call.procedure() instanceof Constant(String name))) {
      return CalledProcedure.UNKNOWN;
    }
    Map<?, ?> description =
        described.computeIfAbsent(
            Uri.of(name),
            uri -> schemas.taken(name, descriptions.apply(specification.realm(), uri)));
    return CalledProcedure.of(operation, description, schemas);
  }

  /** Sets a text from the operation, else from its path, else from the procedure's description. */
  private static void putText(
      Map<String, Object> operation,
      String key,
      Map<?, ?> own,
      Map<?, ?> ofPath,
      @Nullable String described) {
    for (Object text : Arrays.asList(own.get(key), ofPath.get(key), described)) {
      if (text instanceof String words && !words.isEmpty()) {
        operation.put(key, words);
        return;
      }
    }
  }

  private static String status(String method, Endpoint.Reply reply) {
    if (reply.status() instanceof Constant(Number status)) {
      return String.valueOf(status.longValue());
    }
    return method.equals("POST") && reply.uri() != null ? "201" : "200";
  }

  private static Map<String, Object> content(List<String> mediaTypes, @Nullable Object schema) {
    Map<String, Object> content = new LinkedHashMap<>();
    mediaTypes.forEach(
        type -> content.put(type, Map.of("schema", schema == null ? Map.of() : schema)));
    return content;
  }

  private static List<Object> parameters(
      String path, Map<?, ?> info, CalledProcedure called, ReadParameters own) {
    List<Object> parameters = new ArrayList<>();
    Map<String, Part> ofPath = called.parameters("bindings");
    Matcher names = NAME.matcher(path);
    while (names.find()) {
      Part part = ofPath.getOrDefault(names.group(1), ANY_TEXT);
      parameters.add(parameter(names.group(1), "path", true, "", part.schema()));
    }
    Map<String, Part> ofQuery = new LinkedHashMap<>(called.parameters("query_params"));
    called.parameters("query_lists").forEach(ofQuery::putIfAbsent);
    own.ofQuery().forEach(ofQuery::putIfAbsent);
    Map<String, Part> ofHeaders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    ofHeaders.putAll(own.ofHeaders());
    TOLD_OTHERWISE.forEach(ofHeaders::remove);
    if (info.get("parameters") instanceof List<?> list) {
      for (Object said : list) {
        Map<?, ?> parameter = Untyped.object(said);
        if (parameter.get("name") instanceof String name
            && parameter.get("in") instanceof String place
            && PLACES.contains(place)) {
          Object text = parameter.get("description");
          Map<String, Part> read = place.equals("header") ? ofHeaders : ofQuery;
          Part part = place.equals("cookie") ? null : read.remove(name);
          boolean isNeeded = part != null && part.isRequired();
          parameters.add(
              parameter(
                  name,
                  place,
                  parameter.get("required") instanceof Boolean required ? required : isNeeded,
                  text == null ? "" : String.valueOf(text),
                  (part == null ? ANY_TEXT : part).schema()));
        }
      }
    }
    ofQuery.forEach(
        (name, part) ->
            parameters.add(parameter(name, "query", part.isRequired(), "", part.schema())));
    ofHeaders.forEach(
        (name, part) ->
            parameters.add(parameter(name, "header", part.isRequired(), "", part.schema())));
    return parameters;
  }

  private static Map<String, Object> parameter(
      String name, String place, boolean isRequired, String description, Object schema) {
    Map<String, Object> parameter = new LinkedHashMap<>();
    parameter.put("name", name);
    parameter.put("in", place);
    parameter.put("required", isRequired);
    if (!description.isEmpty()) {
      parameter.put("description", description);
    }
    parameter.put("schema", schema);
    return parameter;
  }

  private @Nullable String scheme(Security security) {
    return switch (security) {
      case Security.Open _ -> null;
      case Security.OAuth2 _ -> with("token", Map.of("type", "http", "scheme", "bearer"));
      case Security.Basic _ -> with("password", Map.of("type", "http", "scheme", "basic"));
      case Security.ApiKey key ->
          with("ticket", Map.of("type", "apiKey", "in", "header", "name", key.header()));
      case Security.Signed(SignatureCheck check) ->
          with(
              check.scheme().signature().header(),
              Map.of(
                  "type", "apiKey", "in", "header", "name", check.scheme().signature().header()));
      case Security.Oidc _ -> with("provider", Map.of("type", "http", "scheme", "cookie"));
    };
  }

  private String with(String name, Map<String, Object> scheme) {
    schemes.put(name, scheme);
    return name;
  }
}
