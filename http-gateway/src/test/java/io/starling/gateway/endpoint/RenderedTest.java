package io.starling.gateway.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Headers of answers whose values come from clients. */
class RenderedTest {

  @Test
  void aValueThatNoHeaderCanHaveIsMadeFit() {
    for (String value : List.of("a b", " a b", "a b ", "\r\na\nb", "\u0000a\tb\u007f")) {
      Expression headers = new Expression.Constant(Map.of("x-name", value));

      assertThat(Rendered.headers(headers, Context.of(Map.of())).get("x-name")).isEqualTo("a b");
    }
  }

  /** It has no stack trace, so requests cannot fill the log with them. */
  @Test
  void aNameThatNoHeaderCanHaveIsAFaultOfTheSpecification() {
    Expression headers = new Expression.Constant(Map.of("x name\n", "a"));

    assertThatThrownBy(() -> Rendered.headers(headers, Context.of(Map.of())))
        .isInstanceOf(ExpressionException.class)
        .hasNoCause();
  }
}
