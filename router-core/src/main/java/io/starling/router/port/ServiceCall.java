package io.starling.router.port;

import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A call of one of the {@link Services}: the caller, the arguments, and the methods to answer it.
 *
 * <p>Threads: immutable except for the answer, which any thread may give. The first answer wins; an
 * answer after the call has ended (timeout, cancel, caller gone) is ignored.
 */
public interface ServiceCall {

  /** The keyword argument that marks an error for unparsable arguments, which no retry can fix. */
  String UNREADABLE = "x_unreadable";

  /** Returns the caller's realm. */
  Uri realm();

  /** Returns the realm's name in the cluster; see {@link ClusterNames}. */
  default Uri clusterName() {
    return realm();
  }

  /**
   * Returns the error that an action of the caller on a URI would get, or null if it is allowed.
   * Call it only from {@link Services.Service#handle}.
   */
  default @Nullable Uri refusal(Authorizer.Action action, Uri uri) {
    return WampUris.NOT_AUTHORIZED;
  }

  /**
   * Returns whether a call of another procedure would disclose the caller. Call it only from {@link
   * Services.Service#handle}.
   */
  default boolean isDisclosedTo(Uri procedure) {
    return false;
  }

  /**
   * Returns the arguments with which a dynamic authorizer was just asked about a call of another
   * procedure, or null if it was not. Call it only from {@link Services.Service#handle}.
   */
  default @Nullable Payload authorizerQuestion(Uri procedure) {
    return null;
  }

  /**
   * Decides whether the caller may call another procedure, with its dynamic authorizer if
   * necessary.
   *
   * @param bytes the memory that {@code then} holds
   * @param then takes the refusal or null, on the caller's loop, unless the session ends first
   */
  default void authorize(Uri procedure, long bytes, Consumer<@Nullable Uri> then) {
    then.accept(WampUris.NOT_AUTHORIZED);
  }

  /** Returns the procedure as it was called. */
  Uri procedure();

  /** Returns the caller's session. */
  long session();

  Principal principal();

  /**
   * Returns the keyword argument that the router has written itself, for an administrator of the
   * realm; null if there is none. All other arguments can come from any client, even if the router
   * is the caller, because consumers pass on the arguments of events.
   */
  default @Nullable String trustedKeyword() {
    return principal().rights().equals(Principal.Rights.ROUTER)
            && principal().authextra().get(CallRequest.TRUSTED_KEYWORD) instanceof String keyword
        ? keyword
        : null;
  }

  Origin origin();

  /** Returns the call's trace context, or null. */
  default @Nullable TraceContext trace() {
    return null;
  }

  /**
   * Returns the positional arguments. Large ones are parsed on first access, on the calling thread.
   *
   * @throws IllegalArgumentException if large arguments have a value that cannot be parsed
   */
  List<@Nullable Object> args();

  /** Returns the first positional argument if it is a string. Long arguments stay unread. */
  default @Nullable String firstString() {
    return !args().isEmpty() && args().getFirst() instanceof String first ? first : null;
  }

  /** Returns the keyword arguments, as {@link #args}. */
  Map<String, @Nullable Object> kwargs();

  /** Returns whether the arguments are so large that parsing takes noticeable CPU time. */
  default boolean isLong() {
    return false;
  }

  /** Returns the largest answer that the caller accepts, in bytes. */
  default long answerSizeMax() {
    return Long.MAX_VALUE;
  }

  /** Returns whether the caller accepts progressive results. */
  default boolean takesProgress() {
    return false;
  }

  /**
   * Sends a progressive result, if the caller accepts them.
   *
   * @return false if the call is known to have ended
   */
  default boolean progress(List<? extends @Nullable Object> args) {
    return false;
  }

  /**
   * Runs an action when the call ends for any reason, including a timeout, CANCEL and the caller's
   * departure. Call it at most once, from {@link Services.Service#handle}. The action runs on the
   * caller's loop, and must not block.
   */
  default void onEnd(Runnable action) {}

  /**
   * Runs an action on the caller's loop once its connection has room for another progressive
   * result. The action does not run if the call ends first.
   */
  default void whenWritable(Runnable action) {
    action.run();
  }

  /** Answers with RESULT. */
  void result(
      List<? extends @Nullable Object> args, Map<String, ? extends @Nullable Object> kwargs);

  /** Answers with ERROR. */
  void error(
      Uri error,
      List<? extends @Nullable Object> args,
      Map<String, ? extends @Nullable Object> kwargs);

  /** Refuses a call that was not started. A consumer repeats it without counting an attempt. */
  default void decline(Uri error, String text) {
    error(error, List.of(text), Map.of("dispatched", "no"));
  }

  /** Answers with a RESULT of positional values. */
  default void result(List<? extends @Nullable Object> args) {
    result(args, Map.of());
  }

  /** Answers with an ERROR that has a message. */
  default void error(Uri error, String text) {
    error(error, List.of(text), Map.of());
  }

  /**
   * Returns the call's options. They stay in memory with this object, even after the call has
   * ended.
   */
  default CallOptions options() {
    return CallOptions.DEFAULT;
  }
}
