package io.starling.gateway.specification;

import static io.starling.documents.DocumentBinder.pointer;
import static io.starling.settings.Severity.WARNING;

import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.Findings;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Constant;
import io.starling.gateway.endpoint.Arguments;
import io.starling.gateway.endpoint.Conditions;
import io.starling.gateway.endpoint.CorsPolicy;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.gateway.endpoint.Endpoint.Security;
import io.starling.gateway.endpoint.Forwarding;
import io.starling.gateway.endpoint.Passing;
import io.starling.gateway.endpoint.RequestFacts;
import io.starling.gateway.endpoint.SignatureCheck;
import io.starling.gateway.endpoint.StatusCodes;
import io.starling.gateway.specification.ApiKeys.ActionKeys;
import io.starling.kit.http.Upstream;
import io.starling.router.port.UriPatterns;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.message.ReceiverLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the operations of a path. */
final class OperationReader {

  private static final Expression EMPTY_TEXT = new Constant("");
  private static final Expression EMPTY_MAP = new Constant(Map.of());
  private static final Expression EMPTY_LIST = new Constant(List.of());

  private final Level level;
  private final Security security;
  private final WrittenValues written;

  /**
   * Creates the reader for one path.
   *
   * @param security how the path's clients log in
   */
  OperationReader(Level level, Security security, Findings findings) {
    this.level = level;
    this.security = security;
    this.written = new WrittenValues(findings);
  }

  Operation read(ApiKeys.Method keys) {
    SpecificationReader.refuseMisplaced(
        keys.security(), keys.at(), "next to the methods of the path");
    Location at = keys.action();
    ActionKeys action =
        at == null || Map.of().equals(at.value()) ? null : at.bind(ActionKeys.class);
    Action done = action == null ? new Action.None() : action(action);
    Expression body = done instanceof Action.Forward ? Forwarding.untouched() : EMPTY_TEXT;
    if (done instanceof Action.StartTask && !keys.at().name().equals("post")) {
      keys.at().error("cannot start a task; wamp_task needs the method post");
    }
    Reply onResult =
        done instanceof Action.StartTask && !(security instanceof Security.Signed)
            ? TaskPaths.accepted(reply(keys.response().onResult(), TaskPaths.BODY))
            : reply(keys.response().onResult(), body);
    ApiKeys.ReplyKeys errorKeys = keys.response().onError();
    Reply onError = errorKeys == null ? null : reply(errorKeys, body);
    Expression timeout = orDefault(action == null ? null : action.timeouts().timeout(), "timeout");
    return new Operation(
        done,
        onResult,
        onError,
        Conditions.of(onResult),
        timeout,
        bodyMax(keys),
        Passing.of(done, onResult, onError, timeout));
  }

  private long bodyMax(ApiKeys.Method keys) {
    Expression most = orDefault(keys.limit().bodyMaxBytes(), "body_max_bytes");
    if (most instanceof Constant(Number number) && number.longValue() > 0) {
      return number.longValue();
    }
    keys.at().error("body_max_bytes", "must be a positive number");
    return 0;
  }

  private Action action(ActionKeys keys) {
    return switch (keys.type()) {
      case "wamp_call" -> call(keys, keys.at());
      case "wamp_task" -> task(keys, keys.at());
      case "wamp_publish" -> publish(keys, keys.at());
      case "forward" -> forward(keys, keys.at());
      default -> new Action.Fixed(ready(keys.headers(), EMPTY_MAP), ready(keys.body(), EMPTY_TEXT));
    };
  }

  private Action call(ActionKeys keys, Location at) {
    Endpoint.Arguments arguments = arguments(keys, at);
    Expression options = arguments.options();
    written.checkOptions(
        options, pointer(at.child("options")), Arguments.OF_CALLS, Arguments::callOptions);
    if (WrittenValues.lacks(options, Arguments.TIMEOUT)) {
      checkTimeout(keys, at);
    }
    Expression retries = orDefault(keys.timeouts().retries(), "retries");
    return new Action.Call(uri(keys.procedure(), at.child("procedure")), arguments, retries);
  }

  private Action task(ActionKeys keys, Location at) {
    Expression procedure = uri(keys.procedure(), at.child("procedure"));
    at.require(
        security instanceof Security.Signed
            || RequestFacts.OF_REQUEST.stream()
                .noneMatch(
                    part -> !part.equals("bindings") && procedure.needs(List.of("request", part))),
        "procedure",
        "can read only request.bindings from the request, because the status URL must name the same"
            + " procedure");
    checkTimeout(keys, at);
    Expression key = optional(keys.key());
    at.require(
        key == null || !key.isConstant(),
        "key",
        "is a constant, so all of a user's requests would get the same task; use an expression such"
            + " as {{request.body.order}}");
    Expression delay = optional(keys.delay());
    at.require(
        !(delay instanceof Constant(Object time))
            || (time instanceof Number millis && millis.longValue() >= 0),
        "delay",
        "must be a duration, such as 10m");
    return new Action.StartTask(procedure, arguments(keys, at), key, delay);
  }

  private void checkTimeout(ActionKeys keys, Location at) {
    checked(
        keys.timeouts().timeout(),
        at.child(Arguments.TIMEOUT),
        (said, here) -> Arguments.millis(said.valueIn(here)));
  }

