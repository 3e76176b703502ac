package io.starling.gateway.api;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.EncodedJson;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.json.Json;
import io.starling.gateway.endpoint.Arguments;
import io.starling.gateway.endpoint.Conditions;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.gateway.endpoint.Endpoint.Security;
import io.starling.gateway.endpoint.Forwarding;
import io.starling.gateway.endpoint.OnDemand;
import io.starling.gateway.endpoint.PathPattern;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.endpoint.ProxyHeaders;
import io.starling.gateway.endpoint.Relocation;
import io.starling.gateway.endpoint.Rendered;
import io.starling.gateway.endpoint.RequestFacts;
import io.starling.gateway.endpoint.SentSecrets;
import io.starling.gateway.endpoint.SignatureCheck;
import io.starling.gateway.http.Bodies;
import io.starling.gateway.http.Preference;
import io.starling.gateway.http.Target;
import io.starling.gateway.oauth.TokenIssuer;
import io.starling.gateway.specification.TaskPaths;
import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.Body;
import io.starling.kit.endpoint.ContentCodings;
import io.starling.kit.files.MediaTypes;
import io.starling.kit.http.Upstreams;
import io.starling.kit.report.Losses;
import io.starling.kit.secret.NamedSecrets;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.Door;
import io.starling.kit.session.RunningCall;
import io.starling.kit.session.SessionPool;
import io.starling.kit.work.RealmWorkers;
import io.starling.router.memory.NamedPublications;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.ValueMemory;
import io.starling.transport.http.HttpExchange;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one request: login, action and response. Each step either starts the next one or responds.
 *
 * <p>Threads: one at a time; it moves from the connection's loop to the session's.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each step reports its own failure.
final class ApiRequest {

  /** The services that requests use. */
  record Services(
      Door door,
      TokenIssuer tokens,
      Function<Uri, Upstreams> upstreams,
      Function<Uri, NamedSecrets> secrets,
      Losses losses) {}

  private static final Logger LOG = LoggerFactory.getLogger(ApiRequest.class);

  /** The lowest server error status (RFC 9110, section 15.6). */
  private static final int FIRST_OF_SERVERS = 500;

  /** The safe methods, which clients can retry (RFC 9110, section 9.2.1). */
  private static final Set<HttpMethod> HARMLESS =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

  private final Services services;
  private final Predicate<Target> canRedirectTo;
  private final Responder responder;
  private final Endpoint endpoint;
  private final PathPattern pattern;
  private final Operation operation;
  private final Login login;
  private final @Nullable Body body;
  private final int bodyLength;
  private final boolean isLarge;
  private final HttpMethod method;
  private final String path;
  private final HttpHeaders headers;
  private final @Nullable TraceContext trace;
  private final Map<String, @Nullable Object> request;
  private final Map<String, @Nullable Object> names =
      new OnDemand(Set.of("security"), _ -> security());
  private final WorkBudget workBudget;
  private final Context context;
  private @Nullable ActingSession session;
  private SignatureCheck.@Nullable Delivery delivery;
  private boolean hasReadBody;

  /** Whether the action has succeeded. A later failure only loses the response. */
  private boolean isDone;

  /**
   * Captures the request. Call it during the handler call.
   *
   * @throws ApiError if the request cannot be served
   */
  ApiRequest(
      Services services,
      HttpExchange exchange,
      Responder responder,
      PathTable.Place place,
      Operation operation,
      Map<String, @Nullable Object> request,
      Predicate<Target> canRedirectTo) {
    this.canRedirectTo = canRedirectTo;
    this.services = services;
    this.endpoint = place.endpoint();
    this.pattern = place.pattern();
    this.method = exchange.method();
    this.path = exchange.rawPath();
    this.headers = exchange.headers();
    this.trace = TraceContext.of(headers::get);
    this.workBudget = new WorkBudget(services.door().values().open(endpoint.realm()));
    this.context = new Context(names, workBudget);
    this.responder =
        responder.withAnswered(
            status -> {
              workBudget.end();
              request.put("body", null); // No longer charged, and a response can stream for hours.
              responder.answered().accept(status);
            });
    this.operation = operation;
    this.request = request;
    this.login = Login.of(endpoint, exchange);
    this.bodyLength = exchange.bodyLength();
    this.body = bodyLength == 0 ? null : Body.of(exchange);
    this.isLarge = body != null && body.isLarge();
    names.put("request", request);
  }

