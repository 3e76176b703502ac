package io.starling.router.session;

import io.starling.router.loop.LogLimiter;
import io.starling.wamp.message.ProtocolViolation;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Tells operators which clients break the protocol, and how. A client can cause such lines at will,
 * so there are at most a few a second; the next line tells how many were left out.
 *
 * <p>Threads: belongs to one loop.
 */
final class ViolationLog {

  private static final int LINES_PER_SECOND = 5;

  private static final Logger LOG = LoggerFactory.getLogger(ViolationLog.class);

  private final LogLimiter limiter = new LogLimiter(LINES_PER_SECOND, Duration.ofSeconds(1));

  /** Tells of a violation, unless there were too many lately. */
  void add(long session, ProtocolViolation violation, long now) {
    if (!limiter.admits(now)) {
      return;
    }
    LoggingEventBuilder line =
        LOG.atWarn().addKeyValue("session", session).addKeyValue("violation", violation.text());
    if (violation.position() != ProtocolViolation.NOWHERE) {
      line = line.addKeyValue("byte", violation.position());
    }
    long leftOut = limiter.takeOmitted();
    if (leftOut > 0) {
      line = line.addKeyValue("leftOut", leftOut);
    }
    line.log("A client violated the protocol");
  }
}