  private Action publish(ActionKeys keys, Location at) {
    if (security instanceof Security.Signed(SignatureCheck check) && check.user() == null) {
      at.report(
          Severity.WARNING,
          "publishes anonymously, so repeated deliveries are not recognised; add 'user' and"
              + " 'password' to the path's security");
    }
    Endpoint.Arguments arguments = arguments(keys, at);
    ReceiverLists.NAMES.stream()
        .filter(at::names)
        .forEach(list -> at.report(Severity.UNUSABLE, list, "belongs in 'options'"));
    String options = pointer(at.child("options"));
    written.checkOptions(
        arguments.options(), options, Arguments.OF_EVENTS, Arguments::publishOptions);
    return new Action.Publish(
        uri(keys.topic(), at.child("topic")),
        new Endpoint.Arguments(
            WrittenValues.withoutBlankExclusions(arguments.options()),
            arguments.args(),
            arguments.kwargs()));
  }

  private Expression uri(Expression said, Location at) {
    if (at.written() != null) {
      written.check(said, pointer(at), Arguments::uri);
    }
    if (said instanceof Constant(String uri) && UriPatterns.hasStar(uri)) {
      at.report(Severity.UNUSABLE, "'" + uri + "' must be one URI, without '*'");
    }
    return level.ready(said);
  }

  /** Returns a value or its default, after checking it. */
  private Expression checked(@Nullable Expression said, Location at, WrittenValues.Reader reader) {
    Expression value = orDefault(said, at.name());
    written.check(value, said == null ? "/defaults/" + at.name() : pointer(at), reader);
    return value;
  }

  private Action forward(ActionKeys keys, Location at) {
    Upstream upstream = at.child("host").attempt(() -> Upstream.of(keys.host()));
    Expression headers = optional(keys.headers());
    Expression method = optional(keys.httpMethod());
    written.check(
        method,
        pointer(at.child("http_method")),
        (said, here) -> Forwarding.method(said, here, HttpMethod.GET));
    return new Action.Forward(
        upstream == null ? new Upstream(false, "", 0, "") : upstream,
        method,
        optional(keys.path()),
        optional(keys.queryString()),
        headers,
        optional(keys.body()),
        checked(keys.timeouts().connectTimeout(), at.child("connect_timeout"), Forwarding::millis),
        checked(keys.timeouts().timeout(), at.child("timeout"), Forwarding::millis),
        checked(keys.timeouts().retries(), at.child("retries"), Forwarding::retries),
        passedHeaders(keys),
        droppedHeaders(keys.credentials()),
        keys.credentials().isEmpty() && security instanceof Security.OAuth2,
        (keys.cookies().isEmpty() ? keys.credentials() : keys.cookies()).equals("drop"),
        cors(keys));
  }

  private CorsPolicy cors(ActionKeys keys) {
    if (keys.cors().equals("service")) {
      return CorsPolicy.SERVICE;
    }
    return security instanceof Security.Oidc ? CorsPolicy.WITH_COOKIE_IF_OPENED : CorsPolicy.OPEN;
  }

  private List<String> passedHeaders(ActionKeys keys) {
    List<String> passed = new ArrayList<>();
    if (keys.credentials().equals("pass")) {
      passed.addAll(loginHeaders());
    }
    if (keys.cookies().equals("pass")) {
      passed.add("cookie");
    }
    if (cors(keys) == CorsPolicy.SERVICE) {
      passed.add("origin");
    }
    return List.copyOf(passed);
  }

  /** By default, these are the headers whose password or ticket the gateway checks. */
  private List<String> droppedHeaders(String credentials) {
    if (!credentials.isEmpty()) {
      return credentials.equals("drop") ? loginHeaders() : List.of();
    }
    if (security instanceof Security.ApiKey(String header)) {
      return List.of(header);
    }
    return security instanceof Security.Basic ? loginHeaders() : List.of();
  }

  private List<String> loginHeaders() {
    return security instanceof Security.ApiKey(String header)
        ? List.of(header, "authorization")
        : List.of("authorization");
  }

  private Expression orDefault(@Nullable Expression said, String name) {
    return level.ready(said == null ? level.defaultOf(name) : said);
  }

  private Endpoint.Arguments arguments(ActionKeys keys, Location at) {
    Expression args = ready(keys.args() == null ? keys.arguments() : keys.args(), EMPTY_LIST);
    Expression kwargs =
        ready(keys.kwargs() == null ? keys.argumentsKw() : keys.kwargs(), EMPTY_MAP);
    written.check(args, pointer(at.child("args")), Arguments::list);
    written.check(
        kwargs, pointer(at.child("kwargs")), (said, here) -> Arguments.map("kwargs", said, here));
    return new Endpoint.Arguments(ready(keys.options(), EMPTY_MAP), args, kwargs);
  }

  private Reply reply(ApiKeys.ReplyKeys keys, Expression usualBody) {
    Expression status = optional(keys.statusCode());
    if (status instanceof Constant constant && !StatusCodes.isStatus(constant.value())) {
      keys.at().report(WARNING, "status_code", StatusCodes.FAULT + "; it is ignored");
    }
    Expression headers = orDefault(keys.headers(), "headers");
    return new Reply(status, headers, ready(keys.body(), usualBody), optional(keys.uri()));
  }

  private @Nullable Expression optional(@Nullable Expression said) {
    return said == null ? null : level.ready(said);
  }

  private Expression ready(@Nullable Expression said, Expression otherwise) {
    return said == null ? otherwise : level.ready(said);
  }
}
