package io.starling.router.session;

import io.starling.wamp.message.ProtocolViolation;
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

  static final int LINES_PER_SECOND = 5;

  private static final Logger LOG = LoggerFactory.getLogger(ViolationLog.class);
  private static final long SECOND = 1_000_000_000;

  private long second = Long.MIN_VALUE;
  private int lines;
  private long leftOut;

  /** Tells of a violation, unless there were too many lately. */
  void add(long session, ProtocolViolation violation, long now) {
    if (!hasRoom(now)) {
      leftOut++;
      return;
    }
    LoggingEventBuilder line =
        LOG.atWarn().addKeyValue("session", session).addKeyValue("violation", violation.text());
    if (violation.position() != ProtocolViolation.NOWHERE) {
      line = line.addKeyValue("byte", violation.position());
    }
    if (leftOut > 0) {
      line = line.addKeyValue("leftOut", leftOut);
      leftOut = 0;
    }
    line.log("A client violated the protocol");
  }

  /** Returns whether a line may be written at a time. */
  boolean hasRoom(long now) {
    long present = Math.floorDiv(now, SECOND);
    if (present != second) {
      second = present;
      lines = 0;
    }
    return lines++ < LINES_PER_SECOND;
  }
}