  /** Verifies any signature, logs in, and runs the action. */
  void begin() {
    if (!(endpoint.security() instanceof Security.Signed(SignatureCheck check))) {
      logIn();
      return;
    }
    Runnable verifyAndLogIn =
        () -> {
          verify(check);
          logIn();
        };
    if (isLarge) {
      stepElsewhere(verifyAndLogIn);
    } else {
      step(verifyAndLogIn);
    }
  }

  private void verify(SignatureCheck check) {
    try {
      delivery = check.verify(headers, body == null ? new byte[0] : body.octets(), Instant.now());
    } catch (SignatureCheck.Refusal refusal) {
      services
          .losses()
          .count(
              ApiKind.subject(endpoint.realm(), endpoint.specification()), refusal.lossCause(), 1);
      throw refusal.error();
    }
  }

  private void logIn() {
    services
        .door()
        .sessions()
        .session(login.credential(), login.origin())
        .whenComplete(
            (session, refused) -> {
              if (session == null) {
                ended(refused);
              } else if (!login.accepts(session)) {
                ended(
                    new ApiError(
                        401, "authentication_required", "log in with this API's OpenID provider"));
              } else {
                this.session = session;
                responder.access().loggedIn(session.user());
                admit(session);
              }
            });
  }

  /** The router does not see a forwarded request, so it is counted against the limits here. */
  private void admit(ActingSession user) {
    if (!(operation.action() instanceof Action.Forward)) {
      answerAtOnce();
      return;
    }
    user.admit()
        .whenComplete(
            (_, refused) -> {
              if (refused == null) {
                answerAtOnce();
              } else {
                ended(refused);
              }
            });
  }

  /** Runs the action, which either needs no login or has one already. */
  void answerAtOnce() {
    if (isLarge) {
      stepElsewhere(this::act);
    } else {
      step(this::act);
    }
  }

  /** Runs a step on the event loop, and moves it to a worker thread if it takes too long. */
  private void step(Runnable next) {
    workBudget.beginShort();
    try {
      attempt(next);
    } catch (WorkBudget.TakesLong _) { // It has no side effects yet, so it can start over.
      stepElsewhere(next);
    }
  }

  private void stepElsewhere(Runnable next) {
    RealmWorkers.shared()
        .execute(
            endpoint.realm(),
            "the request",
            () -> {
              workBudget.beginLong();
              attempt(next);
            },
            () -> fail(ApiError.busy(SessionPool.TOO_MANY)));
  }

  private void attempt(Runnable next) {
    try {
      next.run();
    } catch (WorkBudget.TakesLong elsewhere) {
      throw elsewhere;
    } catch (ExpressionException lacking) {
      fail(ApiError.invalid(lacking.text()));
    } catch (RuntimeException | StackOverflowError failure) {
      fail(errorOf(failure));
    }
  }

  // ---------------------------------------------------------------------------- actions

  private Map<String, @Nullable Object> security() {
    ActingSession user = session;
    return user == null
        ? RequestFacts.nobody(endpoint.realm())
        : RequestFacts.security(endpoint.realm(), user);
  }

  private void act() {
    readBody();
    String challenge = delivery == null ? null : delivery.challenge(request.get("body"));
    if (challenge != null) {
      responder.answer(new Answer(200, Map.of("challenge", challenge), Map.of()));
      return;
    }
    operation.conditions().check(context);
    switch (operation.action()) {
      case Action.Forward forward -> forward(forward);
      case Action.Token _ -> throw new IllegalStateException("is served by TokenRequest");
      case Action.Alias _ -> throw new IllegalStateException("is served by another route");
      case Action.None _ -> reply(operation.onResult(), Map.of(), 200);
      case Action.Fixed fixed ->
          reply(
              operation.onResult(),
              Map.of(
                  "body", Arguments.orEmpty(fixed.body().valueIn(context)),
                  "headers", Arguments.orEmpty(fixed.headers().valueIn(context))),
              200);
      case Action.Call call -> await(called(call));
      case Action.StartTask start -> await(startTask(start));
      case Action.UseTask use -> useTask(use);
      case Action.Publish publish -> await(published(publish));
    }
  }

