package io.starling.administration;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP route of a procedure.
 *
 * @param template the path; {@code {name}} matches any one segment
 * @param query the allowed query parameters
 * @param key the result key that names a created object in its path; null if nothing is created
 * @param collection the parent path of a created object; empty for the request's path
 */
public record HttpPath(
    String method, String template, List<String> query, @Nullable String key, String collection) {

  /** Reads a method and a template, such as {@code GET /realms}. */
  public static HttpPath of(String text, @Nullable String key, String collection) {
    int space = text.indexOf(' ');
    return new HttpPath(
        text.substring(0, space), text.substring(space + 1), List.of(), key, collection);
  }

  /** Returns this path with the query that follows from a procedure's declaration. */
  HttpPath withQueryOf(AdminProcedure procedure) {
    Stream<Argument> positional = hasBody() ? Stream.empty() : argumentsOutside(procedure).stream();
    List<String> names =
        Stream.concat(positional, procedure.keywords().stream()).map(Argument::name).toList();
    return new HttpPath(method, template, names, key, collection);
  }

  /** Returns the positional arguments for which the template has no segment. */
  public List<Argument> argumentsOutside(AdminProcedure procedure) {
    long segments = template.chars().filter(character -> character == '{').count();
    boolean namesRealm = procedure.scope().namesRealm() && template.contains("{realm}");
    return procedure.arguments().stream().skip(namesRealm ? segments - 1 : segments).toList();
  }

  /** Returns whether positional arguments come only from the body, because they can be secrets. */
  public boolean hasBody() {
    return method.equals("POST") || method.equals("PUT");
  }

  /** Returns whether a request creates an object with its own path. */
  public boolean isMaking() {
    return key != null && method.equals("POST");
  }

  /** Formats the route for the manual. */
  @Override
  public String toString() {
    return method + " " + template + (query.isEmpty() ? "" : "?" + String.join("&", query));
  }
}
