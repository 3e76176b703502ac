package io.starling.crossbar.bridge;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.Body;
import io.starling.kit.endpoint.Cors;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.RunningCall;
import io.starling.kit.session.SessionPool;
import io.starling.kit.session.UserSession;
import io.starling.kit.work.RealmWorkers;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.ValueMemory;
import io.starling.settings.Secret;
import io.starling.transport.http.HttpExchange;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.TraceContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request to an endpoint: admission, signature, parsing, the WAMP action and the response.
 *
 * <p>Threads: one at a time.
 */
final class BridgeRequest {

  private static final Logger LOG = LoggerFactory.getLogger(BridgeRequest.class);
  private static final List<String> METHODS = List.of("POST", "PUT", "OPTIONS");

  private final EndpointSettings endpoint;
  private final HttpExchange exchange;
  private final ValueMemory.Share memory;

  /** Creates a request, which closes the memory when it has responded. */
  BridgeRequest(EndpointSettings endpoint, HttpExchange exchange, ValueMemory.Share memory) {
    this.endpoint = endpoint;
    this.exchange = exchange;
    this.memory = memory;
  }

  /** Serves the request. Call it while the exchange is being handled. */
  void serve(RoleSession session, Consumer<Reply.Outcome> counter) {
    boolean isPageAdmitted = exchange.isPageAdmitted();
    if (isPageAdmitted && exchange.method().equals(HttpMethod.OPTIONS)) {
      FullHttpResponse response = response(200, new byte[0]);
      Cors.addPreflightTo(response.headers(), METHODS, exchange.headers());
      allowPage(response.headers());
      memory.close();
      exchange.respond(response);
      return;
    }
    CompletableFuture<?> _ =
        CompletableFuture.completedFuture(isPageAdmitted) // The next stage runs at once.
            .thenCompose(isAdmitted -> read(isAdmitted, session))
            .thenCompose(action -> session.get().thenCompose(user -> perform(action, user)))
            .thenApply(this::reply)
            .exceptionally(failure -> Reply.of(errorOf(failure)))
            .thenAccept(
                reply -> {
                  memory.close();
                  counter.accept(reply.outcome());
                  FullHttpResponse response = response(reply.status(), reply.body());
                  if (isPageAdmitted) {
                    allowPage(response.headers());
                  }
                  exchange.respond(response);
                });
  }

  private CompletableFuture<Action> read(boolean isPageAdmitted, RoleSession session) {
    if (!isPageAdmitted) {
      throw new ApiError(
          403, "origin_not_allowed", "the listener does not allow this web page's origin");
    }
    Admission.check(endpoint, exchange);
    Body body = Body.of(exchange);
    CompletableFuture<Action> action = new CompletableFuture<>();
    CompletableFuture<?> _ = action.whenComplete((_, _) -> body.forget());
    Runnable parse = () -> action.completeAsync(() -> parse(body), Runnable::run);
    if (body.isLarge()) {
      Runnable refuse = () -> action.completeExceptionally(ApiError.busy(SessionPool.TOO_MANY));
      RealmWorkers.shared().execute(session.realm(), "the request", parse, refuse);
    } else {
      parse.run();
    }
    return action;
  }

  private Action parse(Body body) {
    Secret secret = endpoint.secret();
    if (secret != null && endpoint.type() == EndpointSettings.Type.WEBHOOK) {
      Signatures.verifyGitHub(secret, exchange.headers(), body.octets());
    } else if (secret != null) {
      Signatures.verifyQuery(endpoint, secret, query(), body.octets(), Instant.now());
    }
    body.waitsNoMore(memory);
    Action action = Action.of(endpoint, exchange.headers(), body.octets(), memory);
    Payload payload = body.isLarge() ? ActingSession.encoded(action.payload()) : action.payload();
    return new Action(action.uri(), payload, action.options());
  }

  private Map<String, List<String>> query() {
    try {
      return exchange.query();
    } catch (IllegalArgumentException _) {
      throw ApiError.invalid("the query is not UTF-8");
    }
  }

  private CompletableFuture<CallOutcome> perform(Action action, UserSession user) {
    TraceContext trace = TraceContext.of(exchange.headers()::get);
    Map<String, Object> attributes = trace == null ? Map.of() : trace.addedTo(Map.of());
    if (endpoint.type() != EndpointSettings.Type.CALLER) {
      return user.publish(
          action.uri(), action.payload(), action.options().withAttributes(attributes));
    }
    CallOptions options =
        RunningCall.cancelableWhileWaiting(CallOptions.DEFAULT.withAttributes(attributes));
    RunningCall call = user.start(action.uri(), action.payload(), options, memory);
    exchange.onAbandoned(call::cancel);
    return call.outcome();
  }

  private Reply reply(CallOutcome outcome) {
    try {
      return Reply.of(endpoint, outcome, memory);
    } catch (IllegalArgumentException unwritable) {
      ApiError error = ApiError.ofArgument(unwritable);
      throw outcome instanceof CallOutcome.Result ? error.ofLostAnswer() : error;
    }
  }

  /** A completed action gets 200 even if its result is lost, so that clients do not repeat it. */
  private ApiError errorOf(Throwable failure) {
    return switch (failure) {
      case CompletionException later when later.getCause() != null -> errorOf(later.getCause());
      case ApiError error -> error.isDone() ? error.asSuccess() : error;
      case IllegalArgumentException unsendable -> ApiError.ofArgument(unsendable);
      default -> {
        LOG.atError()
            .setCause(failure)
            .addKeyValue("path", endpoint.path())
            .log("a request failed");
        yield new ApiError(
            500, "internal_error", "the router failed to handle the request; see its log");
      }
    };
  }

  private static FullHttpResponse response(int status, byte[] body) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), Unpooled.wrappedBuffer(body));
    response
        .headers()
        .set(HttpHeaderNames.CONTENT_TYPE, "application/json; charset=UTF-8")
        .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
        .set(HttpHeaderNames.ALLOW, String.join(", ", METHODS));
    return response;
  }

  /**
   * Pages can send credentials, as they do with Crossbar.io. The bridge never logs in with them.
   */
  private void allowPage(HttpHeaders response) {
    if (exchange.headers().contains(HttpHeaderNames.ORIGIN)) {
      response.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_CREDENTIALS, "true");
      Cors.addTo(response, exchange.headers());
    }
  }
}