  /**
   * Names the webhook path, however the request spells it. Each sender numbers its own deliveries.
   */
  private String deliverySource() {
    String name =
        Json.write(
            Arrays.asList(
                endpoint.specification(),
                endpoint.path(),
                request.get("bindings"),
                request.get("path_info")));
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private CompletableFuture<CallOutcome> published(Action.Publish publish) {
    PublishOptions options = Arguments.publishOptions(publish.arguments(), context);
    String deliveryId = delivery == null ? null : delivery.id(request.get("body"));
    if (deliveryId != null) {
      Map<String, Object> attributes = new HashMap<>(options.attributes());
      if (attributes.putIfAbsent("x_id", deliveryId) == null) {
        attributes.put(NamedPublications.SOURCE_OPTION, deliverySource());
      }
      attributes.put(NamedPublications.LONG_OPTION, true);
      options = options.withAttributes(attributes);
    }
    if (trace != null) {
      options = options.withAttributes(trace.addedTo(options.attributes()));
    }
    ActingSession publisher = Objects.requireNonNull(session);
    Uri topic = Arguments.uri(publish.topic(), context);
    Payload payload = encoded(Arguments.payload(publish.arguments(), context));
    return deliveryId == null
        ? publisher.publish(topic, payload, options)
        : publisher.publishUnlessStored(topic, payload, options);
  }

  private CompletableFuture<CallOutcome> called(Action.Call call) {
    ActingSession caller = Objects.requireNonNull(session);
    Uri procedure = Arguments.uri(call.procedure(), context);
    Payload payload =
        request.get("body") instanceof EncodedJson passed
            ? Arguments.payload(call.arguments(), passed, context)
            : encoded(Arguments.payload(call.arguments(), context));
    CallOptions said = Arguments.callOptions(call.arguments(), operation.timeout(), context);
    CallOptions options = RunningCall.cancelableWhileWaiting(traced(said));
    long retries = Arguments.retries(call.retries(), context);
    Supplier<CompletableFuture<CallOutcome>> attempt =
        () -> {
          RunningCall running =
              caller.start(
                  procedure,
                  payload,
                  options,
                  _ -> {},
                  workBudget.memory(),
                  operation.passing().result());
          responder.exchange().onAbandoned(running::cancel);
          return running.outcome();
        };
    if (retries <= 0) {
      return attempt.get();
    }
    RetriedCall retried = new RetriedCall(attempt, responder.exchange().eventLoop());
    responder.exchange().onAbandoned(retried::abandon);
    return retried.outcome(retries);
  }

  private CompletableFuture<CallOutcome> startTask(Action.StartTask start) {
    TaskCalls calls = taskCalls(start.procedure(), timed());
    String key =
        delivery == null ? headers.get(TaskPaths.KEY_HEADER) : delivery.id(request.get("body"));
    String source =
        delivery != null && start.key() == null && key != null ? deliverySource() : null;
    CompletableFuture<CallOutcome> started =
        calls.start(encoded(calls.input(start, context, key, source)), path, workBudget.memory());
    return source != null ? started.thenApply(TaskCalls::acceptingRedelivery) : started;
  }

  private void useTask(Action.UseTask use) {
    String id = String.valueOf(TaskPaths.ID.valueIn(context));
    switch (use.verb()) {
      case GET -> await(taskCalls(use.procedure(), timed()).get(id, workBudget.memory()));
      case CANCEL -> await(taskCalls(use.procedure(), timed()).cancel(id, workBudget.memory()));
      case FOLLOW ->
          new TaskEvents(
                  taskCalls(use.procedure(), CallOptions.DEFAULT),
                  id,
                  responder,
                  Rendered.headers(operation.onResult().headers(), context),
                  services.door().values(),
                  endpoint.statusCodes(),
                  failure -> login.challenged(errorOf(failure)))
              .start();
    }
  }

  private TaskCalls taskCalls(Expression procedure, CallOptions options) {
    return new TaskCalls(
        Objects.requireNonNull(session), Arguments.uri(procedure, context), traced(options));
  }

  private CallOptions timed() {
    return CallOptions.DEFAULT.withTimeoutMillis(
        Arguments.millis(operation.timeout().valueIn(context)));
  }

  private CallOptions traced(CallOptions options) {
    return trace == null ? options : options.withAttributes(trace.addedTo(options.attributes()));
  }

  private Payload encoded(Payload payload) {
    return workBudget.isShort() ? payload : ActingSession.encoded(payload);
  }

  private void readBody() {
    if (body == null || hasReadBody) {
      return;
    }
    request.put("body_length", (long) bodyLength);
    if (operation.action() instanceof Action.Forward forward) {
      if (!forward.takesAnyBody() || !Forwarding.isAsItComes(operation)) {
        request.put("body", Bodies.readOrText(body.octets(), headers, workBudget));
      }
      hasReadBody = true;
      return;
    }
    String contentType = headers.get(HttpHeaderNames.CONTENT_TYPE, "");
    String mediaType = MediaTypes.withoutParameters(contentType);
    // A path that accepts forms gets the form itself.
    boolean isWrapped =
        delivery != null
            && delivery.wrapsJson(mediaType)
            && !Preference.contains(endpoint.media().accepts(), mediaType);
    if (isWrapped) {
      contentType = Bodies.JSON;
      mediaType = Bodies.JSON;
    }
    if (!mediaType.isEmpty() && !Preference.contains(endpoint.media().accepts(), mediaType)) {
      throw new ApiError(
          415,
          "unsupported_media_type",
          "the body must be " + String.join(" or ", endpoint.media().accepts()));
    }
    byte[] octets =
        ContentCodings.unpacked(
            body.octets(),
            headers.get(HttpHeaderNames.CONTENT_ENCODING, ""),
            operation.bodyMax(),
            workBudget);
    if (isWrapped) {
      octets = Bodies.formPayload(octets, workBudget);
    }
    request.put("body", bodyValue(octets, contentType));
    hasReadBody = true;
    body.forget();
  }

  private @Nullable Object bodyValue(byte[] octets, String contentType) {
    if (delivery != null) {
      return Bodies.readWebhook(octets, contentType, workBudget);
    }
    // A short body must meet limits.nesting, and a quota counts a long one by its size in CBOR.
    boolean isPassed =
        operation.passing().body()
            && !workBudget.isShort()
            && !Objects.requireNonNull(session).hasQuota();
    return isPassed
        ? Bodies.readPassed(octets, contentType, workBudget)
        : Bodies.read(octets, contentType, workBudget);
  }

  private void forward(Action.Forward forward) {
    byte[] octets = body == null ? new byte[0] : body.octets();
    boolean isUnchanged = Forwarding.isAsItComes(operation);
    // If the gateway reads the response, it needs the body even for a HEAD request.
    HttpMethod asked = isUnchanged || !method.equals(HttpMethod.HEAD) ? method : HttpMethod.GET;
    HttpExchange exchange = responder.exchange();
    Forwarding.Came came =
        new Forwarding.Came(
            asked,
            path,
            pattern.restOf(path),
            exchange.rawQuery(),
            ProxyHeaders.of(exchange, forward, operation),
            octets);
    Upstreams.Request sent = Forwarding.request(forward, context, came);
    if (trace != null) {
      trace.forEach(sent.headers()::set);
    }
    SentSecrets secrets =
        new SentSecrets(
            () -> services.secrets().apply(endpoint.realm()), forward.headers(), sent.headers());
    // A compressed response is slower to read, and cannot be searched for secrets.
    if (!isUnchanged || (forward.headers() != null && secrets.exist())) {
      sent.headers().set(HttpHeaderNames.ACCEPT_ENCODING, HttpHeaderValues.IDENTITY);
    }
    Relocation relocation =
        new Relocation(forward.upstream(), exchange.scheme(), path, sent.target(), this::isServed);
    Responder relay = responder.withCors(forward.cors());
    FlowingAnswer flowing =
        new FlowingAnswer(relay, operation, relocation, sent.timeout(), secrets);
    if (body != null) {
      body.forget();
    }
    CompletableFuture<Upstreams.Response> coming =
        services
            .upstreams()
            .apply(endpoint.realm())
            .send(exchange.eventLoop(), forward.upstream(), sent.withReader(flowing));
    exchange.onAbandoned(() -> coming.cancel(false));
    flowing.enough().thenRun(() -> coming.cancel(false));
    coming.whenComplete(
        (response, failure) -> {
          if (flowing.hasBegun()) {
            flowing.end(response != null);
          } else if (response != null) {
            step(
                () ->
                    forwarded(
                        relay,
                        secrets.hiddenIn(Forwarding.filtered(operation, relocation, response))));
          } else {
            LOG.atDebug().setCause(failure).log("an upstream service failed");
            fail(Forwarding.refusal(failure));
          }
        });
  }

  private boolean isServed(String otherPath) {
    return canRedirectTo.test(Target.of(responder.exchange().scheme(), headers, otherPath));
  }

  private void forwarded(Responder relay, Upstreams.Response response) {
    boolean isError = Forwarding.isError(response.status());
    isDone = Forwarding.isDone(response);
    Reply reply = Forwarding.reply(operation, response.status());
    if (reply != null && !Forwarding.isAsItComes(reply)) {
      names.put(
          "action", Map.of(isError ? "error" : "result", Forwarding.facts(response, workBudget)));
    }
    respond(
        () -> relay.respond(Forwarding.answer(reply, context, response, Bodies.JSON)),
        () -> {},
        isError ? Forwarding.errorOf(response) : internalError());
  }

  private void await(CompletableFuture<CallOutcome> pending) {
    pending.whenComplete(
        (outcome, failure) -> {
          if (outcome != null) {
            step(() -> outcome(outcome));
          } else {
            ended(failure);
          }
        });
  }

  /** Called when there is no session, or it has ended before the outcome. */
  private void ended(Throwable failure) {
    fail(login.challenged(errorOf(failure)));
  }

  /** Converts a failure to the client's error. The gateway's own bugs are logged. */
  private ApiError errorOf(Throwable failure) {
    return ApiError.of(failure, internalError(), bug -> log("a request failed", bug));
  }

  // ---------------------------------------------------------------------------- responses

  private void outcome(CallOutcome outcome) {
    Map<String, @Nullable Object> told =
        RequestFacts.outcome(responder.id(), operation.action(), outcome);
    switch (outcome) {
      case CallOutcome.Result _ -> {
        isDone = true;
        reply(operation.onResult(), told, 200);
      }
      case CallOutcome.Failure failure -> {
        String uri = failure.error().text();
        int status =
            operation.action() instanceof Action.Publish
                ? endpoint.statusCodes().ofPublication(uri, failure.kwargs())
                : endpoint.statusCodes().of(uri);
        told.put("error_uri", uri);
        told.put("status_code", (long) status);
        Reply onError = operation.onError();
        ApiError error = Responder.errorOf(failure, status);
        if (onError == null) {
          fail(error);
        } else {
          names.put("action", Map.of("error", told));
          respond(onError, status, error);
        }
      }
    }
  }

  private void reply(Reply reply, Map<String, ? extends @Nullable Object> result, int status) {
    names.put("action", Map.of("result", result));
    respond(reply, status, internalError());
  }

  private void respond(Reply reply, int status, ApiError otherwise) {
    Reply sent = delivery != null && status == 200 ? delivery.acknowledgement(reply) : reply;
    respond(
        () -> responder.respond(sent, context, status),
        () -> Conditions.of(reply).check(context),
        otherwise);
  }

  /**
   * Builds and sends the response.
   *
   * @param conditions throws if a missing request value has caused the failure
   * @param otherwise the error to send if the specification has caused it
   */
  private void respond(Runnable answer, Runnable conditions, ApiError otherwise) {
    try {
      answer.run();
    } catch (ValueMemory.Refusal full) {
      throw full;
    } catch (ExpressionException | IllegalArgumentException unfit) {
      conditions.run();
      log("a response could not be built according to its specification", unfit);
      fail(otherwise);
    }
  }

  private void fail(ApiError error) {
    if (body != null) {
      body.forget();
    }
    ApiError told = isDone ? error.ofLostAnswer() : error;
    responder.refuse(told.isDone() && wouldBeRepeated(told) ? told.asSuccess() : told);
  }

  /** Returns whether clients would retry after this error, and so repeat an unsafe action. */
  private boolean wouldBeRepeated(ApiError error) {
    return error.status() >= FIRST_OF_SERVERS
        && (operation.action() instanceof Action.Publish || !HARMLESS.contains(method));
  }

  private void log(String what, Throwable why) {
    LOG.atWarn()
        .setCause(why instanceof ExpressionException ? null : why)
        .addKeyValue("request", responder.id())
        .addKeyValue("specification", endpoint.specification())
        .addKeyValue("path", endpoint.path())
        .addKeyValue("error", FailureText.of(why))
        .log(what);
  }

  private ApiError internalError() {
    return new ApiError(
        500,
        "internal_error",
        "the gateway failed to handle this request; see its log",
        Map.of("X-Request-Id", List.of(responder.id())));
  }
}
