package io.starling.gateway.endpoint;

import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Elements;
import io.starling.documents.expression.Expression.Members;
import io.starling.documents.expression.Expression.Path;
import io.starling.documents.expression.Expression.Pipe;
import io.starling.documents.expression.Expression.Step;
import io.starling.documents.expression.Function;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Reply;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a call only passes on, so that the gateway need not parse it.
 *
 * @param body whether {@code request.body} is used only as a whole, in the arguments
 * @param result whether the first result is the response's body, and nothing else uses the result
 */
public record Passing(boolean body, boolean result) {

  /** For operations whose values are all parsed. */
  public static final Passing NOTHING = new Passing(false, false);

  private static final Path BODY = new Path(List.of("request", "body"));
  private static final List<String> ACTION = List.of("action");
  private static final Set<Expression> FIRST_RESULT = Set.of(first("args"), first("arguments"));

  private static Expression first(String results) {
    return new Pipe(
        new Path(List.of("action", "result", results)),
        List.of(new Step(Function.HEAD, List.of())));
  }

  /** Examines all expressions of an operation. */
  public static Passing of(
      Action action, Reply onResult, @Nullable Reply onError, Expression timeout) {
    if (!(action instanceof Action.Call call)) {
      return NOTHING;
    }
    Endpoint.Arguments arguments = call.arguments();
    boolean readsBody =
        !placesOnly(arguments.args())
            || !placesOnly(arguments.kwargs())
            || needs(BODY.names(), call.procedure(), call.retries(), arguments.options(), timeout)
            || needsBody(onResult)
            || (onError != null && needsBody(onError));
    return new Passing(
        !readsBody,
        FIRST_RESULT.contains(onResult.body())
            && !needs(ACTION, onResult.status(), onResult.headers(), onResult.uri()));
  }

  private static boolean placesOnly(Expression expression) {
    return switch (expression) {
      case Elements list -> list.elements().stream().allMatch(Passing::placesOnly);
      case Members object -> object.members().values().stream().allMatch(Passing::placesOnly);
      default -> expression.equals(BODY) || !expression.needs(BODY.names());
    };
  }

  private static boolean needsBody(Reply reply) {
    return needs(BODY.names(), reply.status(), reply.headers(), reply.body(), reply.uri());
  }

  private static boolean needs(List<String> path, @Nullable Expression... expressions) {
    return Stream.of(expressions).anyMatch(it -> it != null && it.needs(path));
  }

  /** Returns whether an expression is the request's body. */
  static boolean isBody(Expression expression) {
    return expression.equals(BODY);
  }
}
