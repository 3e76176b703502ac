package io.starling.connectors.openapi;

import static io.starling.wamp.message.Untyped.list;
import static io.starling.wamp.message.Untyped.object;

import io.starling.connectors.document.HeaderNames;
import io.starling.connectors.request.BodyTemplate;
import io.starling.documents.expression.Sizes;
import io.starling.kit.files.MediaTypes;
import io.starling.transport.http.UrlEncoded;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts one operation into one procedure of a connector document. */
final class OperationImport {

  /** The memory for one argument schema, which keeps a description below the usual limit. */
  private static final long SCHEMA_BYTES = 48 << 10;

  private static final List<Integer> DEPTHS = List.of(32, 6, 4, 3, 2, 1, 0);
  private static final int DESCRIPTION_MAX = 1_000;
  private static final String BODY = "body";
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}/]+)}");

  /** OpenAPI says to ignore parameters for these headers. */
  private static final Set<String> IGNORED_HEADERS =
      Set.of("accept", "content-type", "authorization");

  private static final Map<String, String> SECTIONS =
      Map.of("path", "path_values", "query", "query", "header", "headers", "cookie", "cookies");
  private static final Map<String, List<String>> STYLES =
      Map.of(
          "path", List.of("simple", "label", "matrix"),
          "query", List.of("form", "spaceDelimited", "pipeDelimited", "deepObject"),
          "header", List.of("simple"),
          "cookie", List.of("form"));

  /** An operation with the path item around it. */
  record Operation(String method, String path, Map<?, ?> item, Map<?, ?> own) {

    @Override
    public String toString() {
      return method + " " + path;
    }
  }

  private record Argument(
      @Nullable Object schema, @Nullable Object description, boolean isRequired) {}

  private final Operation operation;
  private final References references;
  private final Consumer<String> notes;
  private final Map<String, Argument> arguments = new LinkedHashMap<>();
  private final Map<String, Map<String, Object>> sections = new LinkedHashMap<>();
  private final Map<String, Object> procedure = new LinkedHashMap<>();

  OperationImport(Operation operation, References references, Consumer<String> notes) {
    this.operation = operation;
    this.references = references;
    this.notes = notes;
  }

  /**
   * Returns the procedure.
   *
   * @throws Inexpressible if the operation cannot be called through a connector
   */
  Map<String, Object> convert(String uri) {
    RequestBody body = RequestBody.of(operation.own, references);
    if (body != null && Set.of("GET", "HEAD").contains(operation.method)) {
      if (!Map.of().equals(body.fields())) { // Stripe declares empty ones.
        notes.accept("its request body is left out, because servers may ignore the body of a GET");
      }
      body = null;
    }
    procedure.put("uri", uri);
    procedure.put("method", operation.method);
    procedure.put("path", path());
    Set<String> ofBody =
        body == null ? Set.of() : body.fields() == null ? Set.of(BODY) : body.fields().keySet();
    parameters().forEach(parameter -> addParameter(parameter, ofBody));
    addQueryOfPath();
    addAccept();
    procedure.putAll(sections);
    if (body != null) {
      addBody(body);
    }
    procedure.put("description", description(body == null || body.fields() == null));
    return procedure;
  }

  /** A fragment only distinguishes operations that share a path, and is never sent. */
  private String path() {
    return operation.path.replaceFirst("[#?].*", "").replace(" ", "%20");
  }

  /** OpenAPI forbids a query in a path, but descriptions use one to tell operations apart. */
  private void addQueryOfPath() {
    String query = operation.path.replaceFirst("#.*", "").replaceFirst("^[^?]*\\??", "");
    if (query.contains("{")) {
      throw new Inexpressible("its path contains a query with placeholders");
    }
    try {
      UrlEncoded.fields(query.getBytes(StandardCharsets.UTF_8))
          .forEach((name, values) -> section("query").putIfAbsent(name, values.getFirst()));
    } catch (IllegalArgumentException _) {
      throw new Inexpressible("its path contains a query that is not UTF-8");
    }
  }

  /** Returns the parameters. The operation's own override its path item's. */
  private List<Map<?, ?>> parameters() {
    Map<String, Map<?, ?>> all = new LinkedHashMap<>();
    List<String> inPath =
        PLACEHOLDER.matcher(path()).results().map(found -> found.group(1)).toList();
    inPath.forEach(name -> all.put("path " + name, Map.of("name", name, "in", "path")));
    Stream.of(operation.item, operation.own)
        .flatMap(owner -> list(owner.get("parameters")).stream())
        .map(references::follow)
        .filter(
            parameter ->
                !"path".equals(parameter.get("in"))
                    || inPath.contains(String.valueOf(parameter.get("name"))))
        .forEach(
            parameter -> all.put(parameter.get("in") + " " + parameter.get("name"), parameter));
    return List.copyOf(all.values());
  }

  private void addParameter(Map<?, ?> parameter, Set<String> ofBody) {
    String name = String.valueOf(parameter.get("name"));
    String in = String.valueOf(parameter.get("in"));
    if (in.equals("querystring")) {
      addParameter(spreadQuery(parameter), ofBody);
      return;
    }
    if (in.equals("header") && IGNORED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
      return;
    }
    if (!SECTIONS.containsKey(in) || (in.equals("header") && !HeaderNames.isAllowed(name))) {
      notes.accept("the " + in + " parameter " + name + " is left out");
      return;
    }
    String keyword = keyword(name, in, ofBody);
    Map<?, ?> content = object(parameter.get("content"));
    Object schema =
        content.isEmpty()
            ? parameter.get("schema")
            : object(content.values().iterator().next()).get("schema");
    arguments.put(
        keyword,
        new Argument(
            schema,
            parameter.get("description"),
            in.equals("path") || Boolean.TRUE.equals(parameter.get("required"))));
    Map<String, Object> styled =
        new LinkedHashMap<>(Map.of("value", "{{call.kwargs." + keyword + "}}"));
    boolean isJson =
        content.keySet().stream().anyMatch(type -> BodyTemplate.isJson(String.valueOf(type)));
    styled.putAll(isJson ? Map.of("style", "json") : style(parameter, in));
    if (styled.size() == 1 && (in.equals("query") || in.equals("cookie")) && mayBeObject(schema)) {
      styled.put(
          "style", "form"); // OpenAPI's default spreads an object's members, and ours does not.
    }
    if (!in.equals("path") || styled.size() > 1 || !keyword.equals(name)) {
      section(Objects.requireNonNull(SECTIONS.get(in)))
          .put(name, styled.size() > 1 ? styled : Objects.requireNonNull(styled.get("value")));
    }
  }

  /** Rewrites OpenAPI 3.2's parameter for the whole query as an object whose members are spread. */
  private Map<?, ?> spreadQuery(Map<?, ?> parameter) {
    Object form = object(parameter.get("content")).get(BodyTemplate.FORM);
    if (form == null) {
      throw new Inexpressible("its query string is not a form");
    }
    Map<Object, @Nullable Object> spread = new LinkedHashMap<>(parameter);
    spread.remove("content");
    spread.put("in", "query");
    spread.put("schema", references.follow(form).get("schema"));
    return spread;
  }

  /**
   * A body field keeps its name, so a parameter with the same name gets its location as a prefix.
   */
  private String keyword(String name, String in, Set<String> ofBody) {
    String plain = in.equals("header") || !name.matches("\\w+") ? Names.snakeCase(name) : name;
    Set<String> taken = new HashSet<>(ofBody);
    taken.addAll(arguments.keySet());
    if (!plain.isEmpty() && !taken.contains(plain)) {
      return plain;
    }
    String renamed = Names.unique(in + "_" + plain, taken);
    notes.accept("the " + in + " parameter " + name + " was renamed to the argument " + renamed);
    return renamed;
  }

  /** Returns the style and the flag {@code explode} where they differ from the defaults. */
  private Map<String, Object> style(Map<?, ?> parameter, String in) {
    List<String> styles = Objects.requireNonNull(STYLES.get(in));
    String style = parameter.get("style") instanceof String given ? given : styles.getFirst();
    Map<String, Object> keys = new LinkedHashMap<>();
    if (!styles.contains(style)) {
      notes.accept(
          "the style "
              + style
              + " is not defined for a "
              + in
              + " parameter, so "
              + styles.getFirst()
              + " is used");
      return keys;
    }
    if (!style.equals(styles.getFirst())) {
      keys.put("style", style);
    }
    if (parameter.get("explode") instanceof Boolean explode
        && explode != style.equals("form")
        && !style.equals("deepObject")) {
      keys.put("explode", explode);
    }
    return keys;
  }

  private boolean mayBeObject(@Nullable Object schema) {
    Map<?, ?> resolved = resolved(schema);
    return Stream.concat(
            Stream.of(resolved), list(resolved.get("allOf")).stream().map(this::resolved))
        .anyMatch(
            part ->
                "object".equals(part.get("type"))
                    || list(part.get("type")).contains("object")
                    || part.containsKey("properties"));
  }

  private Map<?, ?> resolved(@Nullable Object schema) {
    try {
      return references.follow(schema);
    } catch (Inexpressible unresolved) {
      return Map.of(); // Converting the schema reports it.
    }
  }

  private Map<String, Object> section(String key) {
    return sections.computeIfAbsent(key, _ -> new LinkedHashMap<>());
  }

  /** Asks for JSON if the service offers other types as well. */
  private void addAccept() {
    List<String> offered = new ArrayList<>();
    object(operation.own.get("responses"))
        .forEach(
            (status, response) -> {
              if (String.valueOf(status).startsWith("2")) {
                object(resolved(response).get("content"))
                    .keySet()
                    .forEach(type -> offered.add(String.valueOf(type)));
              }
            });
    if (!offered.stream().allMatch(BodyTemplate::isJson)) {
      offered.stream()
          .filter(BodyTemplate::isJson)
          .findFirst()
          .ifPresent(json -> section("headers").put("Accept", json));
    }
  }

  private void addBody(RequestBody body) {
    Map<String, Object> fields = body.fields();
    if (fields == null) {
      procedure.put(BODY, "{{call.kwargs.body}}");
      arguments.put(BODY, new Argument(body.schema(), null, body.isRequired()));
    } else {
      if (MediaTypes.withoutParameters(body.contentType()).equals(BodyTemplate.MULTIPART)) {
        addFiles(fields);
      }
      String others = String.join(", ", arguments.keySet());
      procedure.put(
          BODY,
          arguments.isEmpty() ? "{{call.kwargs}}" : "{{call.kwargs |> without([" + others + "])}}");
      if (!body.isRequired()) {
        procedure.put("body_optional", true);
      }
      Schemas schemas = new Schemas(references, 0, notes);
      fields.forEach(
          (name, schema) -> {
            if (!schemas.isReadOnly(schema)) {
              arguments.put(
                  name,
                  new Argument(
                      schema, null, body.isRequired() && body.requiredFields().contains(name)));
            }
          });
    }
    if (!body.choices().isEmpty() && !arguments.containsKey(BodyTemplate.CHOICE)) {
      procedure.put("content_type", body.choices());
      Object schema = Map.of("enum", body.choices(), "default", body.contentType());
      arguments.put(BodyTemplate.CHOICE, new Argument(schema, "The format of the body.", false));
    } else if (!body.contentType().equals("application/json")) {
      procedure.put("content_type", body.contentType());
    }
    if (MediaTypes.withoutParameters(body.contentType()).equals(BodyTemplate.FORM)) {
      addFormStyles(Objects.requireNonNullElse(fields, Map.of()), body.encoding());
    }
  }

  private void addFormStyles(Map<String, Object> fields, Map<?, ?> encodings) {
    Set<String> names = new LinkedHashSet<>(fields.keySet());
    encodings.keySet().forEach(name -> names.add(String.valueOf(name)));
    Map<String, Object> styles = new LinkedHashMap<>();
    names.forEach(
        name -> styles.put(name, formStyle(fields.get(name), object(encodings.get(name)))));
    styles.values().removeIf(Map.of()::equals);
    if (!styles.isEmpty()) {
      procedure.put("form_styles", styles);
    }
  }

  /** An object in a form is JSON, unless its encoding has a style (OpenAPI, "Encoding Object"). */
  private Map<String, Object> formStyle(@Nullable Object schema, Map<?, ?> encoding) {
    if (Stream.of("style", "explode", "allowReserved").anyMatch(encoding::containsKey)) {
      Map<String, Object> style = style(encoding, "query");
      if (mayBeObject(schema)) {
        style.putIfAbsent("style", "form");
      }
      return style;
    }
    if (mayBeObject(schema) || BodyTemplate.isJson(String.valueOf(encoding.get("contentType")))) {
      return Map.of("style", "json");
    }
    boolean hasObjects = mayBeObject(resolved(schema).get("items"));
    return hasObjects ? new TreeMap<>(Map.of("style", "json", "explode", true)) : Map.of();
  }

  /** Adds optional arguments for the name and the content type of each file. */
  private void addFiles(Map<String, Object> fields) {
    Map<String, Object> files = new LinkedHashMap<>();
    fields.forEach(
        (field, schema) -> {
          if (isFile(resolved(schema)) || isFile(resolved(resolved(schema).get("items")))) {
            Map<String, Object> file = new LinkedHashMap<>();
            for (String property : List.of("filename", "content_type")) {
              String keyword =
                  keyword(Names.snakeCase(field) + "_" + property, "file", fields.keySet());
              String text = "The " + property.replace('_', ' ') + " of " + field + ".";
              arguments.put(
                  keyword, new Argument(Map.of("type", List.of("string", "array")), text, false));
              file.put(property, "{{call.kwargs." + keyword + "}}");
            }
            files.put(field, file);
          }
        });
    if (!files.isEmpty()) {
      procedure.put("files", files);
    }
  }

  private static boolean isFile(Map<?, ?> schema) {
    return "binary".equals(schema.get("format")) || schema.containsKey("contentMediaType");
  }

  private Map<String, Object> description(boolean isClosed) {
    Map<String, Object> description = new LinkedHashMap<>();
    Object summary = operation.own.get("summary");
    if (summary != null) {
      description.put("title", Schemas.shortened(summary.toString(), DESCRIPTION_MAX));
    }
    String text =
        Stream.of(operation.own.get("description"), summary, operation)
            .filter(Objects::nonNull)
            .map(Object::toString)
            .filter(given -> !given.isBlank())
            .findFirst()
            .orElseThrow();
    description.put("description", Schemas.shortened(text, DESCRIPTION_MAX));
    description.put("arguments", boundedSchema(isClosed));
    Map<String, Object> hints = new LinkedHashMap<>();
    hints.put("read_only", Set.of("GET", "HEAD", "OPTIONS", "QUERY").contains(operation.method));
    hints.put("idempotent", !Set.of("POST", "PATCH").contains(operation.method));
    description.put("hints", hints);
    return description;
  }

  private Map<String, Object> boundedSchema(boolean isClosed) {
    for (int depth : DEPTHS) {
      Map<String, Object> schema = schema(new Schemas(references, depth, notes), isClosed);
      if (Sizes.of(schema) <= SCHEMA_BYTES || depth == 0) {
        if (depth < DEPTHS.getFirst()) {
          notes.accept(
              "its schema is large, so values below level " + (depth + 1) + " are not described");
        }
        return schema;
      }
    }
    throw new IllegalStateException("the last depth is 0");
  }

  private Map<String, Object> schema(Schemas schemas, boolean isClosed) {
    Map<String, Object> properties = new LinkedHashMap<>();
    arguments.forEach(
        (name, argument) -> {
          Map<String, Object> property = schemas.convert(argument.schema);
          if (argument.description instanceof String text) {
            property.put("description", Schemas.shortened(text, Schemas.DESCRIPTION_MAX));
          }
          properties.put(name, property);
        });
    Map<String, Object> schema = new LinkedHashMap<>(Map.of("type", "object"));
    schema.put("properties", properties);
    List<String> required =
        arguments.entrySet().stream()
            .filter(named -> named.getValue().isRequired)
            .map(Map.Entry::getKey)
            .toList();
    if (!required.isEmpty()) {
      schema.put("required", required);
    }
    if (isClosed) {
      schema.put("additionalProperties", false);
    }
    Map<String, Object> definitions = schemas.definitions();
    if (!definitions.isEmpty()) {
      schema.put("$defs", definitions);
    }
    return schema;
  }
}
