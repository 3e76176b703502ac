package io.starling.node.openapi;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.administration.HttpPath;
import io.starling.node.openapi.Shape.Field;
import io.starling.node.openapi.Shape.Plain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes one HTTP route of a procedure. */
record Operation(Signature signature, HttpPath path, Components components) {

  static final Map<String, Object> ERROR = Map.of("$ref", "#/components/responses/Error");

  private static final Pattern SEGMENT = Pattern.compile("\\{(\\w+)}");

  static Map<String, Object> json(Map<String, Object> schema) {
    return Map.of("application/json", Map.of("schema", schema));
  }

  Map<String, Object> describe() {
    AdminProcedure procedure = signature.procedure();
    Iterator<Argument> inPath = procedure.arguments().iterator();
    List<Argument> outside = path.argumentsOutside(procedure);
    List<Object> parameters = new ArrayList<>();
    for (String name : SEGMENT.matcher(path.template()).results().map(it -> it.group(1)).toList()) {
      boolean isRealm = name.equals("realm") && procedure.scope().namesRealm();
      Shape shape = isRealm ? Plain.STRING : signature.field(inPath.next()).shape();
      parameters.add(parameter("path", new Field(name, shape, false)));
    }
    Stream.concat(outside.stream(), procedure.keywords().stream())
        .filter(argument -> path.query().contains(argument.name()))
        .forEach(argument -> parameters.add(parameter("query", signature.field(argument))));

    Map<String, Object> operation = new HashMap<>();
    operation.put("operationId", id());
    operation.put("summary", signature.uri());
    operation.put("tags", List.of(procedure.name().split("\\.", -1)[0]));
    operation.put("parameters", parameters);
    if (path.hasBody() && !outside.isEmpty()) {
      operation.put("requestBody", body(outside));
    }
    operation.put("responses", responses());
    return operation;
  }

  /** Ids must be unique, so a procedure's further routes are numbered. */
  private String id() {
    int index = signature.procedure().paths().indexOf(path);
    return Names.camelCase(signature.procedure().name()) + (index == 0 ? "" : index + 1);
  }

  private Map<String, Object> parameter(String place, Field field) {
    Map<String, Object> parameter =
        new HashMap<>(Map.of("name", field.name(), "in", place, "required", !field.isOptional()));
    // Every choice is text in a URL, and generated Java clients cannot omit a union.
    Map<String, Object> schema =
        components.schema(field.shape() instanceof Shape.Union ? Plain.STRING : field.shape());
    if (field.shape() instanceof Shape.Fields) {
      parameter.put("content", json(schema));
    } else {
      parameter.put("schema", schema);
    }
    return parameter;
  }

  private Map<String, Object> body(List<Argument> arguments) {
    Argument first = arguments.getFirst();
    Shape shape = Signature.isObject(first) ? signature.object() : signature.fields(arguments);
    return Map.of("required", !first.isOptional(), "content", json(components.schema(shape)));
  }

  private Map<String, Object> responses() {
    Map<String, Object> responses = new HashMap<>(Map.of("default", ERROR));
    List<Shape> results = signature.result().choices();
    if (results.contains(Plain.NULL)) {
      responses.put("204", Map.of("description", "Done."));
    }
    results.stream()
        .filter(shape -> !shape.equals(Plain.NULL))
        .reduce(Shape::or)
        .ifPresent(shape -> responses.put(path.isMaking() ? "201" : "200", result(shape)));
    return responses;
  }

  private Map<String, Object> result(Shape shape) {
    Map<String, Object> response =
        new HashMap<>(
            Map.of("description", "The result.", "content", json(components.schema(shape))));
    if (path.isMaking()) {
      response.put("headers", header("Location", "The path of the new object."));
    } else if (signature.procedure().isPaged()) {
      response.put("headers", header("Link", "The next page, with rel=\"next\"."));
    }
    return response;
  }

  private Map<String, Object> header(String name, String description) {
    return Map.of(
        name, Map.of("description", description, "schema", components.schema(Plain.STRING)));
  }
}
