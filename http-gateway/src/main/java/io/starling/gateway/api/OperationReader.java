package io.starling.gateway.api;

import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Constant;
import io.starling.gateway.api.Endpoint.Action;
import io.starling.gateway.api.Endpoint.Operation;
import io.starling.gateway.api.Endpoint.Reply;
import io.starling.gateway.api.Endpoint.Security;
import io.starling.kit.http.Upstream;
import io.starling.router.port.UriPatterns;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads what the methods of a path do. */
final class OperationReader {

  private static final Expression EMPTY_TEXT = new Constant("");
  private static final Expression EMPTY_MAP = new Constant(Map.of());
  private static final Expression EMPTY_LIST = new Constant(List.of());

  private static final List<String> AUTHORIZATION = List.of("request", "headers", "authorization");

  private final Level level;
  private final Security security;
  private final Findings findings;
  private final WrittenValues written;

  /**
   * Makes one.
   *
   * @param security how clients of the path log in
   */
  OperationReader(Level level, Security security, Findings findings) {
    this.level = level;
    this.security = security;
    this.findings = findings;
    this.written = new WrittenValues(findings);
  }

  Operation read(Fields operation) {
    Fields action = operation.section("action");
    Expression timeout = orDefault(action, "timeout");
    Fields response = operation.section("response");
    Expression onError = response.find("on_error");
    Action done = action(action);
    Expression body = done instanceof Action.Forward ? Forwarding.untouched() : EMPTY_TEXT;
    Reply onResult = reply(response.section("on_result"), body);
    Operation read =
        new Operation(
            done,
            onResult,
            onError == null ? null : reply(response.section("on_error"), body),
            Conditions.of(onResult),
            timeout,
            bodyMax(operation));
    operation.misplaced("security", "next to the methods of the path");
    operation.ignore("info", "body_read_bytes", "body_read_seconds", "description", "summary");
    operation.warnOfOthers();
    response.warnOfOthers();
    return read;
  }

  private long bodyMax(Fields operation) {
    Expression said = operation.find("body_max_bytes");
    Expression most = said == null ? level.defaultOf("body_max_bytes") : said;
    if (most instanceof Constant constant
        && constant.value() instanceof Number number
        && number.longValue() > 0) {
      return number.longValue();
    }
    findings.fault(operation.pointer("body_max_bytes"), "must be a positive number");
    return 0;
  }

  // ---------------------------------------------------------------------------- actions

  private Action action(Fields action) {
    if (action.isEmpty()) {
      return new Action.None();
    }
    String type = action.text("type", null);
    Action read =
        switch (type) {
          case "static" ->
              new Action.Fixed(
                  ready(action.find("headers"), EMPTY_MAP), ready(action.find("body"), EMPTY_TEXT));
          case "wamp_call" -> call(action);
          case "wamp_publish" -> publish(action);
          case "forward" -> forward(action);
          default -> {
            findings.fault(
                action.pointer("type"),
                "must be wamp_call, wamp_publish, static or forward, found " + type);
            yield new Action.None();
          }
        };
    action.ignore("retries", "retry_timeout", "connect_timeout", "description");
    action.warnOfOthers();
    return read;
  }

  private Action call(Fields action) {
    Action.Call call =
        new Action.Call(
            level.ready(action.need("procedure")), arguments(action), orDefault(action, "retries"));
    checkUri(action, "procedure");
    Expression options = call.arguments().options();
    written.checkOptions(
        options, action.pointer("options"), Arguments.OF_CALLS, Arguments::callOptions);
    if (WrittenValues.lacks(options, Arguments.TIMEOUT)) {
      check(action, Arguments.TIMEOUT, (said, here) -> Arguments.millis(said.valueIn(here)));
    }
    return call;
  }

  private Action publish(Fields action) {
    Action.Publish publish =
        new Action.Publish(level.ready(action.need("topic")), arguments(action));
    checkUri(action, "topic");
    written.checkOptions(
        publish.arguments().options(),
        action.pointer("options"),
        Arguments.OF_EVENTS,
        Arguments::publishOptions);
    return publish;
  }

  private void checkUri(Fields action, String name) {
    written.check(action.find(name), action.pointer(name), Arguments::uri);
    if (action.find(name) instanceof Expression.Constant constant
        && constant.value() instanceof String uri
        && UriPatterns.hasStar(uri)) {
      findings.unusable(action.pointer(name), "'" + uri + "' must be one URI, without '*'");
    }
  }

