package io.starling.graphql;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.documents.json.Json;
import io.starling.graphql.engine.Failure;
import io.starling.graphql.engine.Operation;
import io.starling.graphql.execution.Caller;
import io.starling.graphql.execution.Counts;
import io.starling.graphql.execution.Endpoint;
import io.starling.graphql.execution.Execution;
import io.starling.graphql.execution.Failures;
import io.starling.graphql.execution.Memory;
import io.starling.graphql.execution.Request;
import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.Body;
import io.starling.kit.endpoint.Cors;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.Credential;
import io.starling.kit.session.Door;
import io.starling.router.port.MemoryRefusal;
import io.starling.transport.http.HttpExchange;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Serves one request by the specification "GraphQL over HTTP". */
final class HttpOperation {

  private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST");

  private static final String JSON = "application/json";
  private static final String GRAPHQL_JSON = "application/graphql-response+json";
  private static final Pattern JSON_IN_UTF8 =
      Pattern.compile("(?i)application/json\\s*(;\\s*charset=\"?utf-?8\"?\\s*)?;?");
  private static final Pattern ZERO_QUALITY = Pattern.compile("q=0(\\.0*)?\\s*(;|$)");

  /** Clients recognize the message or the code, and then send the query's text. */
  private static final Map<String, Object> PERSISTED_QUERY_ERROR =
      Map.of(
          "message",
          "PersistedQueryNotSupported",
          "extensions",
          Map.of("code", "PERSISTED_QUERY_NOT_SUPPORTED", "uri", WampUris.INVALID_ARGUMENT.text()));

  /** Larger responses stay charged until sent. */
  private static final int SMALL = 16 << 10;

  private final HttpExchange exchange;
  private final Endpoints endpoints;
  private final Door door;
  private final String mediaType;
  private volatile boolean hasStarted;

  private HttpOperation(HttpExchange exchange, Endpoints endpoints, Door door) {
    this.exchange = exchange;
    this.endpoints = endpoints;
    this.door = door;
    this.mediaType = negotiate(exchange.headers().get(HttpHeaderNames.ACCEPT, JSON));
  }

  /** Called on the connection's event loop. */
  static void handle(HttpExchange exchange, Endpoints endpoints, Door door) {
    if (!door.admits(exchange)) {
      return;
    }
    if (exchange.method().equals(HttpMethod.OPTIONS)) {
      FullHttpResponse response = Answer.done().response();
      Cors.addPreflightTo(response.headers(), METHODS, exchange.headers());
      Cors.allowCookies(response.headers(), exchange.headers());
      Cors.addTo(response.headers(), exchange.headers());
      exchange.respond(response);
      return;
    }
    HttpOperation request = new HttpOperation(exchange, endpoints, door);
    try {
      request.logIn();
    } catch (ApiError refusal) {
      request.refuse(refusal);
    }
  }

  /** Returns the first of the two media types that the client accepts; JSON by default. */
  private static String negotiate(String accept) {
    for (String range : accept.toLowerCase(Locale.ROOT).split(",", -1)) {
      String type = range.split(";", 2)[0].strip();
      if ((type.equals(GRAPHQL_JSON) || type.equals(JSON))
          && !(range.contains("q=") && ZERO_QUALITY.matcher(range).find())) {
        return type;
      }
    }
    return JSON;
  }

  private Endpoint endpoint() {
    Endpoints.Served served = endpoints.at(exchange.path());
    if (served == null) {
      throw new ApiError(404, "not_found", "the schema has been deleted");
    }
    if (served.isPaused()) {
      throw ApiError.busy("the schema is paused");
    }
    return served.endpoint();
  }

  private boolean isPost() {
    return exchange.method().equals(HttpMethod.POST);
  }

  private void logIn() {
    if (!METHODS.contains(exchange.method().name())) {
      throw ApiError.otherMethods(exchange.method().name(), METHODS);
    }
    Endpoint endpoint = endpoint();
    // A browser sends other content types from any web page without a preflight.
    String type = exchange.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
    if (isPost() && !type.equals(JSON) && !JSON_IN_UTF8.matcher(type).matches()) {
      throw new ApiError(415, "unsupported_media_type", "Content-Type must be " + JSON);
    }
    int limit = endpoint.gateway().requestSize();
    if (exchange.bodyLength() > limit) {
      Failure failure =
          Failure.limit("request-size", "the body is larger than " + limit + " bytes");
      endpoint.counts().failed(failure);
      throw new ApiError(413, "payload_size_exceeded", String.valueOf(failure.getMessage()));
    }
    String header = exchange.authorization();
    Credential credential =
        header == null
            ? Credential.cookieOrAnonymous(endpoint.realm(), exchange.origin())
            : Credential.of(endpoint.realm(), header).sentBy(exchange);
    Body body = Body.of(exchange);
    CompletableFuture<ActingSession> login = door.sessions().session(credential, exchange.origin());
    var _ =
        login.whenComplete(
            (_, refused) -> {
              try {
                if (refused != null) {
                  throw loginError(refused, header == null, endpoint.realm());
                }
                serve(endpoint(), () -> login, body); // The schema can change during a login.
              } catch (ApiError refusal) {
                body.forget();
                refuse(refusal);
              }
            });
  }

  private static ApiError loginError(Throwable refused, boolean isAnonymous, Uri realm) {
    ApiError bug = new ApiError(500, "internal_error", "internal error; see the router's log");
    ApiError error = ApiError.of(refused, bug, Failures::of);
    return isAnonymous && (error.status() == 401 || error.status() == 403)
        ? new ApiError(401, "authentication_required", "authenticate with Basic or Bearer")
            .challenged("Bearer realm=\"" + Credential.quotable(realm) + "\"")
        : error;
  }

