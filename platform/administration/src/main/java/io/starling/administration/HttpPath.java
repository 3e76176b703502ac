package io.starling.administration;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a procedure is called over HTTP.
 *
 * @param method the method of the request
 * @param template the path; {@code {name}} stands for any one segment
 * @param query the keyword arguments that the query may have
 * @param key by which objects of the answer are named: a list for its next page, and what a POST
 *     has made for its own path; null when there is neither
 * @param collection the path below which a POST makes something; empty for that of the request
 */
public record HttpPath(
    String method, String template, List<String> query, @Nullable String key, String collection) {

  /** The keyword arguments of a list, as a path has them. */
  public static final String LIST = "?limit&after&search&sort";

  /** Stands for the key of objects without one: each is named by all that it has. */
  public static final String NAMELESS = "";

  /** Reads one as the manual has it, such as {@code GET /realms?limit&after}. */
  public static HttpPath of(String text, @Nullable String key, String collection) {
    int path = text.indexOf(' ') + 1;
    int query = text.indexOf('?');
    return new HttpPath(
        text.substring(0, path - 1),
        query < 0 ? text.substring(path) : text.substring(path, query),
        query < 0 ? List.of() : List.of(text.substring(query + 1).split("&", -1)),
        key,
        collection);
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
