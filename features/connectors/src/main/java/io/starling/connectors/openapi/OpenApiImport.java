package io.starling.connectors.openapi;

import static io.starling.wamp.message.Untyped.list;
import static io.starling.wamp.message.Untyped.object;

import io.starling.connectors.document.ConnectorKind;
import io.starling.connectors.openapi.OperationImport.Operation;
import io.starling.documents.DocumentText;
import io.starling.kit.document.Reading;
import io.starling.settings.Suggestion;
import io.starling.wamp.message.Untyped;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts an OpenAPI description into a connector document. */
public final class OpenApiImport {

  private static final List<String> METHODS =
      List.of("get", "put", "post", "delete", "options", "head", "patch", "trace", "query");
  private static final int NAME_MAX = 120;

  /**
   * What to import, and under which names.
   *
   * @param name of the connector
   * @param baseUrl null for the description's first server
   * @param tags with {@code operations}, selects operations; if both are empty, all are imported
   * @param operations the ids of operations, or their snake case
   */
  public record Options(
      String name,
      String prefix,
      @Nullable String baseUrl,
      List<String> tags,
      List<String> operations) {}

  /**
   * An imported connector.
   *
   * @param notes what was left out, renamed or simplified, one line each
   */
  public record Result(Map<String, Object> document, List<String> notes) {}

  private final Map<?, ?> root;
  private final Options options;
  private final References references;

  /** Null for OpenAPI 3. */
  private final @Nullable Swagger swagger;

  private final Set<String> notes = new LinkedHashSet<>();

  private OpenApiImport(Map<?, ?> root, LocalFiles files, Options options) {
    this.root = root;
    this.options = options;
    this.references = new References(root, files);
    this.swagger = root.containsKey("openapi") ? null : new Swagger(root, references);
  }

  /**
   * Converts a description in JSON or YAML.
   *
   * @param folder has the files that the description refers to; null if there is none
   * @throws IllegalArgumentException if its version is unknown, or nothing can be imported
   */
  public static Result of(String text, @Nullable Path folder, Options options) {
    Map<?, ?> root = object(DocumentText.readForeign(text));
    if (!String.valueOf(root.get("openapi")).matches("3\\.[012](\\..*)?")
        && !String.valueOf(root.get("swagger")).matches("2(\\.0)?")) {
      throw new IllegalArgumentException(
          "expected a description with swagger: 2.0, or with openapi: 3.0, 3.1 or 3.2");
    }
    return new OpenApiImport(root, new LocalFiles(folder), options).run();
  }

