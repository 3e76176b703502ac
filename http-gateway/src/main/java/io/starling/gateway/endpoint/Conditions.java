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
 * What an answer wants of the request alone. A request that lacks it is refused before anything is
 * done, because it could not be answered afterwards.
 *
 * @param status of the answer, when the request alone decides on it; else null
 */
public record Conditions(List<Expression> parts, @Nullable Expression status) {

  private static final List<String> ACTION = List.of("action");

  /** A path of two names, such as {@code request.method}, always leads somewhere. */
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
      case Path _, Below _ -> {} // Known when it is done.
    }
  }

  /**
   * Looks whether a request has it all.
   *
   * @throws ExpressionException when it lacks something, or wants a status that there is not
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
