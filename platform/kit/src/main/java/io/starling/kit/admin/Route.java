package io.starling.kit.admin;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.administration.HttpPath;
import io.starling.administration.Pages;
import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Maps an HTTP method and path to a procedure.
 *
 * @param procedure null if the body names it
 */
record Route(HttpPath path, @Nullable AdminProcedure procedure) {

  private static final Argument REALM = Argument.text("realm");

  /** A procedure with its arguments, and warnings about the rest of the request. */
  record Asked(
      Uri procedure,
      List<@Nullable Object> args,
      Map<String, ? extends @Nullable Object> kwargs,
      List<String> warnings) {}

  /** Returns the path variables, in order; null if the path does not match. */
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
   * Builds the call for a request. Missing arguments are passed as null, so that a leading realm
   * name can always be recognized.
   *
   * @param refusesUnread whether a procedure refuses a request with input that it does not read
   */
  Asked asked(
      Request request,
      Map<String, String> named,
      ValueMemory.Share memory,
      Predicate<Uri> refusesUnread) {
    RequestInput input = new RequestInput(request, memory);
    if (procedure == null) {
      return named(input, refusesUnread);
    }
    List<@Nullable Object> outside =
        outsidePath(path.argumentsOutside(procedure), request, input, memory);
    List<@Nullable Object> args = new ArrayList<>();
    Iterator<Argument> arguments = procedure.arguments().iterator();
    for (Map.Entry<String, String> segment : named.entrySet()) {
      boolean isRealm = procedure.scope().namesRealm() && segment.getKey().equals(REALM.name());
      args.add(input.takeSegment(isRealm ? REALM : arguments.next(), segment.getValue()));
    }
    String name = named.get("name");
    if (name != null && path.template().contains("/users/{name}")) {
      input.takeIfEqual("username", name); // A user's document has its name under this key.
    }
    args.addAll(outside);
    Uri uri = Uri.of("starling." + procedure.name());
    Map<String, Object> kwargs = keywords(procedure, input);
    return new Asked(uri, args, kwargs, input.finish(refusesUnread.test(uri)));
  }

  /** Reads the body, and returns the positional arguments that the path does not have. */
  private List<@Nullable Object> outsidePath(
      List<Argument> arguments, Request request, RequestInput input, ValueMemory.Share memory) {
    List<@Nullable Object> values = new ArrayList<>();
    if (arguments.isEmpty() || !path.hasBody()) {
      input.addOptionalBody();
      arguments.forEach(argument -> values.add(input.takeSelector(argument)));
    } else if (arguments.getFirst().kind() == Argument.Kind.DOCUMENT) {
      values.add(request.text());
    } else if (arguments.getFirst().kind() == Argument.Kind.OBJECT) {
      values.add(request.document(memory));
    } else {
      input.addBody();
      arguments.forEach(argument -> values.add(input.takeMember(argument.name())));
    }
    return values;
  }

  private static Map<String, Object> keywords(AdminProcedure procedure, RequestInput input) {
    Map<String, Object> kwargs = new LinkedHashMap<>();
    for (Argument keyword : procedure.keywords()) {
      Object value =
          procedure.refusesNull(keyword) ? input.takeSelector(keyword) : input.take(keyword);
      if (value != null) {
        kwargs.put(keyword.name(), value);
      }
    }
    if (procedure.isPaged()) {
      kwargs.put(Pages.PAGED, true);
    }
    return kwargs;
  }

  private static Asked named(RequestInput input, Predicate<Uri> refusesUnread) {
    input.addBody();
    input.takeIfEqual("options", Map.of()); // Clients of Bondy send it.

    if (!(input.takeMember("procedure") instanceof String name)) {
      throw ApiError.invalid("procedure: expected a string");
    }
    List<@Nullable Object> args = new ArrayList<>();
    Map<String, @Nullable Object> kwargs = new LinkedHashMap<>();
    switch (input.takeMember("args")) {
      case null -> {}
      case List<?> list -> args.addAll(list);
      default -> throw ApiError.invalid("args: expected a list");
    }
    switch (input.takeMember("kwargs")) {
      case null -> {}
      case Map<?, ?> map -> map.forEach((key, value) -> kwargs.put(String.valueOf(key), value));
      default -> throw ApiError.invalid("kwargs: expected an object");
    }
    Uri uri = Uri.of(name);
    return new Asked(uri, args, kwargs, input.finish(refusesUnread.test(uri)));
  }
}
