package io.starling.router.port;

import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;

/**
 * The limits of session resumption ({@code docs/internals/session-resumption.md}).
 *
 * @param timeout how long a detached session waits for its client; zero disables resumption
 * @param buffer the bytes of sent messages that are kept for one session until its client has
 *     acknowledged them
 * @param detachedSessions maximum number of detached sessions per realm
 * @param detachedBytes maximum bytes buffered for one realm's detached sessions
 */
public record ResumeLimits(
    @Key(
            name = "resume-timeout",
            fallback = "30s",
            min = "1s",
            max = "1h",
            zero = "sessions cannot be resumed",
            doc =
                "How long a resumable session waits for its client to [resume"
                    + " it](clients.md#session-resumption) after losing its connection.")
        Duration timeout,
    @Key(
            name = "resume-buffer",
            bytes = true,
            fallback = "1MiB",
            min = "1KiB",
            max = "1GiB",
            doc =
                "Memory for one resumable session's unacknowledged messages. It cannot exceed"
                    + " outbound-soft.")
        long buffer,
    @Key(
            fallback = "10000",
            min = "1",
            max = "10000000",
            zero = "none wait",
            doc = "Maximum number of detached sessions per realm.")
        int detachedSessions,
    @Key(
            name = "detached-size",
            bytes = true,
            fallback = "256MiB",
            min = "1MiB",
            max = "1024GiB",
            doc = "Memory for the messages buffered for one realm's detached sessions.")
        long detachedBytes) {

  /** The defaults, with which clients that ask for it can resume their sessions. */
  public static final ResumeLimits DEFAULT = Schema.defaults(ResumeLimits.class);

  /** No session can be resumed. */
  public static final ResumeLimits OFF = of(Duration.ZERO);

  public ResumeLimits {
    if (timeout.isNegative() || buffer < 1 || detachedSessions < 0 || detachedBytes < 0) {
      throw new IllegalArgumentException("resumption limits must not be negative");
    }
  }

  /** Returns the defaults with another timeout. */
  public static ResumeLimits of(Duration timeout) {
    return new ResumeLimits(
        timeout, DEFAULT.buffer, DEFAULT.detachedSessions, DEFAULT.detachedBytes);
  }

  /** Returns whether sessions can be resumed. */
  public boolean isOffered() {
    return timeout.isPositive();
  }
}
