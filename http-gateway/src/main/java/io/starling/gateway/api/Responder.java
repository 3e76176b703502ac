package io.starling.gateway.api;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.ExpressionException;
import io.starling.gateway.endpoint.CorsPolicy;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.gateway.endpoint.Rendered;
import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.Cors;
import io.starling.router.port.CallOutcome;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.LoginCookieHeaders;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the response to one request.
 *
 * @param access has the request id, which links the response to the log
 * @param mediaType the default media type of bodies
 * @param answered called with the response's status
 */
record Responder(
    HttpExchange exchange,
    AccessEntry access,
    String mediaType,
    IntConsumer answered,
    CorsPolicy cors) {

  static final String REQUEST_ID = "X-Request-Id";
  private static final int RETRY_SECONDS = 1;
  private static final int TOO_MANY = 429;

  String id() {
    return access.id();
  }

  Responder withAnswered(IntConsumer other) {
    return new Responder(exchange, access, mediaType, other, cors);
  }

  Responder withCors(CorsPolicy other) {
    return new Responder(exchange, access, mediaType, answered, other);
  }

  /**
   * Responds as a specification defines.
   *
   * @param status the default status
   * @throws ExpressionException if an expression refers to a missing value
   */
  void respond(Reply reply, Context context, int status) {
    boolean isPost = exchange.method().equals(HttpMethod.POST);
    respond(Rendered.of(reply, context, new Rendered.Manner(status, isPost, mediaType)));
  }

  void respond(Rendered answer) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(answer.status()),
            Unpooled.wrappedBuffer(answer.body()),
            answer.headers(),
            new DefaultHttpHeaders());
    send(response);
  }

  void answer(Answer answer) {
    send(answer.response());
  }

  void refuse(ApiError error) {
    send(error.answer().response());
  }

  /** Converts a WAMP error to the default HTTP error, for operations without {@code on_error}. */
  static ApiError errorOf(CallOutcome.Failure failure, int status) {
    boolean hasText = !failure.args().isEmpty() && failure.args().getFirst() instanceof String;
    Map<String, List<String>> headers =
        failure.kwargs().get("retry_after_ms") instanceof Long wait && wait > 0
            ? Map.of(
                HttpHeaderNames.RETRY_AFTER.toString(),
                List.of(Long.toString(Math.ceilDiv(wait, 1000))))
            : Map.of();
    return new ApiError(
        status,
        failure.error().text(),
        hasText ? String.valueOf(failure.args().getFirst()) : "the call has failed",
        headers);
  }

  /**
   * Responds to OPTIONS, which needs no login.
   *
   * @param declared the {@code options} operation, or null; only its headers are used, if they can
   *     be evaluated
   */
  void allow(Set<String> methods, @Nullable Operation declared, Context context) {
    HttpHeaders headers = headers(declared, context);
    headers.set(HttpHeaderNames.ALLOW, String.join(", ", methods));
    if (Cors.isPreflight(exchange)) {
      Cors.addPreflightTo(headers, methods, exchange.headers());
    }
    respond(new Rendered(HttpResponseStatus.NO_CONTENT.code(), headers, new byte[0]));
  }

  private static HttpHeaders headers(@Nullable Operation declared, Context context) {
    try {
      return declared == null
          ? new DefaultHttpHeaders()
          : Rendered.headers(declared.onResult().headers(), context);
    } catch (ExpressionException unfit) {
      return new DefaultHttpHeaders();
    }
  }

  /** Begins a streamed response. */
  void begin(Rendered head) {
    HttpResponse response =
        new DefaultHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(head.status()), head.headers());
    complete(response);
    exchange.begin(response);
  }

  private void send(FullHttpResponse response) {
    complete(response);
    exchange.respond(response);
  }

  /** Adds the headers that all responses have, and reports the status. */
  private void complete(HttpResponse response) {
    LoginCookieHeaders.removeFrom(response.headers());
    cors.applyTo(response.headers(), exchange.headers());
    response.headers().set(REQUEST_ID, id());
    if (response.status().code() == TOO_MANY
        && !response.headers().contains(HttpHeaderNames.RETRY_AFTER)) {
      response.headers().set(HttpHeaderNames.RETRY_AFTER, RETRY_SECONDS);
    }
    answered.accept(response.status().code());
  }
}
