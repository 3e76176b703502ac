package io.starling.router.session;

import io.starling.router.loop.LogLimiter;
import io.starling.wamp.message.ProtocolViolation;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs protocol violations. A client can cause them at will, so the lines are rate-limited, and the
 * next line counts the omitted ones.
 *
 * <p>Threads: belongs to one loop.
 */
final class ViolationLog {

  private static final int LINES_PER_SECOND = 5;

  private static final Logger LOG = LoggerFactory.getLogger(ViolationLog.class);

  private final LogLimiter limiter = new LogLimiter(LINES_PER_SECOND, Duration.ofSeconds(1));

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
