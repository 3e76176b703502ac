package io.starling.router.meta;

import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;

/** Thrown to answer a call of a built-in procedure with an ERROR. */
public final class Refusal extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient Uri error;
  private final transient Map<String, Object> kwargs;

  /**
   * Creates a refusal.
   *
   * @param text a human-readable message
   */
  public Refusal(Uri error, String text) {
    this(error, text, Map.of());
  }

  /**
   * Creates a refusal.
   *
   * @param text a human-readable message
   * @param kwargs machine-readable details
   */
  public Refusal(Uri error, String text, Map<String, Object> kwargs) {
    super(text, null, false, false);
    this.error = error;
    this.kwargs = kwargs;
  }

  /** Returns a refusal for invalid arguments. */
  public static Refusal invalidArgument(String text) {
    return new Refusal(WampUris.INVALID_ARGUMENT, text);
  }

  public Uri error() {
    return error;
  }

  /** Returns the ERROR's payload: the message and the details. */
  public Payload payload() {
    return Payload.of(List.of(text()), kwargs);
  }

  /** Returns the human-readable message. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
