package io.starling.node.host;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.KeyValuePair;

/**
 * Keeps what lasts, such as a full disk, from filling the log. Of warnings and errors that say the
 * same with the same values, the first one is logged, and then one a minute with the number of
 * those that were left out before it: {@value #REPEATED}.
 *
 * <p>Threads: safe for all.
 */
final class Repetitions extends Filter<ILoggingEvent> {
  static final String REPEATED = "repeated";

  private static final long PAUSE = Duration.ofMinutes(1).toNanos();
  private static final int KNOWN_MAX = 1000;

  private static final class Said {
    private final long at;
    private long leftOut;

    Said(long at) {
      this.at = at;
    }
  }

  private final LongSupplier nanoTime;
  private final Map<String, Said> known =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Said> eldest) {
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
    long leftOut = leftOutBefore(content(event));
    if (leftOut < 0) {
      return FilterReply.DENY;
    }
    if (leftOut > 0 && event instanceof LoggingEvent logged) {
      logged.addKeyValuePair(new KeyValuePair(REPEATED, leftOut));
    }
    return FilterReply.NEUTRAL;
  }

  /**
   * Returns how many like this were left out since the last one that was logged; -1 if this one is,
   * too.
   */
  private synchronized long leftOutBefore(String content) {
    long now = nanoTime.getAsLong();
    Said last = known.get(content);
    if (last != null && now - last.at < PAUSE) {
      last.leftOut++;
      return -1;
    }
    known.remove(content); // The new one is the youngest.
    known.put(content, new Said(now));
    return last == null ? 0 : last.leftOut;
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
