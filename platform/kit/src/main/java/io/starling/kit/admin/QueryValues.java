package io.starling.kit.admin;

import io.starling.administration.Argument;
import io.starling.documents.json.Json;
import io.starling.kit.endpoint.ApiError;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts between the values of arguments and their text in a URL. */
final class QueryValues {

  private QueryValues() {}

  /** Returns the value of a path segment or query parameter. */
  static Object read(Argument argument, String text) {
    String name = argument.name();
    if (name.equals("after") && text.startsWith("{")) {
      return Json.readObjectOrText(text);
    }
    return switch (argument.kind()) {
      case NUMBER -> number(name, text);
      case FLAG ->
          switch (text) {
            case "", "true" -> true;
            case "false" -> false;
            default -> throw ApiError.invalid(name + ": expected true or false");
          };
      case DURATION, UNIX_MILLIS -> text.matches("[+-]?\\d+") ? number(name, text) : text;
      case OBJECT -> Json.readObjectOrText(text);
      case TEXT, INSTANT, ARRAY, DOCUMENT -> text;
    };
  }

  /** Encodes keyword arguments as a query string. */
  static String write(Map<String, @Nullable Object> keywords) {
    return keywords.entrySet().stream()
        .map(keyword -> keyword.getKey() + "=" + escaped(keyword.getValue()))
        .collect(Collectors.joining("&"));
  }

  static String escaped(@Nullable Object value) {
    String text = value instanceof Map ? Json.write(value) : String.valueOf(value);
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static Long number(String name, String text) {
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException _) {
      throw ApiError.invalid(name + ": expected an integer, found '" + text + "'");
    }
  }
}
