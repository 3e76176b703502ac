package io.starling.gateway.endpoint;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Constant;
import io.starling.documents.expression.Expression.Path;
import io.starling.documents.expression.Expression.Text;
import io.starling.documents.expression.ExpressionException;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.http.Target;
import io.starling.kit.http.PathReadings;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Builds and escapes the parts of URIs (RFC 3986). */
final class UriText {

  private static final String NOT_IN_URIS = "\"<>\\^`{|}";
  private static final String UNRESERVED = "-._~";

  private static final Path PATH = new Path(List.of("request", "path"));
  private static final Path PATH_INFO = new Path(List.of("request", "path_info"));
  private static final Path QUERY = new Path(List.of("request", "query_string"));
  private static final List<String> BINDINGS = List.of("request", "bindings");

  private UriText() {}

  /** Percent-encodes the characters that are illegal in a URI. */
  static String escaped(String text) {
    return escaped(
        text.getBytes(UTF_8),
        octet -> octet > ' ' && octet < 0x7F && NOT_IN_URIS.indexOf(octet) < 0);
  }

  /**
   * Returns a part of a request's target. Only octets that no request line can have are escaped.
   */
  static String asSent(String octets) {
    return escaped(octets.getBytes(ISO_8859_1), octet -> octet > ' ' && octet < 0x7F);
  }

  /** Percent-encodes all but unreserved characters, so that the value contains no separators. */
  private static String quoted(String value) {
    return escaped(
        value.getBytes(UTF_8),
        octet ->
            (octet < 0x7F && octet > 0 && Character.isLetterOrDigit(octet))
                || UNRESERVED.indexOf(octet) >= 0);
  }

  private interface Allowed {
    boolean has(byte octet);
  }

  private static String escaped(byte[] octets, Allowed allowed) {
    StringBuilder uri = new StringBuilder();
    for (byte octet : octets) {
      if (allowed.has(octet)) {
        uri.append((char) octet);
      } else {
        uri.append('%').append(String.format(Locale.ROOT, "%02X", octet));
      }
    }
    return uri.toString();
  }

  /** Returns whether a forwarded path has any part of the request's path. */
  static boolean readsPath(@Nullable Expression path) {
    return path == null
        || path.needs(PATH.names())
        || path.needs(PATH_INFO.names())
        || path.needs(BINDINGS);
  }

  /**
   * Returns the target of a forwarded request. Interpolated values are escaped, so that a slash or
   * an ampersand in them cannot change the target's structure.
   *
   * @throws ExpressionException if it is not a string, lacks a value, or has a dot segment
   */
  static String target(Action.Forward forward, Context context, Forwarding.Came came) {
    String path =
        forward.path() == null ? asSent(came.path()) : of(forward.path(), false, context, came);
    if (!(forward.path() instanceof Constant) && PathReadings.hasDotSegment(pathOf(path))) {
      throw new ExpressionException("'.' and '..' are not allowed as path segments");
    }
    String query =
        forward.query() == null ? asSent(came.query()) : of(forward.query(), true, context, came);
    return (path.startsWith("/") ? path : "/" + path) + (query.isEmpty() ? "" : "?" + query);
  }

  /** Returns a target without its query. */
  static String pathOf(String target) {
    return target.split("\\?", 2)[0];
  }

  private static String of(
      Expression said, boolean isQuery, Context context, Forwarding.Came came) {
    if (said instanceof Text(List<Expression> parts)) {
      return joined(parts, isQuery, context, came);
    }
    if (said instanceof Path
        && (isQuery ? said.equals(QUERY) || said.equals(PATH_INFO) : readsPath(said))) {
      return joined(List.of(said), isQuery, context, came);
    }
    if (said.valueIn(context) instanceof String text) {
      return escaped(text);
    }
    throw new ExpressionException("path and query_string must be strings");
  }

  private static String joined(
      List<Expression> parts, boolean isQuery, Context context, Forwarding.Came came) {
    StringBuilder uri = new StringBuilder();
    for (int i = 0; i < parts.size(); i++) {
      Expression part = parts.get(i);
      boolean isInQuery = isQuery || uri.indexOf("?") >= 0;
      if (isInQuery && part.equals(QUERY)) {
        uri.append(escaped(asSent(came.query())));
      } else if (!isInQuery && (part.equals(PATH) || part.equals(PATH_INFO))) {
        String sent = asSent(part.equals(PATH) ? came.path() : came.rest());
        uri.append(i == parts.size() - 1 ? sent : Target.withoutSlashesAtTheEnd(sent));
      } else {
        String text = String.valueOf(new Text(List.of(part)).valueIn(context));
        uri.append(part instanceof Constant ? escaped(text) : quoted(text));
      }
    }
    return uri.toString();
  }
}
