package io.starling.node.host;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import io.starling.kit.endpoint.AccessLog;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.LoggerFactory;

/**
 * Writes the log on its own thread while the access log is on. Other lines are queued too: once
 * access lines have filled a slow output, any line would block its event loop. Only errors are
 * written at once, because the process may halt right after one.
 *
 * <p>Access lines are dropped first, so a fifth of the queue is left for the other lines.
 *
 * <p>Threads: safe for all.
 */
final class LogQueue extends AsyncAppender {

  private static final int LINES_MAX = 5_000;

  static {
    // Stopping writes the queued lines, for up to a second.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> ((LoggerContext) LoggerFactory.getILoggerFactory()).stop()));
  }

  private final Appender<ILoggingEvent> output;
  private final LongAdder dropped;

  LogQueue(Appender<ILoggingEvent> output, LongAdder dropped) {
    this.output = output;
    this.dropped = dropped;
    setContext(output.getContext());
    setName("log");
    setQueueSize(LINES_MAX);
    setDiscardingThreshold(LINES_MAX / 5);
    setNeverBlock(true);
    addAppender(output);
  }

  @Override
  protected void append(ILoggingEvent event) {
    if (event.getLevel().isGreaterOrEqual(Level.ERROR)) {
      output.doAppend(event);
    } else {
      super.append(event);
    }
  }

  /** Logback asks this only while the queue is above the threshold. */
  @Override
  protected boolean isDiscardable(ILoggingEvent event) {
    boolean isDropped =
        event.getLoggerName().equals(AccessLog.LOGGER) || getRemainingCapacity() == 0;
    if (isDropped) {
      dropped.increment();
    }
    return isDropped;
  }
}
