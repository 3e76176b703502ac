package io.starling.gateway.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.kit.endpoint.ApiError;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.UrlEncoded;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A request's parsed target.
 *
 * @param host in lower case, without the port
 * @param port 0 if the {@code Host} header has none
 * @param path as it was sent, without a trailing slash
 * @param segments the decoded path segments; an escaped slash stays inside its segment
 * @param isText whether all segments are UTF-8. Others can still be forwarded as they were sent.
 * @param queryString as it was sent
 */
public record Target(
    String scheme,
    String host,
    int port,
    String path,
    List<String> segments,
    boolean isText,
    String queryString) {

  public static Target of(HttpExchange exchange) {
    return of(exchange.scheme(), exchange.headers(), exchange.rawPath(), exchange.rawQuery());
  }

  /** Parses a target without an exchange. */
  public static Target of(String scheme, HttpHeaders headers, String uri) {
    String octets = new String(uri.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    int query = octets.indexOf('?');
    return of(
        scheme,
        headers,
        query < 0 ? octets : octets.substring(0, query),
        query < 0 ? "" : octets.substring(query + 1));
  }

  private static Target of(String scheme, HttpHeaders headers, String path, String query) {
    String named = headers.get(HttpHeaderNames.HOST, "").toLowerCase(Locale.ROOT);
    int colon = named.lastIndexOf(':');
    boolean hasPort = colon > named.lastIndexOf(']');
    List<String> segments = new ArrayList<>();
    boolean isText = addSegments(path, -1, segments);
    return new Target(
        scheme,
        hasPort ? named.substring(0, colon) : named,
        hasPort ? port(named.substring(colon + 1)) : 0,
        withoutSlashesAtTheEnd(path),
        segments,
        isText,
        query);
  }

  /** Returns the decoded segments of a path. The last of {@code limit} has all that remains. */
  public static List<String> segments(String path, int limit) {
    List<String> segments = new ArrayList<>();
    addSegments(withoutSlashesAtTheEnd(path), limit, segments);
    return segments;
  }

  /** Adds the segments of a path; returns whether all of them are UTF-8. */
  private static boolean addSegments(String path, int limit, List<String> segments) {
    boolean isText = true;
    for (String segment : path.substring(Math.min(1, path.length())).split("/", limit)) {
      try {
        segments.add(UrlEncoded.text(segment));
      } catch (IllegalArgumentException malformed) {
        segments.add(segment);
        isText = false;
      }
    }
    while (!segments.isEmpty() && segments.getLast().isEmpty()) {
      segments.removeLast();
    }
    return isText;
  }

  /**
   * Returns all values of each query parameter.
   *
   * @throws ApiError if they are malformed
   */
  public Map<String, List<String>> query() {
    try {
      return UrlEncoded.fields(queryString);
    } catch (IllegalArgumentException malformed) {
      throw ApiError.invalid("the query is not UTF-8");
    }
  }

  /**
   * Checks the path before an expression reads one of its segments.
   *
   * @throws ApiError if it is not UTF-8
   */
  public void checkPath() {
    if (!isText) {
      throw ApiError.invalid("the path is not UTF-8");
    }
  }

  public static String withoutSlashesAtTheEnd(String path) {
    int end = path.length();
    while (end > 1 && path.charAt(end - 1) == '/') {
      end--;
    }
    return path.substring(0, end);
  }

  private static int port(String text) {
    boolean isNumber = text.length() <= 5 && text.chars().allMatch(c -> c >= '0' && c <= '9');
    return isNumber && !text.isEmpty() ? Integer.parseInt(text) : 0;
  }
}
