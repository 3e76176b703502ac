package io.starling.connectors.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.connectors.document.Procedure;
import io.starling.connectors.request.RequestTemplate;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.EncodedJson;
import io.starling.documents.expression.Expression;
import io.starling.documents.json.Json;
import io.starling.kit.http.Upstreams.Response;
import io.starling.kit.secret.SecretMask;
import io.starling.kit.session.PassedJson;
import io.starling.router.port.ServiceCall;
import io.starling.wamp.retry.RetryAfter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An operation of an HTTP service.
 *
 * @param secrets are hidden in responses, which may echo them
 */
record OperationBinding(Procedure procedure, ConnectorSecrets secrets) implements Binding {

  private static final int ERROR_BODY_MAX = 64 << 10;

  /** Callers inside the node take a result as values, so it must be parsed for them. */
  private static final Set<String> SERIALIZING_TRANSPORTS = Set.of("websocket", "rawsocket");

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
            call.principal().authrole(),
            "realm",
            call.realm().text());
    return procedure.request().fill(new Context(Map.of("call", facts), memory));
  }

  @Override
  public boolean readsBody() {
    return true;
  }

  @Override
  public List<@Nullable Object> result(ServiceCall call, Response response, LongConsumer memory) {
    boolean isSeeOther = isSeeOther(response);
    if (response.status() / 100 != 2 && !isSeeOther) {
      throw error(response, memory);
    }
    SecretMask mask = secrets.ofResults(response);
    EncodedJson passed =
        !isSeeOther && passesOn(call, response)
            ? PassedJson.ofDocument(response.body(), mask, memory)
            : null;
    if (passed != null) {
      return List.of(PassedJson.forWamp(passed));
    }
    Object body =
        isSeeOther
            ? Map.of("location", response.headers().get(HttpHeaderNames.LOCATION))
            : decode(response, memory);
    Expression result = procedure.result();
    if (result == null) {
      return response.body().length == 0 && !isSeeOther
          ? List.of()
          : Collections.singletonList(mask.hideIn(body));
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
    return Collections.singletonList(mask.hideIn(context.written(result.valueIn(context))));
  }

  private boolean passesOn(ServiceCall call, Response response) {
    return procedure.result() == null
        && SERIALIZING_TRANSPORTS.contains(call.origin().transport())
        && ResponseBody.isJson(response);
  }

  private @Nullable Object decode(Response response, LongConsumer memory) {
    try {
      return ResponseBody.decode(response, memory);
    } catch (Failure malformed) {
      malformed.with("status", (long) response.status());
      // A result expression may exist to keep the rest of the body from callers.
      throw procedure.result() == null ? malformed.with("body", errorText(response)) : malformed;
    }
  }

  /** 303 means that the service has performed the request, so a caller must not repeat it. */
  private boolean isSeeOther(Response response) {
    HttpMethod method = procedure.request().method();
    return response.status() == HttpResponseStatus.SEE_OTHER.code()
        && response.headers().contains(HttpHeaderNames.LOCATION)
        && !method.equals(HttpMethod.GET)
        && !method.equals(HttpMethod.HEAD);
  }

  private Failure error(Response response, LongConsumer memory) {
    Failure failure = Failure.ofStatus(response.status()).with("body", errorBody(response, memory));
    String location = secrets.redirectTarget(response);
    if (location != null) {
      failure.with("location", location);
    }
    Duration delay =
        RetryAfter.parse(response.headers().get(HttpHeaderNames.RETRY_AFTER), Instant.now());
    return delay.isZero() ? failure : failure.with("retry_after_ms", delay.toMillis());
  }

  private @Nullable Object errorBody(Response response, LongConsumer memory) {
    byte[] body = response.body();
    if (body.length <= ERROR_BODY_MAX && ResponseBody.isJson(response)) {
      try {
        return secrets.ofErrors().hideIn(Json.read(body, memory));
      } catch (IllegalArgumentException malformed) {
        // The status matters more, and the caller still gets the text.
      }
    }
    return errorText(response);
  }

  private String errorText(Response response) {
    // Secrets are hidden before the text is cut, which could leave a part of one.
    String text = secrets.ofErrors().hide(new String(response.body(), UTF_8));
    return text.substring(0, Math.min(text.length(), ERROR_BODY_MAX));
  }
}
