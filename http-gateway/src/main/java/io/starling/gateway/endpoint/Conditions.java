package io.starling.gateway.endpoint;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Below;
import io.starling.documents.expression.Expression.Constant;
import io.starling.documents.expression.Expression.Elements;
import io.starling.documents.expression.Expression.Members;
import io.starling.documents.expression.Expression.Path;
import io.starling.documents.expression.Expression.Pipe;
import io.starling.documents.expression.Expression.Text;
import io.starling.documents.expression.ExpressionException;
import io.starling.gateway.endpoint.Endpoint.Reply;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a response that depend only on the request. They are checked before the action runs,
 * because the response could not be built afterwards.
 *
 * @param status the status expression if it depends only on the request; otherwise null
 */
public record Conditions(List<Expression> parts, @Nullable Expression status) {

  private static final List<String> ACTION = List.of("action");

  /** A path of two names, such as {@code request.method}, always has a value. */
  private static final int ALWAYS_THERE = 2;

  public static Conditions of(Reply reply) {
    List<Expression> parts = new ArrayList<>();
    collect(reply.headers(), parts);
    collect(reply.body(), parts);
    Expression status = reply.status();
    boolean isAsked = status != null && !status.isConstant() && !status.needs(ACTION);
    if (reply.uri() != null) {
      collect(reply.uri(), parts);
    }
    return new Conditions(List.copyOf(parts), isAsked ? status : null);
  }

  private static void collect(Expression expression, List<Expression> parts) {
    switch (expression) {
      case Constant _ -> {}
      case Members object -> object.members().values().forEach(it -> collect(it, parts));
      case Elements list -> list.elements().forEach(it -> collect(it, parts));
      case Text text -> text.parts().forEach(it -> collect(it, parts));
      case Path(List<String> names) when names.size() <= ALWAYS_THERE -> {}
      case Path _, Below _, Pipe _ when !expression.needs(ACTION) -> parts.add(expression);
      case Pipe pipe -> {
        collect(pipe.source(), parts);
        pipe.steps().forEach(step -> step.arguments().forEach(it -> collect(it, parts)));
      }
      case Path _, Below _ -> {} // Known only after the action.
    }
  }

  /**
   * Checks that a request has all required values.
   *
   * @throws ExpressionException if a value is missing, or the status is invalid
   */
  public void check(Context context) {
    for (Expression part : parts) {
      part.valueIn(context);
    }
    if (status != null && !StatusCodes.isStatus(status.valueIn(context))) {
      throw new ExpressionException(StatusCodes.FAULT);
    }
  }
}
