package io.starling.router.port;

import io.starling.wamp.message.TraceContext;
import org.jspecify.annotations.Nullable;

/**
 * An OpenTelemetry span.
 *
 * <p>Threads: safe for all.
 */
public interface Span {

  /** The attribute that names the realm. */
  String REALM = "starling.realm";

  /** A span that is not recorded. Its children belong to its parent. */
  Span NONE =
      new Span() {
        @Override
        public boolean isRecorded() {
          return false;
        }

        @Override
        public @Nullable TraceContext next(@Nullable TraceContext parent) {
          return parent;
        }

        @Override
        public Span with(String attribute, Object value) {
          return this;
        }

        @Override
        public void end(@Nullable String error) {}
      };

  /** The OpenTelemetry span kind. */
  enum Kind {
    /** The node handles a request. */
    SERVER,
    /** The node sends a request, and waits for the response. */
    CLIENT,
    /** The node sends a one-way message. */
    PRODUCER,
    /** The node receives a one-way message. */
    CONSUMER
  }

  boolean isRecorded();

  /**
   * Returns the trace context for the messages and requests that this span causes.
   *
   * @param parent the context of this span's parent
   */
  @Nullable TraceContext next(@Nullable TraceContext parent);

  /**
   * Adds an attribute.
   *
   * @param attribute its name by OpenTelemetry's semantic conventions
   * @param value a whole number, or an object that is recorded as its string
   */
  Span with(String attribute, Object value);

  /**
   * Ends the span. Further calls have no effect.
   *
   * @param error the type of its error, or null
   */
  void end(@Nullable String error);
}
