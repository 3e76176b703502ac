package io.starling.contracts.model;

import io.starling.wamp.message.Untyped;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An example of a call with its outcome, or of an event.
 *
 * @param document the example as plain values
 */
public record Example(Map<String, Object> document) {

  /** Returns a call's arguments by name. */
  public Map<String, Object> arguments() {
    return Untyped.members(document.get("arguments"));
  }

  /** Returns a call's progressive results. */
  public List<?> progress() {
    return Untyped.list(document.get("progress"));
  }

  /** Returns a call's final result. */
  public @Nullable Object result() {
    return document.get("result");
  }

  /** Returns the URI of the error with which a call fails; null if it succeeds. */
  public @Nullable String error() {
    return document.get("error") instanceof String uri ? uri : null;
  }

  /** Returns the keyword arguments of the {@link #error}. */
  public Map<String, Object> details() {
    return Untyped.members(document.get("details"));
  }

  /** Returns the values of an event's URI parameters. */
  public Map<String, Object> parameters() {
    return Untyped.members(document.get("parameters"));
  }

  /** Returns an event's value. */
  public @Nullable Object payload() {
    return document.get("payload");
  }
}