  private void serve(Endpoint endpoint, Caller caller, Body body) {
    Memory memory = endpoint.openMemory();
    exchange.onAbandoned(memory::close);
    endpoint.counts().add(Counts.Of.OPERATIONS, 1);
    Supplier<Request> reading = () -> read(body, memory);
    var _ =
        (body.isLarge()
                ? endpoint.onWorker(memory, reading)
                : CompletableFuture.supplyAsync(reading, Runnable::run))
            .thenCompose(request -> execute(request, endpoint, caller, memory))
            .thenAccept(response -> respond(response, memory))
            .whenComplete(
                (_, thrown) -> {
                  body.forget();
                  if (thrown != null) {
                    memory.close();
                    fail(thrown, endpoint);
                  }
                });
  }

  private Request read(Body body, Memory memory) {
    try {
      body.waitsNoMore(memory);
      Object parameters = isPost() ? Json.read(body.octets(), memory) : parameters(memory);
      if (isPersistedQuery(parameters)) {
        throw Failure.invalid(List.of(PERSISTED_QUERY_ERROR));
      }
      return Request.of(parameters);
    } catch (MemoryRefusal refused) {
      throw refused;
    } catch (IllegalArgumentException malformed) {
      throw ApiError.invalid("invalid request: " + malformed.getMessage());
    }
  }

  private static boolean isPersistedQuery(@Nullable Object json) {
    return json instanceof Map<?, ?> parameters
        && parameters.get("query") == null
        && parameters.get("extensions") instanceof Map<?, ?> extensions
        && extensions.containsKey("persistedQuery");
  }

  private Map<String, @Nullable Object> parameters(Memory memory) {
    Map<String, @Nullable Object> parameters = new HashMap<>();
    exchange
        .query()
        .forEach(
            (name, values) -> {
              String text = values.getFirst();
              boolean isJson = name.equals("variables") || name.equals("extensions");
              parameters.put(
                  name, !isJson ? text : text.isEmpty() ? null : Json.read(text, memory));
            });
    return parameters;
  }

  private CompletableFuture<Map<String, Object>> execute(
      Request request, Endpoint endpoint, Caller caller, Memory memory) {
    return endpoint
        .prepare(request, memory)
        .thenCompose(
            operation -> {
              if (operation.type() == Operation.Type.SUBSCRIPTION) {
                throw Failure.of(
                    WampUris.INVALID_ARGUMENT,
                    "a subscription needs a WebSocket with the protocol graphql-transport-ws");
              }
              if (operation.type() == Operation.Type.MUTATION && !isPost()) {
                throw new ApiError(
                    405,
                    "method_not_allowed",
                    "a mutation needs POST",
                    Map.of(HttpHeaderNames.ALLOW.toString(), List.of("POST")));
              }
              hasStarted = true;
              return new Execution(endpoint, operation, caller, memory)
                  .start(request.variables(), TraceContext.of(exchange.headers()::get));
            });
  }

  private void respond(Map<String, Object> response, Memory memory) {
    byte[] json = memory.json(response);
    int status = response.containsKey("data") ? 200 : requestErrorStatus();
    if (json.length <= SMALL) {
      memory.close();
      respond(status, json, Map.of());
      return;
    }
    HttpResponse head =
        new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
    setHeaders(head.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, json.length));
    exchange.begin(head);
    var _ =
        exchange
            .write(Unpooled.wrappedBuffer(json))
            .whenComplete(
                (_, _) -> {
                  memory.close();
                  exchange.end();
                });
  }

  /** Clients that accept only plain JSON expect 200 for every well-formed request. */
  private int requestErrorStatus() {
    return mediaType.equals(JSON) ? 200 : 400;
  }

  private void fail(Throwable thrown, Endpoint endpoint) {
    Failure failure = Failures.of(thrown);
    endpoint.counts().failed(failure);
    if (thrown.getCause() instanceof ApiError refusal) {
      refuse(refusal);
    } else if (hasStarted) { // Calls may have been made, so the status must not invite a retry.
      Map<String, @Nullable Object> response = Answer.object("errors", failure.errors());
      response.put("data", null);
      respond(200, utf8(response), Map.of());
    } else if (failure.isTransient()) {
      refuse(ApiError.busy(String.valueOf(failure.getMessage())));
    } else {
      respond(requestErrorStatus(), utf8(Map.of("errors", failure.errors())), Map.of());
    }
  }

  private void refuse(ApiError refusal) {
    byte[] json = utf8(Map.of("errors", Failures.of(refusal).errors()));
    respond(refusal.status(), json, refusal.answer().headers());
  }

  private static byte[] utf8(Object json) {
    return Json.write(json).getBytes(StandardCharsets.UTF_8);
  }

  private void respond(int status, byte[] json, Map<String, List<String>> headers) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), Unpooled.wrappedBuffer(json));
    headers.forEach(response.headers()::set);
    setHeaders(response.headers());
    exchange.respond(response);
  }

  private void setHeaders(HttpHeaders headers) {
    headers.set(HttpHeaderNames.CONTENT_TYPE, mediaType + "; charset=utf-8");
    headers.set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE);
    headers.set("x-content-type-options", "nosniff");
    Cors.allowCookies(headers, exchange.headers());
    Cors.addTo(headers, exchange.headers());
  }
}
