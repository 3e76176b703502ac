package io.starling.kit.admin;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.json.Json;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.Body;
import io.starling.kit.files.MediaTypes;
import io.starling.router.port.Origin;
import io.starling.router.port.ValueMemory;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.UrlEncoded;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request, copied from its exchange.
 *
 * @param method the method; GET for HEAD
 * @param rawPath the path as it was sent, without a trailing slash
 * @param segments the decoded path segments
 * @param query the values of each query parameter
 * @param emptyParameters those written as {@code name=}, which {@code query} does not distinguish
 *     from a bare {@code name}
 * @param authorization the header, or null
 * @param realm the header {@value #REALM_HEADER}, or null
 * @param browser the page key and cookies of the console, or null for other clients
 * @param mediaType the type of the body without parameters, in lower case; empty for none
 * @param body may be empty
 * @param takesEvents whether the client accepts progress as server-sent events
 */
record Request(
    HttpMethod method,
    String rawPath,
    List<String> segments,
    Map<String, List<String>> query,
    Set<String> emptyParameters,
    @Nullable String authorization,
    @Nullable String realm,
    ConsoleLogins.@Nullable Browser browser,
    String mediaType,
    Body body,
    Origin origin,
    boolean takesEvents) {

  /** Names the realm of the credentials. */
  static final String REALM_HEADER = "Starling-Realm";

  /** Call it while the exchange is being handled. */
  static Request of(HttpExchange exchange) {

    try {

      String type = exchange.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
      String path = withoutTrailingSlash(exchange.rawPath());
      return new Request(
          exchange.method().equals(HttpMethod.HEAD) ? HttpMethod.GET : exchange.method(),
          path,
          segments(path),
          exchange.query(),
          emptyParameters(exchange.rawQuery()),
          exchange.authorization(),
          exchange.headers().get(REALM_HEADER),
          ConsoleLogins.Browser.of(exchange),
          MediaTypes.withoutParameters(type),
          Body.of(exchange),
          exchange.origin(),
          exchange.headers().get(HttpHeaderNames.ACCEPT, "").contains("text/event-stream"));
    } catch (IllegalArgumentException malformed) {
      throw ApiError.invalid("the URL is not UTF-8");
    }
  }

  private static Set<String> emptyParameters(String rawQuery) {
    return Stream.of(rawQuery.split("&", -1))
        .filter(parameter -> parameter.indexOf('=') == parameter.length() - 1)
        .flatMap(parameter -> UrlEncoded.fields(parameter).keySet().stream())
        .collect(Collectors.toSet());
  }

  private static String withoutTrailingSlash(String path) {
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  /** Splits before decoding, so an escaped slash stays in its segment. */
  private static List<String> segments(String rawPath) {
    List<String> segments = new ArrayList<>();
    for (String segment : rawPath.substring(1).split("/", -1)) {
      segments.add(UrlEncoded.text(segment));
    }
    return segments;
  }

  /** Returns the body of a request that loads a document, which can also be YAML. */
  String text() {
    return Body.text(mediaType.equals("application/yaml") ? body.octets() : jsonBody());
  }

  private byte[] jsonBody() {
    byte[] octets = body.octets();
    if (octets.length > 0 && !mediaType.equals("application/json")) {
      throw new ApiError(415, "unsupported_media_type", "the body must be application/json");
    }
    return octets;
  }

  /** Parses the body as a JSON object. */
  Map<String, @Nullable Object> document(ValueMemory.Share memory) {
    try {
      if (Json.read(jsonBody(), memory) instanceof Map<?, ?> map) {
        return Untyped.dict(map);
      }
    } catch (ValueMemory.Refusal full) {
      throw full;
    } catch (IllegalArgumentException e) {
      throw ApiError.invalid("the body " + e.getMessage());
    }
    throw ApiError.invalid("the body is not a JSON object");
  }
}
