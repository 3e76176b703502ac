package io.starling.graphql.engine;

import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A failed field or request, as GraphQL errors that have a WAMP error URI in their extensions. */
public final class Failure extends RuntimeException {

  private static final long serialVersionUID = 1;

  /** Messages can quote the client's input, which may be huge. */
  private static final int MESSAGE_MAX = 1000;

  private final transient Uri uri;
  private final transient List<Map<String, Object>> errors;
  private final @Nullable String limit;

  private Failure(Uri uri, List<Map<String, Object>> errors, @Nullable String limit) {
    super(String.valueOf(errors.getFirst().get("message")), null, false, false);
    this.uri = uri;
    this.errors = errors;
    this.limit = limit;
  }

  /** Returns a failure with one error. */
  public static Failure of(Uri uri, String message) {
    return new Failure(uri, List.of(error(message, Map.of("uri", uri.text()))), null);
  }

  /** Returns the failure for a WAMP error, with the error's arguments in the extensions. */
  public static Failure of(CallOutcome.Failure failed) {
    Map<String, Object> extensions = new LinkedHashMap<>();
    extensions.put("uri", failed.error().text());
    if (!failed.args().isEmpty()) {
      extensions.put("args", failed.args());
    }
    if (!failed.kwargs().isEmpty()) {
      extensions.put("kwargs", failed.kwargs());
    }
    String message =
        !failed.args().isEmpty() && failed.args().getFirst() instanceof String text
            ? text
            : failed.error().text();
    return new Failure(failed.error(), List.of(error(message, extensions)), null);
  }

  /** Returns the failure of a query with syntax or validation errors. */
  public static Failure invalid(List<Map<String, Object>> errors) {
    return new Failure(WampUris.INVALID_ARGUMENT, errors, null);
  }

  /** Returns the failure for a limit, named by its key in the section {@code graphql}. */
  public static Failure limit(String key, String message) {
    return of(WampUris.LIMIT_EXCEEDED, message + "; the limit is set by graphql." + key)
        .atLimit(key);
  }

  /** Returns this failure, to be counted under a limit's name. */
  public Failure atLimit(String name) {
    return new Failure(uri, errors, name);
  }

  /** Returns a message that is short enough for a response or a log. */
  public static String abridged(String message) {
    return message.length() > MESSAGE_MAX ? message.substring(0, MESSAGE_MAX) + "..." : message;
  }

  private static Map<String, Object> error(String message, Map<String, Object> extensions) {
    Map<String, Object> error = new LinkedHashMap<>();
    error.put("message", abridged(message));
    error.put("extensions", extensions);
    return error;
  }

  /** Returns the WAMP error URI. */
  public Uri uri() {
    return uri;
  }

  /** Returns the errors in the form of the GraphQL specification. There is at least one. */
  public List<Map<String, Object>> errors() {
    return errors;
  }

  /** Returns the name of the limit that was reached, or null. */
  public @Nullable String limit() {
    return limit;
  }

  /** Returns whether the node was too busy, so that a retry can succeed. */
  public boolean isTransient() {
    return uri.equals(WampUris.UNAVAILABLE);
  }
}
