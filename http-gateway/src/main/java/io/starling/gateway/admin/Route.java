package io.starling.gateway.admin;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.administration.HttpPath;
import io.starling.documents.json.Json;
import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A path that requests of a method call a procedure by.
 *
 * @param procedure the procedure; null when the body names it
 */
record Route(HttpPath path, @Nullable AdminProcedure procedure) {

  /** A procedure with its arguments. */
  record Asked(
      Uri procedure, List<@Nullable Object> args, Map<String, ? extends @Nullable Object> kwargs) {}

  /** Returns what the segments of a path stand for, in order; null when it is another path. */
  @Nullable Map<String, String> match(List<String> segments) {
    String[] parts = path.template().substring(1).split("/", -1);
    if (parts.length != segments.size()) {
      return null;
    }
    Map<String, String> named = new LinkedHashMap<>();
    for (int i = 0; i < parts.length; i++) {
      String segment = segments.get(i);
      if (parts[i].startsWith("{")) {
        if (segment.isEmpty()) {
          return null;
        }
        named.put(parts[i].substring(1, parts[i].length() - 1), segment);
      } else if (!parts[i].equals(segment)) {
        return null;
      }
    }
    return named;
  }

  /**
   * Returns what a request calls. It has all arguments that there may be, and null for those that
   * are missing, so that the name of the realm in front is always told from them.
   */
  Asked asked(Request request, Map<String, String> named, ValueMemory.Share memory) {
    if (procedure == null) {
      return named(request.document(memory));
    }
    if (procedure.takesOnlyQuery()) {
      refuseOtherInput(request);
    }
    List<@Nullable Object> args = new ArrayList<>();
    Iterator<Map.Entry<String, String>> segments = named.entrySet().iterator();
    if (procedure.scope().namesRealm() && named.containsKey("realm")) {
      args.add(segments.next().getValue());
    }
    List<Argument> others = new ArrayList<>();
    for (Argument argument : procedure.arguments()) {
      if (segments.hasNext()) {
        Map.Entry<String, String> segment = segments.next();
        args.add(value(argument, segment.getKey(), segment.getValue()));
      } else {
        others.add(argument);
      }
    }
    if (!others.isEmpty()) {
      args.addAll(others(request, others, memory));
    }
    Map<String, Object> kwargs = new LinkedHashMap<>();
    for (Argument keyword : procedure.keywords()) {
      String text = request.query().get(keyword.name());
      if (text != null && path.query().contains(keyword.name())) {
        kwargs.put(
            keyword.name(),
            keyword.name().equals("after") && text.startsWith("{")
                ? lastObject(text)
                : value(keyword, keyword.name(), text));
      }
    }
    return new Asked(Uri.of("starling." + procedure.name()), args, kwargs);
  }

  private void refuseOtherInput(Request request) {
    String known = "; the query can have: " + String.join(", ", path.query());
    for (String name : request.query().keySet()) {
      if (!path.query().contains(name)) {
        throw ApiError.invalid("unknown query parameter '" + name + "'" + known);
      }
    }
    if (!List.of("", "{}").contains(request.text().strip())) {
      throw ApiError.invalid("this request takes no body" + known);
    }
  }

  /** Returns the arguments that the path does not have: from the body, or from the query. */
  private List<@Nullable Object> others(
      Request request, List<Argument> arguments, ValueMemory.Share memory) {
    boolean hasBody = path.method().equals("POST") || path.method().equals("PUT");
    Argument.Kind first = arguments.getFirst().kind();
    if (hasBody && first == Argument.Kind.DOCUMENT) {
      return List.of(request.text());
    }
    Map<String, ? extends @Nullable Object> members =
        hasBody ? request.document(memory) : request.query();
    if (first == Argument.Kind.OBJECT) {
      return List.of(members);
    }
    List<@Nullable Object> values = new ArrayList<>();
    arguments.forEach(argument -> values.add(members.get(argument.name())));
    return values;
  }

  private static Object value(Argument argument, String name, String text) {
    return switch (argument.kind()) {
      case NUMBER -> number(name, text);
      case FLAG ->
          switch (text) {
            case "", "true" -> true;
            case "false" -> false;
            default -> throw ApiError.invalid(name + ": expected true or false");
          };
      case DURATION, UNIX_MILLIS -> text.matches("[+-]?\\d+") ? number(name, text) : text;
      case TEXT, INSTANT, ARRAY, OBJECT, DOCUMENT -> text;
    };
  }

  /** Returns the object that a part of a list begins behind, which may be a name like one. */
  private static Object lastObject(String text) {
    try {
      return Json.read(text) instanceof Map<?, ?> object ? object : text;
    } catch (IllegalArgumentException name) {
      return text;
    }
  }

  private static Long number(String name, String text) {
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException e) {
      throw ApiError.invalid(name + ": expected an integer, found '" + text + "'");
    }
  }

  private static Asked named(Map<String, @Nullable Object> body) {
    if (!(body.get("procedure") instanceof String name)) {
      throw ApiError.invalid("procedure: expected a string");
    }
    List<@Nullable Object> args = new ArrayList<>();
    Map<String, @Nullable Object> kwargs = new LinkedHashMap<>();
    switch (body.get("args")) {
      case null -> {}
      case List<?> list -> args.addAll(list);
      default -> throw ApiError.invalid("args: expected a list");
    }
    switch (body.get("kwargs")) {
      case null -> {}
      case Map<?, ?> map -> map.forEach((key, value) -> kwargs.put(String.valueOf(key), value));
      default -> throw ApiError.invalid("kwargs: expected an object");
    }
    return new Asked(Uri.of(name), args, kwargs);
  }
}
