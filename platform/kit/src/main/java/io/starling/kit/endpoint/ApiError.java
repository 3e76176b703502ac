package io.starling.kit.endpoint;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP error response.
 *
 * <p>The body has Bondy's format: {@code {code, message, description}}.
 */
public class ApiError extends RuntimeException {

  private static final long serialVersionUID = 1;
  private static final String RETRY_AFTER = HttpHeaderNames.RETRY_AFTER.toString();
  private static final List<String> RETRY_SECONDS = List.of("1");

  private final int status;
  private final String code;
  private final transient Map<String, List<String>> headers;
  private final boolean isDone;

  public ApiError(int status, String code, String text) {
    this(status, code, text, Map.of());
  }

  /**
   * Creates an error.
   *
   * @param status the HTTP status
   * @param code the last component of the error URI, or a similar word
   * @param text a human-readable message
   * @param headers the response headers
   */
  public ApiError(int status, String code, String text, Map<String, List<String>> headers) {
    this(status, code, text, headers, false);
  }

  private ApiError(
      int status, String code, String text, Map<String, List<String>> headers, boolean isDone) {
    super(text, null, false, false);
    this.status = status;
    this.code = code;
    this.headers = headers;
    this.isDone = isDone;
  }

  /** Returns a 400 error. */
  public static ApiError invalid(String text) {
    return new ApiError(400, "invalid_argument", text);
  }

  /** Returns a 405 error with an {@code Allow} header. */
  public static ApiError otherMethods(String method, Set<String> methods) {
    return new ApiError(
        405,
        "method_not_allowed",
        method + " is not allowed for this path",
        Map.of(HttpHeaderNames.ALLOW.toString(), List.of(String.join(", ", methods))));
  }

  /** Returns a 503 error; the client may retry. */
  public static ApiError busy(String text) {
    return new ApiError(503, "unavailable", text);
  }

  /**
   * Maps an exception to an error response.
   *
   * @param bug returned for an unexpected exception
   * @param log receives such an exception
   */
  public static ApiError of(Throwable failure, ApiError bug, Consumer<Throwable> log) {
    return switch (failure) {
      case ApiError refusal -> refusal;
      case ValueMemory.Refusal full -> ofArgument(full);
      case CompletionException later when later.getCause() != null ->
          of(later.getCause(), bug, log);
      case TimeoutException _ -> busy("the login timed out");
      default -> {
        log.accept(failure);
        yield bug;
      }
    };
  }

  /** Returns the error for a request that is invalid, or exceeds a memory limit. */
  public static ApiError ofArgument(IllegalArgumentException refused) {
    return refused instanceof ValueMemory.Refusal full
        ? of(full.error(), full.text())
        : invalid(String.valueOf(refused.getMessage()));
  }

  /** Maps a WAMP error to an HTTP error. */
  public static ApiError of(Uri error, String text) {
    String name = ErrorStatus.nameOf(error.text());
    return new ApiError(ErrorStatus.of(name), name, text);
  }

  public int status() {
    return status;
  }

  /** Returns the last component of the error URI, or a similar word. */
  public String code() {
    return code;
  }

  /** Adds {@code WWW-Authenticate} to a 401 error. */
  public ApiError challenged(String... ways) {
    return status == 401
        ? new ApiError(
            status,
            code,
            String.valueOf(getMessage()),
            Map.of(HttpHeaderNames.WWW_AUTHENTICATE.toString(), List.of(ways)),
            isDone)
        : this;
  }

  /** Returns a copy that says that the request was executed, but its response is lost. */
  public ApiError ofLostAnswer() {
    return isDone
        ? this
        : new ApiError(
            status,
            code,
            "the request was executed, but its response cannot be returned: " + getMessage(),
            headers,
            true);
  }

  /** Returns a copy with status 200, for clients whose retry would execute the request twice. */
  public ApiError asSuccess() {
    return new ApiError(200, "done", String.valueOf(getMessage()), headers, true);
  }

  /** Returns whether the request was executed despite the error. */
  public boolean isDone() {
    return isDone;
  }

  /** Returns the error as a JSON response. */
  public Answer answer() {
    return answerWith(Map.of());
  }

  /** Like {@link #answer}, with further keys in the body. */
  public Answer answerWith(Map<String, ?> more) {
    String text = String.valueOf(getMessage());
    Map<String, @Nullable Object> body =
        new LinkedHashMap<>(Answer.object("code", code, "message", text, "description", text));
    body.putAll(more);
    return new Answer(status, body, allHeaders());
  }

  /** Adds {@code Retry-After} to 429 and 503. */
  private Map<String, List<String>> allHeaders() {
    if (status != 429 && status != 503) {
      return headers;
    }
    Map<String, List<String>> all = new HashMap<>(Map.of(RETRY_AFTER, RETRY_SECONDS));
    all.putAll(headers);
    return all;
  }
}
