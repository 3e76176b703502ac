package io.starling.gateway.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression.Constant;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.gateway.endpoint.Forwarding;
import io.starling.gateway.endpoint.Rendered;
import io.starling.gateway.http.Bodies;
import io.starling.gateway.specification.SpecificationReader;
import io.starling.kit.document.ParsedDocuments;
import io.starling.kit.http.Upstreams;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForwardingTest {

  @Test
  void theContentTypeOfASpecificationOverridesThatOfTheService() {
    Constant headers = new Constant(Map.of("Content-Type", "text/csv"));
    Reply reply = new Reply(null, headers, Forwarding.untouched(), null);
    Upstreams.Response response =
        new Upstreams.Response(
            200, new DefaultHttpHeaders().add("content-type", "text/plain"), new byte[] {'a'});

    Rendered answer = Forwarding.answer(reply, Context.of(Map.of()), response, Bodies.JSON);

    assertThat(answer.headers().getAll("content-type")).containsExactly("text/csv");
    assertThat(answer.body()).containsExactly('a');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "body": "{{request.body}}"                                             | a=1&b | gzip
          "body": "{{request.body}}", "headers": "{{request.headers}}"           | a=1&b | gzip
          "body": "{{request.body}}", "headers": {"content-type": "text/json"}   | {"a":1} |
          "body": {"in": "{{request.body}}"}                                     | {"in":{"a":1}} |
          """)
  void theBodyOfTheRequestIsSentAsItCameWhileItHasItsType(
      String said, String sent, @Nullable String encoding) {
    String specification =
        """
        {"id": "a", "realm_uri": "r", "versions": {"1": {"base_path": "/", "paths": {"/x": {
          "post": {"action": {"type": "forward", "host": "http://a.example", SAID}}}}}}}
        """;
    Endpoint.Operation operation =
        ParsedDocuments.offline(
                new ApiKind(SpecificationReader.Surroundings.unknown(_ -> false)),
                specification.replace("SAID", said))
            .contents()
            .getFirst()
            .places()
            .getFirst()
            .endpoint()
            .operations()
            .get("POST");
    Map<String, String> headers =
        Map.of("content-type", "application/x-www-form-urlencoded", "content-encoding", "gzip");
    DefaultHttpHeaders came = new DefaultHttpHeaders();
    headers.forEach(came::add);
    Context context =
        Context.of(Map.of("request", Map.of("headers", headers, "body", Map.of("a", 1))));

    Upstreams.Request request =
        Forwarding.request(
            (Endpoint.Action.Forward) Objects.requireNonNull(operation).action(),
            context,
            new Forwarding.Came(HttpMethod.POST, "/x", "", "", came, "a=1&b".getBytes(UTF_8)));

    assertThat(new String(request.body(), UTF_8)).isEqualTo(sent);
    assertThat(request.headers().get("content-encoding")).isEqualTo(encoding);
  }

  @Test
  void theBodyOfAnErrorMayTellItsStatus() {
    Constant body = new Constant(Map.of("status_code", 404));
    Reply reply = new Reply(null, new Constant(Map.of()), body, null);

    assertThat(statusOf(reply, 500)).isEqualTo(404);
    assertThat(statusOf(reply, 201)).isEqualTo(201);
  }

  private static int statusOf(Reply reply, int ofService) {
    Upstreams.Response response =
        new Upstreams.Response(ofService, new DefaultHttpHeaders(), new byte[0]);
    return Forwarding.answer(reply, Context.of(Map.of()), response, Bodies.JSON).status();
  }
}
