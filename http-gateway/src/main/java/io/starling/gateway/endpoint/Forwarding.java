package io.starling.gateway.endpoint;

import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.gateway.http.Bodies;
import io.starling.gateway.http.Target;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.files.MediaTypes;
import io.starling.kit.http.NoAnswer;
import io.starling.kit.http.Upstreams;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds upstream requests, and turns upstream responses into responses for the client. */
public final class Forwarding {

  private static final int FIRST_OF_ERRORS = 400;

  private static final Expression BODY_OF_REQUEST = new Expression.Path(List.of("request", "body"));
  private static final List<String> BODY_OF_RESULT = List.of("action", "result", "body");
  private static final List<String> BODY_OF_ERROR = List.of("action", "error", "body");
  private static final Expression STATUS_OF_RESULT =
      new Expression.Path(List.of("action", "result", "status_code"));

  private static final Pattern METHOD = Pattern.compile("[A-Za-z]{1,20}");

  private Forwarding() {}

  /** Returns the expression for the unchanged upstream body. */
  public static Expression untouched() {
    return new Expression.Path(BODY_OF_RESULT);
  }

  /**
   * The client's original request.
   *
   * @param rest the part of the path that {@code [...]} matches
   * @param headers as {@link ProxyHeaders#of} returns them
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Came(
      HttpMethod method,
      String path,
      String rest,
      String query,
      HttpHeaders headers,
      byte[] body) {}

  /**
   * Refuses a request that must not be forwarded, whoever sends it.
   *
   * @param place the route that the table has for the request
   * @throws ApiError if it is such a request
   */
  public static void check(
      Action.Forward forward,
      String method,
      Target target,
      HttpHeaders headers,
      PathTable table,
      PathTable.Place place) {
    if (headers.containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)) {
      throw new ApiError(
          501, "upgrade_not_supported", "the gateway does not forward WebSocket connections");
    }
    if (!target.path().startsWith("/")) {
      throw ApiError.invalid("the path must start with a slash");
    }
    if (UriText.readsPath(forward.path()) && table.isAmbiguous(target, method, place)) {
      throw ApiError.invalid("the path is ambiguous: the service could take it for another route");
    }
  }

  /** Builds the upstream request. */
  public static Upstreams.Request request(Action.Forward forward, Context context, Came came) {
    HttpHeaders headers = ProxyHeaders.toService(forward, context, came.headers);
    Expression other = otherBody(forward, headers, came.headers);
    byte[] body = other == null ? came.body : said(other, context, headers);
    if (other == null && came.headers.contains(HttpHeaderNames.CONTENT_ENCODING)) {
      headers.set(
          HttpHeaderNames.CONTENT_ENCODING, came.headers.getAll(HttpHeaderNames.CONTENT_ENCODING));
    }
    return new Upstreams.Request(
        method(forward.method(), context, came.method),
        UriText.target(forward, context, came),
        headers,
        body,
        millis(forward.connectTimeout(), context),
        millis(forward.timeout(), context),
        (int) Math.min(10, retries(forward.retries(), context)));
  }

  /** Returns the expression that replaces the request body, or null to forward it unchanged. */
  private static @Nullable Expression otherBody(
      Action.Forward forward, HttpHeaders sent, HttpHeaders came) {
    boolean isOfSameType =
        Objects.equals(
            sent.get(HttpHeaderNames.CONTENT_TYPE), came.get(HttpHeaderNames.CONTENT_TYPE));
    return isOfSameType && passesBody(forward) ? null : forward.body();
  }

  static boolean passesBody(Action.Forward forward) {
    return forward.body() == null || forward.body().equals(BODY_OF_REQUEST);
  }

  public static HttpMethod method(
      @Nullable Expression said, Context context, HttpMethod otherwise) {
    if (said == null) {
      return otherwise;
    }
    if (said.valueIn(context) instanceof String text && METHOD.matcher(text).matches()) {
      HttpMethod method = HttpMethod.valueOf(text.toUpperCase(Locale.ROOT));
      if (!method.equals(HttpMethod.CONNECT)) { // It would open a tunnel.
        return method;
      }
    }
    throw new ExpressionException(
        "http_method must be an HTTP method such as GET or POST; CONNECT is not allowed");
  }

  public static Duration millis(Expression said, Context context) {
    return Duration.ofMillis(Arguments.millis(said.valueIn(context)));
  }

  public static long retries(Expression said, Context context) {
    if (said.valueIn(context) instanceof Number number && number.longValue() >= 0) {
      return number.longValue();
    }
    throw new ExpressionException("retries must be a number of at least 0");
  }

  /** Evaluates and serializes a body, and adjusts the headers to it. */
  private static byte[] said(Expression body, Context context, HttpHeaders headers) {
    Object value = context.written(body.valueIn(context));
    headers.remove(HttpHeaderNames.CONTENT_ENCODING);
    return switch (value) {
      case String text -> text.getBytes(StandardCharsets.UTF_8);
      case byte[] octets -> octets;
      case null, default -> {
        if (!Bodies.isJson(
            MediaTypes.withoutParameters(headers.get(HttpHeaderNames.CONTENT_TYPE, "")))) {
          headers.set(HttpHeaderNames.CONTENT_TYPE, Bodies.JSON);
        }
        yield Bodies.json(value);
      }
    };
  }

  // ---------------------------------------------------------------------------- responses

  /** Returns the error for an upstream request that got no usable response. */
  public static ApiError refusal(@Nullable Throwable failure) {
    return switch (failure) {
      case TimeoutException _ ->
          new ApiError(504, "timeout", "the upstream service did not respond in time");
      case TooLongFrameException _ ->
          bad("the service's response must be buffered, and exceeds gateway.forward.answer-size");
      case NoAnswer broken -> bad(String.valueOf(broken.getMessage()));
      case null, default -> bad("the service cannot be reached");
    };
  }

  /**
   * Returns whether the service has performed the action. Of the redirects, only 303 means that
   * (RFC 9110, section 15.4.4).
   */
  public static boolean isDone(Upstreams.Response response) {
    return response.status() / 100 == 2 || response.status() == 303;
  }

  public static boolean isError(int status) {
    return status >= FIRST_OF_ERRORS;
  }

  /** Returns a service's response with the gateway's {@code Location}, and no dropped headers. */
  public static Upstreams.Response filtered(
      Operation operation, Relocation relocation, Upstreams.Response response) {
    boolean dropsCookies =
        operation.action() instanceof Action.Forward forward && forward.dropsCookies();
    String location = response.headers().get(HttpHeaderNames.LOCATION);
    if (!dropsCookies && location == null) {
      return response;
    }
    HttpHeaders headers = response.headers().copy();
    if (dropsCookies) {
      headers.remove(HttpHeaderNames.SET_COOKIE);
    }
    if (location != null) {
      headers.set(HttpHeaderNames.LOCATION, relocation.of(location));
    }
    return new Upstreams.Response(response.status(), headers, response.body());
  }

  /** Returns the reply that the specification defines for an upstream status, or null. */
  public static @Nullable Reply reply(Operation operation, int status) {
    return isError(status) ? operation.onError() : operation.onResult();
  }

  /** Returns the fallback for an upstream error whose specified response cannot be built. */
  public static ApiError errorOf(Upstreams.Response response) {
    return new ApiError(
        response.status(), "bad_gateway", "the service responded with " + response.status());
  }

  private static ApiError bad(String text) {
    return new ApiError(502, "bad_gateway", text);
  }

  /** Returns the values of an upstream response that expressions can read. */
  public static Map<String, Object> facts(Upstreams.Response response, LongConsumer memory) {
    Map<String, Object> facts = new HashMap<>();
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    response
        .headers()
        .forEach(
            header ->
                headers.putIfAbsent(header.getKey().toLowerCase(Locale.ROOT), header.getValue()));
    facts.put("status_code", (long) response.status());
    facts.put("headers", headers);
    facts.put("uri", headers.getOrDefault("location", ""));
    facts.put("body", Bodies.readOrText(response.body(), response.headers(), memory));
    return facts;
  }

  /** Returns whether all of an operation's replies pass the upstream response through. */
  public static boolean isAsItComes(Operation operation) {
    Reply onError = operation.onError();
    return isAsItComes(operation.onResult()) && (onError == null || isAsItComes(onError));
  }

  /** Returns whether a reply passes the upstream response through, so that it can be streamed. */
  public static boolean isAsItComes(Reply reply) {
    Expression status = reply.status();
    return isUntouched(reply.body())
        && reply.uri() == null
        && reply.headers().isConstant()
        && (status == null || status.isConstant());
  }

  /** Returns whether a reply reads the upstream body, instead of only passing it on. */
  static boolean readsBody(@Nullable Reply reply) {
    return reply != null
        && ((!isUntouched(reply.body()) && needsBody(reply.body()))
            || needsBody(reply.status())
            || needsBody(reply.headers())
            || needsBody(reply.uri()));
  }

  private static boolean needsBody(@Nullable Expression part) {
    return part != null && (part.needs(BODY_OF_RESULT) || part.needs(BODY_OF_ERROR));
  }

  /** Returns whether an upstream 206 or 304 would reach the client unchanged. */
  static boolean passesPartialResponse(Reply onResult) {
    return (onResult.status() == null || onResult.status().equals(STATUS_OF_RESULT))
        && isUntouched(onResult.body())
        && !readsBody(onResult);
  }

  static boolean isUntouched(Expression body) {
    return body instanceof Expression.Path path
        && (path.names().equals(BODY_OF_RESULT) || path.names().equals(BODY_OF_ERROR));
  }

  /** Builds the client's response from the upstream one, with the specification's overrides. */
  public static Rendered answer(
      @Nullable Reply reply, Context context, Upstreams.Response response, String mediaType) {
    HttpHeaders headers = ProxyHeaders.toClient(response.headers());
    if (reply == null) {
      return new Rendered(response.status(), headers, response.body());
    }
    boolean isUntouched = isUntouched(reply.body());
    Reply said =
        isUntouched
            ? new Reply(reply.status(), reply.headers(), new Expression.Constant(""), reply.uri())
            : reply;
    Rendered rendered =
        Rendered.of(said, context, new Rendered.Manner(response.status(), false, mediaType));
    if (!isUntouched) {
      headers
          .remove(HttpHeaderNames.CONTENT_TYPE)
          .remove(HttpHeaderNames.CONTENT_ENCODING)
          .remove(HttpHeaderNames.CONTENT_LENGTH);
    }
    HttpHeaders own = isUntouched ? Rendered.headers(reply.headers(), context) : rendered.headers();
    own.forEach(header -> headers.set(header.getKey(), header.getValue()));
    return new Rendered(
        reply.status() == null && response.status() < 400 ? response.status() : rendered.status(),
        headers,
        isUntouched ? response.body() : rendered.body());
  }
}
