package io.starling.gateway.openapi;

import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Below;
import io.starling.documents.expression.Expression.Constant;
import io.starling.documents.expression.Expression.Elements;
import io.starling.documents.expression.Expression.Members;
import io.starling.documents.expression.Expression.Path;
import io.starling.documents.expression.Expression.Pipe;
import io.starling.documents.expression.Expression.Text;
import io.starling.documents.expression.Function;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.gateway.openapi.CalledProcedure.Part;
import io.starling.gateway.specification.TaskPaths;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the query parameters and headers that an operation's expressions read. Those without a
 * default are required.
 */
final class ReadParameters {

  private static final Map<String, Object> TEXT = Map.of("type", "string");
  private static final Map<String, Object> TEXTS = Map.of("type", "array", "items", TEXT);

  private final Map<String, Part> ofQuery = new LinkedHashMap<>();
  private final Map<String, Part> ofHeaders = new LinkedHashMap<>();

  ReadParameters(Operation operation) {
    switch (operation.action()) {
      case Action.None _, Action.Token _, Action.Alias _ -> {}
      case Action.Fixed(Expression headers, Expression body) -> read(headers, body);
      case Action.Call(Expression procedure, Endpoint.Arguments arguments, Expression retries) -> {
        read(procedure, operation.timeout(), retries);
        read(arguments);
      }
      case Action.StartTask start -> {
        read(start.procedure(), start.key(), start.delay(), operation.timeout());
        read(start.arguments());
        if (start.key() == null) {
          ofHeaders.putIfAbsent(TaskPaths.KEY_HEADER, new Part(TEXT, false));
        }
      }
      case Action.UseTask use -> {
        if (use.verb() == Action.UseTask.Verb.FOLLOW) {
          ofHeaders.put(TaskPaths.POSITION_HEADER, new Part(TEXT, false));
        }
      }
      case Action.Publish(Expression topic, Endpoint.Arguments arguments) -> {
        read(topic);
        read(arguments);
      }
      case Action.Forward forward ->
          read(
              forward.method(),
              forward.path(),
              forward.query(),
              forward.headers(),
              forward.body(),
              forward.timeout(),
              forward.connectTimeout(),
              forward.retries());
    }
    Reply reply = operation.onResult();
    read(reply.status(), reply.headers(), reply.body(), reply.uri());
  }

  Map<String, Part> ofQuery() {
    return ofQuery;
  }

  Map<String, Part> ofHeaders() {
    return ofHeaders;
  }

  /** A value that is only a path expression is optional here. */
  private void read(Endpoint.Arguments arguments) {
    for (Expression each : List.of(arguments.options(), arguments.args(), arguments.kwargs())) {
      read(each, !(each instanceof Path));
    }
  }

  private void read(@Nullable Expression... expressions) {
    for (Expression expression : expressions) {
      if (expression != null) {
        read(expression, true);
      }
    }
  }

  private void read(Expression expression, boolean isRequired) {
    switch (expression) {
      case Constant _ -> {}
      case Members object -> object.members().values().forEach(this::read);
      case Elements list -> list.elements().forEach(this::read);
      case Text text -> text.parts().forEach(this::read);
      case Below below -> read(below.source());
      case Path(List<String> names) when names.size() > 2 -> add(names, names.get(2), isRequired);
      case Path _ -> {}
      case Pipe(Expression source, List<Expression.Step> steps) -> {
        read(source);
        steps.forEach(step -> step.arguments().forEach(this::read));
        Expression.Step first = steps.getFirst();
        if (source instanceof Path(List<String> names)
            && names.size() == 2
            && first.function() == Function.GET
            && first.arguments().getFirst() instanceof Constant(Object name)) {
          add(names, String.valueOf(name), first.arguments().size() == 1);
        }
      }
    }
  }

  private void add(List<String> path, String name, boolean isRequired) {
    if (path.getFirst().equals("request")) {
      switch (path.get(1)) {
        case "query_params" ->
            ofQuery.merge(name, new Part(TEXT, isRequired), ReadParameters::both);
        case "query_lists" ->
            ofQuery.merge(name, new Part(TEXTS, isRequired), ReadParameters::both);
        case "headers" -> ofHeaders.merge(name, new Part(TEXT, isRequired), ReadParameters::both);
        default -> {}
      }
    }
  }

  private static Part both(Part one, Part other) {
    return one.isRequired() ? one : other;
  }
}
