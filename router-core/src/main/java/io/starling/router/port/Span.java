package io.starling.router.port;

import io.starling.wamp.message.TraceContext;
import org.jspecify.annotations.Nullable;

/**
 * A piece of work in a trace, as OpenTelemetry has it.
 *
 * <p>Threads: safe for all.
 */
public interface Span {

  /** The attribute that names the realm. */
  String REALM = "starling.realm";

  /** Work that nobody records: what follows from it belongs to its parent. */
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

  /** Whose work it is. */
  enum Kind {
    /** Somebody waits for it. */
    SERVER,
    /** The node waits for somebody. */
    CLIENT,
    /** Something is sent, and nobody waits. */
    PRODUCER,
    /** Something has come for which nobody waits. */
    CONSUMER
  }

  /** Returns whether somebody records it. */
  boolean isRecorded();

  /**
   * Returns what messages and requests say that follow from it.
   *
   * @param parent what it belongs to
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
   * Ends it; only the first time counts.
   *
   * @param error the kind of error that it has ended with, or null
   */
  void end(@Nullable String error);
}
