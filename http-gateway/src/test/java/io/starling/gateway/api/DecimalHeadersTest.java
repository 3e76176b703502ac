package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.json.Json;
import io.starling.gateway.endpoint.Rendered;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A version in a header is sent as it is written, although it looks like a number. */
class DecimalHeadersTest {

  @Test
  void yamlKeepsTheSpellingInHeadersButNotInBodies() {
    Object read =
        new ApiKind().read("get: {action: {headers: {Version: 1.10}, body: {price: 1.10}}}");

    assertThat(Json.write(read)).contains("\"Version\":\"1.10\"", "\"price\":1.1}");
  }

  @Test
  void aStoredLiteralKeepsItsFractionButAnArgumentDoesNot() {
    Expression written =
        new Expression.Members(
            Map.of(
                "Version", new Expression.Constant(2.0), "Id", new Expression.Path(List.of("id"))));

    HttpHeaders headers = Rendered.headers(written, Context.of(Map.of("id", 2.0)));

    assertThat(List.of(headers.get("Version"), headers.get("Id"))).containsExactly("2.0", "2");
  }
}
