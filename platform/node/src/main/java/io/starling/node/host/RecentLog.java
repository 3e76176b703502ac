package io.starling.node.host;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.starling.kit.endpoint.AccessLog;
import io.starling.settings.VisibleText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.event.KeyValuePair;

/**
 * The latest log lines of this process, in a form that can leave the site. It is the log's last
 * filter, so it sees no repeated lines. It omits the access log, which would displace all else.
 *
 * <p>Error texts can quote a payload or a partner's response. A line therefore keeps only its fixed
 * message, numbers, the values of keys that name things, and exceptions without their messages.
 *
 * <p>Threads: safe for all.
 */
public final class RecentLog extends Filter<ILoggingEvent> {

  static final int CHARS_MAX = 256 << 10;
  private static final int LINE_MAX = 8 << 10;
  private static final int FRAMES_MAX = 20;
  private static final String OMITTED = "(omitted)";

  private static final Set<String> NAMING_KEYS =
      Set.of(
          "alarm",
          "bridge",
          "connection",
          "consumer",
          "document",
          "file",
          "folder",
          "history",
          "kind",
          "listener",
          "node",
          "nodes",
          "procedure",
          "realm",
          "stage",
          "thread",
          "topic",
          "waited");

  private final Deque<String> lines = new ArrayDeque<>();
  private int chars;

  RecentLog() {}

  /** Returns the lines, oldest first. */
  public synchronized String text() {
    return String.join("", lines);
  }

  @Override
  public synchronized FilterReply decide(ILoggingEvent event) {
    if (event.getLevel().isGreaterOrEqual(Level.INFO)
        && !event.getLoggerName().equals(AccessLog.LOGGER)) {
      StringBuilder line = describe(event);
      line.setLength(Math.min(line.length(), LINE_MAX));
      lines.add(line.append('\n').toString());
      chars += line.length();
      while (chars > CHARS_MAX) {
        chars -= lines.remove().length();
      }
    }
    return FilterReply.NEUTRAL;
  }

  private static StringBuilder describe(ILoggingEvent event) {
    String logger = event.getLoggerName();
    StringBuilder line =
        new StringBuilder(event.getInstant() + " " + event.getLevel() + " " + logger + " - ");
    line.append(logger.startsWith("io.starling.") ? event.getMessage() : OMITTED);
    if (event.getKeyValuePairs() != null) {
      for (KeyValuePair pair : event.getKeyValuePairs()) {
        boolean isShown = pair.value instanceof Number || NAMING_KEYS.contains(pair.key);
        line.append(' ').append(pair.key).append('=');
        line.append(isShown ? VisibleText.line(String.valueOf(pair.value)) : OMITTED);
      }
    }
    for (IThrowableProxy cause = event.getThrowableProxy();
        cause != null;
        cause = cause.getCause()) {
      line.append("\n\t").append(cause.getClassName());
      Stream.of(cause.getStackTraceElementProxyArray())
          .limit(FRAMES_MAX)
          .forEach(frame -> line.append("\n\t\t").append(frame));
    }
    return line;
  }
}
