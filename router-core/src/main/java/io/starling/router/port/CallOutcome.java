package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The outcome of a call that the router made itself. */
public sealed interface CallOutcome {

  List<@Nullable Object> args();

  Map<String, @Nullable Object> kwargs();

  /** The callee's result. */
  record Result(List<@Nullable Object> args, Map<String, @Nullable Object> kwargs)
      implements CallOutcome {}

  /**
   * The callee returned an error, or the router could not call it or wait for it.
   *
   * @param error the URI that a client would get
   * @param isUndelivered whether the router knows that no callee received the call
   */
  record Failure(
      Uri error,
      List<@Nullable Object> args,
      Map<String, @Nullable Object> kwargs,
      boolean isUndelivered)
      implements CallOutcome {

    /** The keyword argument that is true if the callee has stopped on purpose during the call. */
    public static final String ORDERLY = "orderly";

    /** Creates the failure of a call that a callee may have received. */
    public Failure(Uri error, List<@Nullable Object> args, Map<String, @Nullable Object> kwargs) {
      this(error, args, kwargs, false);
    }

    /** Returns a failure with a human-readable message. */
    public static Failure of(Uri error, String text) {
      return new Failure(error, List.of(text), Map.of());
    }

    /** Returns the error URI, followed by the first argument if that is a string. */
    public String text() {
      return !args.isEmpty() && args.getFirst() instanceof String text
          ? error + ": " + text
          : error.text();
    }
  }
}
