package io.starling.administration;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a procedure is called over HTTP.
 *
 * @param method the method of the request
 * @param template the path; {@code {name}} stands for any one segment
 * @param query the names that the query may have
 * @param key names what a POST has created, in its own path; null if it creates nothing
 * @param collection the path below which a POST makes something; empty for that of the request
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

  /** Tells whether a request makes something that has a path of its own. */
  public boolean isMaking() {
    return key != null && method.equals("POST");
  }

  /** Returns it as the manual has it. */
  @Override
  public String toString() {
    return method + " " + template + (query.isEmpty() ? "" : "?" + String.join("&", query));
  }
}
