package io.starling.connectors.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpUtil;
import io.starling.connectors.document.Procedure;
import io.starling.connectors.request.BodyTemplate;
import io.starling.connectors.request.RequestTemplate;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Sizes;
import io.starling.documents.json.Json;
import io.starling.kit.http.Upstreams.Response;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.ServiceCall;
import io.starling.wamp.retry.RetryAfter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An operation of an HTTP service.
 *
 * @param redaction hides the connector's secrets, which an error response may echo
 */
record OperationBinding(Procedure procedure, UnaryOperator<String> redaction) implements Binding {

  private static final int ERROR_BODY_MAX = 64 << 10;

  @Override
  public RequestTemplate.Filled request(ServiceCall call, LongConsumer memory) {
    procedure.signature().check(call.args(), call.kwargs());
    Map<String, Object> facts =
        Map.of(
            "args",
            call.args(),
            "kwargs",
            call.kwargs(),
            "authid",
            call.principal().authid(),
            "authrole",
            call.principal().authrole());
    return procedure.request().fill(new Context(Map.of("call", facts), memory));
  }

  @Override
  public boolean readsBody() {
    return true;
  }

  @Override
  public List<@Nullable Object> result(ServiceCall call, Response response, LongConsumer memory) {
    if (response.status() / 100 != 2) {
      throw error(response, memory);
    }
    Object body = decode(response.body(), response.headers(), memory);
    Expression result = procedure.result();
    if (result == null) {
      return response.body().length == 0 ? List.of() : Collections.singletonList(body);
    }
    Map<String, String> headers = new HashMap<>();
    response
        .headers()
        .forEach(
            header ->
                headers.merge(
                    header.getKey().toLowerCase(Locale.ROOT),
                    header.getValue(),
                    (a, b) -> a + ", " + b));
    Map<String, @Nullable Object> facts =
        new HashMap<>(Map.of("status", (long) response.status(), "headers", headers));
    facts.put("body", body);
    Context context = new Context(Map.of("response", facts), memory);
    return Collections.singletonList(context.written(result.valueIn(context)));
  }

  private Failure error(Response response, LongConsumer memory) {
    String text = redaction.apply(new String(response.body(), UTF_8));
    Object body = text.substring(0, Math.min(text.length(), ERROR_BODY_MAX));
    try {
      if (text.length() <= ERROR_BODY_MAX && BodyTemplate.isJson(contentType(response.headers()))) {
        body = Json.read(text, memory);
      }
    } catch (IllegalArgumentException malformed) {
      // The status matters more, and the caller still gets the text.
    }
    Failure failure = Failure.ofStatus(response.status()).with("body", body);
    Duration delay =
        RetryAfter.parse(response.headers().get(HttpHeaderNames.RETRY_AFTER), Instant.now());
    return delay.isZero() ? failure : failure.with("retry_after_ms", delay.toMillis());
  }

  private static String contentType(HttpHeaders headers) {
    return headers.get(HttpHeaderNames.CONTENT_TYPE, "");
  }

  private static @Nullable Object decode(byte[] body, HttpHeaders headers, LongConsumer memory) {
    if (body.length == 0) {
      return null;
    }
    String type = BodyTemplate.mediaType(contentType(headers));
    if (BodyTemplate.isJson(type)) {
      try {
        return Json.read(body, memory);
      } catch (MemoryRefusal full) {
        throw full;
      } catch (IllegalArgumentException malformed) {
        throw new Failure(
            Failure.BAD_GATEWAY, "the response is not valid JSON", Failure.Dispatched.YES);
      }
    }
    if (type.startsWith("text/")
        || type.endsWith("xml")
        || type.endsWith("yaml")
        || type.equals(BodyTemplate.FORM)) {
      memory.accept(Sizes.text(body.length));
      return new String(body, HttpUtil.getCharset(contentType(headers), UTF_8));
    }
    return body;
  }
}
