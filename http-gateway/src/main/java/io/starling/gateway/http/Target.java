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
 * What a request is for.
 *
 * @param host in lower case, without the port
 * @param port of the host; 0 when it names none
 * @param path as it was sent, without a slash at the end
 * @param segments of the path, each decoded: a slash that is escaped belongs to a name
 * @param isText whether all segments are UTF-8. What else they are, a service behind the gateway
 *     may know, which gets them as they were sent.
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

  /** Reads a request. */
  public static Target of(HttpExchange exchange) {
    return of(exchange.scheme(), exchange.headers(), exchange.rawPath(), exchange.rawQuery());
  }

  /** Returns the same without an exchange. */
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
   * Returns all values of the parameters of the query.
   *
   * @throws ApiError when they are malformed
   */
  public Map<String, List<String>> query() {
    try {
      return UrlEncoded.fields(queryString);
    } catch (IllegalArgumentException malformed) {
      throw ApiError.invalid("the query is not UTF-8");
    }
  }

  /**
   * Refuses a path of which a part is asked for that is no text.
   *
   * @throws ApiError when it is none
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
