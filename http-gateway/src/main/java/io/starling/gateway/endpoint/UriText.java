package io.starling.gateway.endpoint;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Constant;
import io.starling.documents.expression.Expression.Path;
import io.starling.documents.expression.Expression.Text;
import io.starling.documents.expression.ExpressionException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Parts of URIs that are made of values (RFC 3986). */
final class UriText {

  private static final String NOT_IN_URIS = "\"<>\\^`{|}";
  private static final String UNRESERVED = "-._~";

  private static final Path PATH_INFO = new Path(List.of("request", "path_info"));

  /** What stands in the request as it was sent. */
  private static final Set<Path> AS_SENT =
      Set.of(new Path(List.of("request", "path")), new Path(List.of("request", "query_string")));

  private UriText() {}

  /** Returns a text in which what a URI cannot have is escaped. */
  static String escaped(String text) {
    return escaped(text, octet -> octet > ' ' && octet < 0x7F && NOT_IN_URIS.indexOf(octet) < 0);
  }

  /** Returns a value that stands for itself, whatever separators are in it. */
  private static String quoted(String value) {
    if (value.equals(".") || value.equals("..")) {
      throw new ExpressionException("'" + value + "' is not allowed as a path segment");
    }
    return escaped(
        value,
        octet ->
            (octet < 0x7F && octet > 0 && Character.isLetterOrDigit(octet))
                || UNRESERVED.indexOf(octet) >= 0);
  }

  /**
   * Refuses a path that leads out of the one that it begins with: a service would go there.
   *
   * @throws ExpressionException when it does
   */
  static void checkStays(String path) {
    for (String segment : path.split("/", -1)) {
      String name = segment.replaceAll("(?i)%2e", ".");
      if (name.equals(".") || name.equals("..")) {
        throw new ExpressionException("'" + segment + "' is not allowed as a path segment");
      }
    }
  }

  private interface Allowed {
    boolean has(byte octet);
  }

  private static String escaped(String text, Allowed allowed) {
    StringBuilder uri = new StringBuilder();
    for (byte octet : text.getBytes(StandardCharsets.UTF_8)) {
      if (allowed.has(octet)) {
        uri.append((char) octet);
      } else {
        uri.append('%').append(String.format(Locale.ROOT, "%02X", octet));
      }
    }
    return uri.toString();
  }

  /**
   * Returns a path or a query that a specification makes. Values that are put into a text stay
   * where they are put: a name with a slash or an ampersand does not lead anywhere else.
   *
   * @throws ExpressionException when it is no text, or lacks something
   */
  static String of(Expression said, Context context) {
    if (said instanceof Text(List<Expression> parts)) {
      return parts.stream().map(part -> part(part, context)).collect(Collectors.joining());
    }
    if (said.equals(PATH_INFO)) {
      return part(said, context);
    }
    if (said.valueIn(context) instanceof String text) {
      return escaped(text);
    }
    throw new ExpressionException("path and query_string must be strings");
  }

  private static String part(Expression part, Context context) {
    String text = String.valueOf(new Text(List.of(part)).valueIn(context));
    if (part instanceof Constant || AS_SENT.contains(part)) {
      return escaped(text);
    }
    return part.equals(PATH_INFO)
        ? Arrays.stream(text.split("/", -1)).map(UriText::quoted).collect(Collectors.joining("/"))
        : quoted(text);
  }
}
