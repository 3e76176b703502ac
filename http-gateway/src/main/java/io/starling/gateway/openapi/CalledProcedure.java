package io.starling.gateway.openapi;

import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Constant;
import io.starling.documents.expression.Expression.Elements;
import io.starling.documents.expression.Expression.Members;
import io.starling.documents.expression.Expression.Path;
import io.starling.documents.expression.Expression.Pipe;
import io.starling.documents.expression.Function;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.kit.schema.SchemaView;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Derives an operation's schemas from the description of the procedure that it calls. A request
 * parameter that is passed as an argument gets that argument's schema.
 */
final class CalledProcedure {

  /** For an operation that calls no procedure, or one without a description. */
  static final CalledProcedure UNKNOWN = new CalledProcedure(Map.of(), new SchemaView(true, null));

  private static final Set<Function> KEEPING =
      Set.of(Function.INTEGER, Function.FLOAT, Function.STRING, Function.BOOLEAN);

  /**
   * A schema of a part of a request.
   *
   * @param isRequired whether a request without it is refused
   */
  record Part(Object schema, boolean isRequired) {}

  /** Where a value comes from in a request. */
  private record Source(List<String> path, boolean hasDefault) {}

  private final Map<?, ?> description;
  private final Map<String, SchemaView> arguments;
  private final Set<String> required;

  /** Parts by location ({@code bindings}, {@code query_params}, {@code body}) and name. */
  private final Map<String, Map<String, Part>> parts = new LinkedHashMap<>();

  private @Nullable Object body;
  private @Nullable Object result;

  private CalledProcedure(Map<?, ?> description, SchemaView arguments) {
    this.description = description;
    this.arguments = arguments.properties();
    this.required = arguments.required();
  }

  /** Derives the schemas. The description is untrusted, and can have any shape. */
  static CalledProcedure of(Operation operation, Map<?, ?> description, ComponentSchemas schemas) {
    if (description.isEmpty() || !(operation.action() instanceof Action.Invoking call)) {
      return UNKNOWN;
    }
    CalledProcedure called =
        new CalledProcedure(description, schemas.view(description.get("arguments")));
    called.readArguments(call.arguments().args(), call.arguments().kwargs());
    called.readResult(operation.onResult().body());
    return called;
  }

  private void readArguments(Expression args, Expression kwargs) {
    if (args instanceof Elements list) {
      List<?> positional = Untyped.list(description.get("positional"));
      for (int i = 0; i < Math.min(positional.size(), list.elements().size()); i++) {
        readArgument(String.valueOf(positional.get(i)), list.elements().get(i));
      }
    }
    if (kwargs instanceof Members members) {
      members.members().forEach(this::readArgument);
    }
    Source all = source(kwargs);
    if (all != null && all.path.equals(List.of("request", "body"))) {
      body = description.get("arguments");
    } else if (all != null && all.path.equals(List.of("request", "query_params"))) {
      arguments.forEach(
          (name, view) -> add("query_params", name, view.schema(), required.contains(name)));
    }
  }

  private void readArgument(String name, Expression value) {
    Source source = source(value);
    Object schema = arguments.containsKey(name) ? arguments.get(name).schema() : null;
    if (schema != null && source != null && source.path.size() == 3) {
      add(source.path.get(1), source.path.get(2), schema, !source.hasDefault);
    } else if (schema != null && source != null && source.path.equals(List.of("request", "body"))) {
      body = schema;
    }
  }

  private void add(String place, String name, @Nullable Object schema, boolean isRequired) {
    if (schema != null) {
      parts
          .computeIfAbsent(place, _ -> new LinkedHashMap<>())
          .put(name, new Part(schema, isRequired));
    }
  }

  private void readResult(Expression answer) {
    boolean isFirst =
        answer instanceof Pipe(Path(List<String> path), List<Expression.Step> steps)
            && (path.equals(List.of("action", "result", "args"))
                || path.equals(List.of("action", "result", "arguments")))
            && steps.size() == 1
            && steps.getFirst().function() == Function.HEAD;
    boolean isNamed =
        answer instanceof Path(List<String> path)
            && (path.equals(List.of("action", "result", "kwargs"))
                || path.equals(List.of("action", "result", "arguments_kw")));
    result = isFirst || isNamed ? description.get("result") : null;
  }

  /**
   * Returns the request value that an expression passes on, or null if it computes something else.
   */
  private static @Nullable Source source(Expression value) {
    if (value instanceof Path(List<String> path)) {
      return path.getFirst().equals("request") ? new Source(path, false) : null;
    }
    if (!(value instanceof Pipe(Path(List<String> path), List<Expression.Step> steps))
        || !path.getFirst().equals("request")) {
      return null;
    }
    List<String> whole = new ArrayList<>(path);
    boolean hasDefault = false;
    for (Expression.Step step : steps) {
      if (step.function() == Function.GET
          && step.arguments().getFirst() instanceof Constant(Object name)) {
        whole.add(String.valueOf(name));
        hasDefault |= step.arguments().size() > 1;
      } else if (!KEEPING.contains(step.function())) {
        return null;
      }
    }
    return new Source(whole, hasDefault);
  }

  // ------------------------------------------------------------------------- results

  /** Returns a string of the description, or null. */
  @Nullable String text(String key) {
    return description.get(key) instanceof String text && !text.isEmpty() ? text : null;
  }

  /** Returns the known parameters of a location: {@code bindings} or {@code query_params}. */
  Map<String, Part> parameters(String place) {
    return parts.getOrDefault(place, Map.of());
  }

  /** Returns the request body's schema, or null if it is unknown. */
  @Nullable Object body() {
    Map<String, Part> members = parts.get("body");
    if (body != null || members == null) {
      return body;
    }
    Map<String, Object> properties = new LinkedHashMap<>();
    List<String> needed = new ArrayList<>();
    members.forEach(
        (name, part) -> {
          properties.put(name, part.schema);
          if (part.isRequired) {
            needed.add(name);
          }
        });
    return Map.of("type", "object", "properties", properties, "required", needed);
  }

  /** Returns the response body's schema, or null if it is unknown. */
  @Nullable Object result() {
    return result;
  }
}