  private Result run() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("name", options.name);
    document.put("base_url", options.baseUrl != null ? options.baseUrl : firstServer());
    Map<String, Object> head = Map.copyOf(document);
    List<String> errors = errors(head, Map.of("uri", options.prefix + ".operation"));
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(
          "check --name, --prefix and --base-url: " + String.join("; ", errors));
    }
    List<Operation> all = operations();
    checkSelection(all);
    List<Object> procedures = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (Operation operation : all) {
      // Unselected operations take part in the naming, so that a selection changes no URI.
      String name = Names.unique(name(operation), names);
      names.add(name);
      if (isSelected(operation)) {
        add(operation, name, head, procedures);
      }
    }
    addGeneralNotes();
    if (procedures.isEmpty()) {
      throw new IllegalArgumentException(
          "the description has no operation that can be imported"
              + notes.stream().map(note -> "\n" + note).collect(Collectors.joining()));
    }
    document.put("procedures", procedures);
    return new Result(document, List.copyOf(notes));
  }

  private String firstServer() {
    Map<?, ?> server =
        object(
            list(root.get("servers")).stream().map(Untyped::object).findFirst().orElse(Map.of()));
    String url = swagger == null ? String.valueOf(server.get("url")) : swagger.server();
    for (Map.Entry<?, ?> variable : object(server.get("variables")).entrySet()) {
      url =
          url.replace(
              "{" + variable.getKey() + "}",
              String.valueOf(object(variable.getValue()).get("default")));
    }
    if (!url.startsWith("http")) {
      throw new IllegalArgumentException(
          "the description names no server with an absolute URL; add --base-url");
    }
    return url;
  }

  private List<Operation> operations() {
    List<Operation> operations = new ArrayList<>();
    Map<?, ?> paths = Objects.requireNonNullElse(resolve(root.get("paths"), "paths"), Map.of());
    for (Map.Entry<?, ?> entry : paths.entrySet()) {
      String path = String.valueOf(entry.getKey());
      Map<?, ?> item = Objects.requireNonNullElse(resolve(entry.getValue(), path), Map.of());
      Map<String, @Nullable Object> byMethod = new LinkedHashMap<>();
      METHODS.forEach(key -> byMethod.put(key.toUpperCase(Locale.ROOT), item.get(key)));
      object(item.get("additionalOperations"))
          .forEach((method, value) -> byMethod.put(String.valueOf(method), value));
      byMethod.forEach(
          (method, value) -> {
            Map<?, ?> own = value instanceof Map ? resolve(value, method + " " + path) : null;
            if (own != null) {
              operations.add(new Operation(method, path, item, own));
            }
          });
    }
    return operations;
  }

  /** Follows references. Returns null, with a note, if they cannot be resolved. */
  private @Nullable Map<?, ?> resolve(@Nullable Object value, String name) {
    try {
      return references.follow(value);
    } catch (Inexpressible unresolved) {
      notes.add(name + ": skipped: " + unresolved.getMessage());
      return null;
    }
  }

  private static String name(Operation operation) {
    String name =
        operation.own().get("operationId") instanceof String id ? Names.snakeCase(id) : "";
    String chosen = name.isEmpty() ? Names.snakeCase(operation.toString()) : name;
    return chosen.substring(0, Math.min(chosen.length(), NAME_MAX));
  }

  private static List<String> tags(Operation operation) {
    return list(operation.own().get("tags")).stream().map(String::valueOf).toList();
  }

  private boolean isSelected(Operation operation) {
    return (options.tags.isEmpty() && options.operations.isEmpty())
        || tags(operation).stream().anyMatch(options.tags::contains)
        || options.operations.stream().map(Names::snakeCase).anyMatch(name(operation)::equals);
  }

  private void checkSelection(List<Operation> all) {
    Set<String> tags =
        all.stream().flatMap(operation -> tags(operation).stream()).collect(Collectors.toSet());
    Set<String> names = all.stream().map(OpenApiImport::name).collect(Collectors.toSet());
    options.tags.forEach(tag -> requireKnown("tag", tag, tags));
    options.operations.forEach(id -> requireKnown("operation", Names.snakeCase(id), names));
  }

  private static void requireKnown(String what, String name, Set<String> known) {
    if (!known.contains(name)) {
      throw new IllegalArgumentException(
          "the description has no "
              + what
              + " "
              + name
              + Suggestion.of(name, known).map(hint -> "; " + hint).orElse(""));
    }
  }

  private void add(
      Operation operation, String name, Map<String, Object> head, List<Object> procedures) {
    String uri = options.prefix + "." + name;
    try {
      Operation upgraded = swagger == null ? operation : swagger.upgrade(operation);
      Map<String, Object> procedure =
          new OperationImport(upgraded, references, note -> notes.add(operation + ": " + note))
              .convert(uri);
      List<String> errors = errors(head, procedure);
      if (!errors.isEmpty()) {
        throw new Inexpressible(String.join("; ", errors));
      }
      procedures.add(procedure);
    } catch (Inexpressible reason) {
      notes.add(operation + ": skipped: " + reason.getMessage());
      return;
    }
    if (!name.equals(name(operation))) {
      notes.add(operation + ": its name is already in use, so it was renamed to " + uri);
    }
    if (operation.own().containsKey("servers") || operation.item().containsKey("servers")) {
      notes.add(operation + ": it names its own server, but the connector uses base_url");
    }
    if (operation.own().containsKey("callbacks")) {
      notes.add(operation + ": its callbacks are left out");
    }
  }

  /** Runs the parser of {@code load}, so that one odd operation cannot spoil the whole document. */
  private static List<String> errors(Map<String, Object> head, Map<String, Object> procedure) {
    Map<String, @Nullable Object> document = new LinkedHashMap<>(head);
    document.put("procedures", List.of(procedure));
    Reading reading = Reading.offline();
    new ConnectorKind().parse(document, reading);
    return reading.findings().faults("").stream()
        .map(error -> error.replaceFirst("^/(procedures/0/?)?", ""))
        .toList();
  }

  private void addGeneralNotes() {
    Map<?, ?> schemes =
        object(
            swagger == null
                ? object(root.get("components")).get("securitySchemes")
                : root.get("securityDefinitions"));
    if (!schemes.isEmpty()) {
      String names =
          schemes.keySet().stream().map(String::valueOf).collect(Collectors.joining(", "));
      notes.add("the service has security schemes (" + names + "); add login to the document");
    }
    if (root.containsKey("webhooks") || root.containsKey("x-webhooks")) {
      notes.add("the service's webhooks are left out; receive them with the HTTP API gateway");
    }
  }
}
