package io.starling.gateway.endpoint;

import io.netty.handler.codec.http.HttpHeaders;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.http.Target;
import io.starling.kit.session.ActingSession;
import io.starling.router.port.CallOutcome;
import io.starling.transport.http.HttpExchange;
import io.starling.wamp.message.Authrole;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The values of a request and its user that expressions can read. */
public final class RequestFacts {

  /** The members of the object {@code request}. */
  public static final Set<String> OF_REQUEST =
      Set.of(
          "id",
          "method",
          "scheme",
          "peer",
          "peername",
          "path",
          "path_info",
          "host",
          "port",
          "headers",
          "query_string",
          "query_params",
          "query_lists",
          "bindings",
          "body",
          "body_length",
          "language");

  private RequestFacts() {}

  /**
   * The sender of a request.
   *
   * @param id the request id
   * @param address the client's address; null for Unix sockets
   */
  public record Sender(String id, String method, @Nullable String address, HttpHeaders headers) {

    public static Sender of(String id, HttpExchange exchange) {
      return new Sender(id, exchange.method().name(), exchange.address(), exchange.headers());
    }
  }

  /** Returns the object {@code request}. The code that parses the body adds it later. */
  public static Map<String, @Nullable Object> request(
      Sender sender, Target target, PathTable.Match match) {
    return new OnDemand(OF_REQUEST, name -> ofRequest(name, sender, target, match));
  }

  private static @Nullable Object ofRequest(
      String name, Sender sender, Target target, PathTable.Match match) {
    return switch (name) {
      case "id" -> sender.id;
      case "method" -> sender.method.toLowerCase(Locale.ROOT);
      case "scheme" -> target.scheme();
      case "peer", "peername" -> sender.address;
      case "path" -> target.path();
      case "path_info" -> {
        target.checkPath();
        yield String.join("/", match.rest());
      }
      case "host" -> target.host();
      case "port" -> port(target);
      case "headers" -> headers(sender.headers);
      case "query_string" -> target.queryString();
      case "query_params" -> firstOf(target.query());
      case "query_lists" -> target.query();
      case "bindings" -> {
        target.checkPath();
        yield bindings(match);
      }
      case "body" -> "";
      case "body_length" -> 0L;
      case "language" ->
          Language.best(
              sender.headers.get("accept-language"), match.place().endpoint().languages());
      default -> throw new IllegalArgumentException(name);
    };
  }

  private static Map<String, String> firstOf(Map<String, List<String>> lists) {
    Map<String, String> first = LinkedHashMap.newLinkedHashMap(lists.size());
    lists.forEach((name, values) -> first.put(name, values.getFirst()));
    return first;
  }

  private static long port(Target target) {
    return target.port() != 0 ? target.port() : target.scheme().equals("https") ? 443 : 80;
  }

  /** Returns the headers by lower-case name. Lookups ignore case. */
  static Map<String, String> headers(HttpHeaders sent) {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    sent.forEach(
        header ->
            headers.merge(
                header.getKey().toLowerCase(Locale.ROOT),
                header.getValue(),
                (first, more) -> first + ", " + more));
    return headers;
  }

  private static Map<String, String> bindings(PathTable.Match match) {
    List<String> names = match.place().pattern().names();
    Map<String, String> bindings = new LinkedHashMap<>();
    for (int i = 0; i < names.size(); i++) {
      bindings.put(names.get(i), match.values().get(i));
    }
    return bindings;
  }

  /**
   * Returns the outcome of a call or publication, under all names that Bondy uses.
   *
   * @param id the request id
   */
  public static Map<String, @Nullable Object> outcome(
      String id, Action action, CallOutcome outcome) {
    Map<String, @Nullable Object> told = new HashMap<>();
    told.put("request_id", id);
    told.put("args", outcome.args());
    told.put("arguments", outcome.args());
    told.put("kwargs", outcome.kwargs());
    told.put("arguments_kw", outcome.kwargs());
    told.put("details", Map.of());
    if (action instanceof Action.Publish && outcome instanceof CallOutcome.Result) {
      told.put("publication_id", outcome.kwargs().get("publication_id"));
    }
    return told;
  }

  /** Returns the object {@code security} of a request that needs no login. */
  public static Map<String, @Nullable Object> nobody(Uri realm) {
    Map<String, @Nullable Object> security = new HashMap<>();
    security.put("realm_uri", realm.text());
    List.of("session", "authid", "username", "client_id", "locale")
        .forEach(name -> security.put(name, ""));
    security.put("authmethod", "anonymous");
    security.put("groups", List.of("anonymous"));
    security.put("meta", Map.of());
    return security;
  }

  /** Returns the object {@code security}, from the session's WELCOME details. */
  public static Map<String, @Nullable Object> security(Uri realm, ActingSession session) {
    Map<String, Object> welcome = session.welcome();
    Object extra = welcome.get("authextra");
    Object meta = extra instanceof Map<?, ?> map ? map.get("meta") : null;
    String groups = String.valueOf(welcome.get("authrole"));
    Map<String, @Nullable Object> security = new HashMap<>();
    security.put("realm_uri", realm.text());
    security.put("session", session.id());
    security.put("authid", session.authid());
    security.put("username", session.authid());
    security.put("client_id", session.clientId());
    security.put("authmethod", welcome.get("authmethod"));
    security.put("groups", Authrole.split(groups));
    security.put("locale", "");
    security.put("meta", meta == null ? Map.of() : meta);
    return security;
  }
}