  /** Looks at a value that may be a default. */
  private void check(Fields action, String name, WrittenValues.Reader reader) {
    String pointer = action.find(name) == null ? "/defaults/" + name : action.pointer(name);
    written.check(orDefault(action, name), pointer, reader);
  }

  private Action forward(Fields action) {
    Upstream upstream = new Upstream(false, "", 0, "");
    String host = action.text("host", null);
    try {
      upstream = Upstream.of(host);
    } catch (IllegalArgumentException wrong) {
      findings.fault(action.pointer("host"), String.valueOf(wrong.getMessage()));
    }
    Expression headers = optional(action.find("headers"));
    for (String name : List.of("connect_timeout", "timeout", "retries")) {
      check(action, name, Forwarding::millis);
    }
    written.check(
        optional(action.find("http_method")),
        action.pointer("http_method"),
        (said, here) -> Forwarding.method(said, here, HttpMethod.GET));
    return new Action.Forward(
        upstream,
        optional(action.find("http_method")),
        optional(action.find("path")),
        optional(action.find("query_string")),
        headers,
        optional(action.find("body")),
        orDefault(action, "connect_timeout"),
        orDefault(action, "timeout"),
        orDefault(action, "retries"),
        dropped(action, headers),
        dropsCookies(action));
  }

  /** Returns whether cookies are removed from requests and responses. */
  private boolean dropsCookies(Fields action) {
    String cookies = action.text("cookies", "");
    switch (cookies) {
      case "drop", "pass" -> {}
      case "" -> {
        if (action.text("credentials", "").equals("drop")) {
          findings.warn(
              action.pointer(),
              "'credentials: drop' does not remove cookies; add 'cookies: drop' to"
                  + " remove them, or 'cookies: pass' if the service needs them");
        }
      }
      default ->
          findings.fault(action.pointer("cookies"), "must be pass or drop, found " + cookies);
    }
    return cookies.equals("drop");
  }

  /** Returns the headers with which clients log in, if the service must not get them. */
  private List<String> dropped(Fields action, @Nullable Expression headers) {
    String credentials = action.text("credentials", "");
    switch (credentials) {
      case "drop" -> {
        return security instanceof Security.ApiKey key
            ? List.of("authorization", key.header())
            : List.of("authorization");
      }
      case "pass" -> {} // Somebody has decided it.
      case "" -> {
        if (security instanceof Security.Basic
            && (headers == null || headers.needs(AUTHORIZATION))) {
          findings.warn(
              action.pointer(),
              "the service receives users' passwords; set 'credentials: drop' to remove"
                  + " them, or 'credentials: pass' if the service needs them");
        }
      }
      default ->
          findings.fault(
              action.pointer("credentials"), "must be pass or drop, found " + credentials);
    }
    return List.of();
  }

  private Expression orDefault(Fields action, String name) {
    Expression said = action.find(name);
    return level.ready(said == null ? level.defaultOf(name) : said);
  }

  private Endpoint.Arguments arguments(Fields action) {
    Endpoint.Arguments read =
        new Endpoint.Arguments(
            ready(action.find("options"), EMPTY_MAP),
            ready(action.find("args", "arguments"), EMPTY_LIST),
            ready(action.find("kwargs", "arguments_kw"), EMPTY_MAP));
    written.check(read.args(), action.pointer("args"), Arguments::list);
    written.check(
        read.kwargs(),
        action.pointer("kwargs"),
        (said, here) -> Arguments.map("kwargs", said, here));
    return read;
  }

  // ---------------------------------------------------------------------------- answers

  private Reply reply(Fields reply, Expression usualBody) {
    Expression headers = reply.find("headers");
    Expression status = optional(reply.find("status_code"));
    if (status instanceof Constant constant && !StatusCodes.isStatus(constant.value())) {
      findings.warn(reply.pointer("status_code"), StatusCodes.FAULT + "; it is ignored");
    }
    Reply read =
        new Reply(
            status,
            level.ready(headers == null ? level.defaultOf("headers") : headers),
            ready(reply.find("body"), usualBody),
            optional(reply.find("uri")));
    reply.warnOfOthers();
    return read;
  }

  private @Nullable Expression optional(@Nullable Expression said) {
    return said == null ? null : level.ready(said);
  }

  private Expression ready(@Nullable Expression said, Expression otherwise) {
    return said == null ? otherwise : level.ready(said);
  }
}
