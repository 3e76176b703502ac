package io.starling.node.host;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.starling.router.loop.LogLimiter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.KeyValuePair;

/**
 * Keeps a lasting problem, such as a full disk, from flooding the log. Identical warnings and
 * errors are logged at most once per minute. The key {@value #REPEATED} has the number of lines
 * suppressed in between.
 *
 * <p>Threads: safe for all.
 */
final class Repetitions extends Filter<ILoggingEvent> {
  static final String REPEATED = "repeated";

  private static final int KNOWN_MAX = 1000;

  private final LongSupplier nanoTime;
  private final Map<String, LogLimiter> known =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, LogLimiter> eldest) {
          return size() > KNOWN_MAX;
        }
      };

  Repetitions(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  @Override
  public FilterReply decide(ILoggingEvent event) {
    if (!event.getLevel().isGreaterOrEqual(Level.WARN)) {
      return FilterReply.NEUTRAL;
    }
    LogLimiter limiter = limiterOf(content(event));
    if (!limiter.admits(nanoTime.getAsLong())) {
      return FilterReply.DENY;
    }
    long leftOut = limiter.takeOmitted();
    if (leftOut > 0 && event instanceof LoggingEvent logged) {
      logged.addKeyValuePair(new KeyValuePair(REPEATED, leftOut));
    }
    return FilterReply.NEUTRAL;
  }

  private synchronized LogLimiter limiterOf(String content) {
    return known.computeIfAbsent(content, _ -> LogLimiter.perMinute(1));
  }

  private static String content(ILoggingEvent event) {
    @Nullable IThrowableProxy thrown = event.getThrowableProxy();
    return String.join(
        "\n",
        event.getLoggerName(),
        event.getFormattedMessage(),
        String.valueOf(event.getKeyValuePairs()),
        thrown == null ? "" : thrown.getClassName() + ": " + thrown.getMessage());
  }
}
