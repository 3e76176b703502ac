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
 * A request cannot be served.
 *
 * <p>Errors are told as Bondy tells them: {@code {code, message, description}}.
 */
public class ApiError extends RuntimeException {

  private static final long serialVersionUID = 1;
  private static final String RETRY_AFTER = HttpHeaderNames.RETRY_AFTER.toString();
  private static final List<String> RETRY_SECONDS = List.of("1");

  private final int status;
  private final String code;
  private final transient Map<String, List<String>> headers;
  private final boolean isDone;

  /** Makes one without headers. */
  public ApiError(int status, String code, String text) {
    this(status, code, text, Map.of());
  }

  /**
   * Makes one.
   *
   * @param status of HTTP
   * @param code the last component of the error's URI, or a word like it
   * @param text for people
   * @param headers of the response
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

  /** The client has to ask otherwise. */
  public static ApiError invalid(String text) {
    return new ApiError(400, "invalid_argument", text);
  }

  /** The path has other methods. */
  public static ApiError otherMethods(String method, Set<String> methods) {
    return new ApiError(
        405,
        "method_not_allowed",
        method + " is not allowed for this path",
        Map.of(HttpHeaderNames.ALLOW.toString(), List.of(String.join(", ", methods))));
  }

  /** The client may try again. */
  public static ApiError busy(String text) {
    return new ApiError(503, "unavailable", text);
  }

  /**
   * Returns what a client is told of a failure.
   *
   * @param bug is told when the router itself has failed
   * @param log takes such a failure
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

  /** Returns the error for a request that is unsound, or for which there is no memory. */
  public static ApiError ofArgument(IllegalArgumentException refused) {
    return refused instanceof ValueMemory.Refusal full
        ? of(full.error(), full.text())
        : invalid(String.valueOf(refused.getMessage()));
  }

  /** Returns what HTTP makes of an error of WAMP. */
  public static ApiError of(Uri error, String text) {
    String name = ErrorStatus.nameOf(error.text());
    return new ApiError(ErrorStatus.of(name), name, text);
  }

  /** Returns the status of HTTP. */
  public int status() {
    return status;
  }

  /** Returns the last component of the error's URI, or a word like it. */
  public String code() {
    return code;
  }

  /** Returns the same; a client that has to log in is told how. */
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

  /**
   * Returns the same when what was asked for has been done, and only its answer cannot be given.
   */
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

  /** Returns the same as a success, for clients that would ask again and have it done twice. */
  public ApiError asSuccess() {
    return new ApiError(200, "done", String.valueOf(getMessage()), headers, true);
  }

  /** Returns whether what was asked for has been done all the same. */
  public boolean isDone() {
    return isDone;
  }

  /** Returns what the client is told. */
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

  /** Who may try again is told when. */
  private Map<String, List<String>> allHeaders() {
    if (status != 429 && status != 503) {
      return headers;
    }
    Map<String, List<String>> all = new HashMap<>(Map.of(RETRY_AFTER, RETRY_SECONDS));
    all.putAll(headers);
    return all;
  }
}
