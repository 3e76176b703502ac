package io.starling.node.host;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.pattern.CompositeConverter;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.starling.kit.endpoint.AccessLog;
import io.starling.node.config.LogSettings;
import io.starling.settings.VisibleText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Configures logging to standard error or output. Client commands, and a node that has not loaded
 * its settings yet, log only warnings and errors.
 *
 * <p>Logback finds this class as its configurator, which avoids searching for and parsing an XML
 * file.
 */
public final class Logging extends ContextAwareBase implements Configurator {
  /** Read once, because the PostgreSQL outbox sets Java's default zone to UTC. */
  private static final ZoneId LOCAL_ZONE = ZoneId.systemDefault();

  /** Messages and their keys can contain client input, which must not break out of its line. */
  private static final String PATTERN =
      "%d{\"yyyy-MM-dd'T'HH:mm:ss.SSSXXX\", \""
          + LOCAL_ZONE
          + "\"} %-5level %logger{0} - %line(%msg %kvp){}%n%trace";

  private static final Pattern BEGIN_OF_LINE = Pattern.compile("^(?=.)", Pattern.MULTILINE);

  /** Warns about unused ids if there is no network interface, as in containers. */
  private static final String CHANNEL_IDS = "io.netty.util.internal.MacAddressUtil";

  /** Logs all its settings, and every step of each consumer. */
  private static final String KAFKA_CLIENT = "org.apache.kafka";

  /** Logs every attempt to connect and log in. The bridge reports these once. */
  private static final String KAFKA_CONNECTIONS = "org.apache.kafka.clients.NetworkClient";

  /** Repeats the login errors that the bridge reports, without hiding a quoted password. */
  private static final String KAFKA_ADMIN = "org.apache.kafka.clients.admin";

  /** Logs an error whenever the bridge ends a poll at its size limit. */
  private static final String KAFKA_POLLS =
      "org.apache.kafka.clients.consumer.internals.CompletedFetch";

  /** Logs lost connections, which commands and bridges report in their own format. */
  private static final String WAMP_CLIENT = "io.starling.client.WampClient";

  private static final LogSettings INITIAL =
      new LogSettings(
          LogSettings.Level.WARN,
          LogSettings.Format.TEXT,
          LogSettings.Output.STDERR,
          Map.of(),
          Duration.ZERO,
          false);

  private static final RecentLog RECENT = new RecentLog();
  private static final LongAdder DROPPED = new LongAdder();

  /** Called by Logback. */
  public Logging() {}

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    apply(context, INITIAL);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /** Returns the latest lines, for bug reports. A reload keeps them. */
  public static RecentLog recent() {
    return RECENT;
  }

  /** Returns the number of lines that were dropped because the output was too slow. */
  public static long droppedLines() {
    return DROPPED.sum();
  }

  /** Reconfigures logging with a node's settings. */
  public static void apply(LogSettings settings) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    apply(context, settings);
  }

  /** Returns the loggers with an explicit level, including {@code ROOT}, sorted by name. */
  public static Map<String, String> levels() {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    Map<String, String> levels = new TreeMap<>();
    for (Logger logger : context.getLoggerList()) {
      if (logger.getLevel() != null) {
        levels.put(logger.getName(), logger.getLevel().toString().toLowerCase(Locale.ROOT));
      }
    }
    return levels;
  }

  /**
   * Changes levels until the next {@code apply}.
   *
   * @param changed the levels by logger name; null resets a logger
   * @throws IllegalArgumentException if a level is invalid; nothing changes then
   */
  public static void setLevels(Map<String, ? extends @Nullable Object> changed) {
    Map<String, @Nullable Level> levels = new LinkedHashMap<>();
    changed.forEach((name, level) -> levels.put(name, level == null ? null : level(name, level)));
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    levels.forEach((name, level) -> context.getLogger(name).setLevel(level));
  }

  private static Level level(String name, Object text) {
    for (LogSettings.Level level : LogSettings.Level.values()) {
      if (level.name().equalsIgnoreCase(text.toString())) {
        return level(level);
      }
    }
    throw new IllegalArgumentException(
        name
            + ": '"
            + text
            + "' is not a log level; choose off, error, warn, info, debug or trace");
  }

  private static void apply(LoggerContext context, LogSettings settings) {
    ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
    console.setContext(context);
    console.setTarget(
        switch (settings.output()) {
          case STDERR -> "System.err";
          case STDOUT -> "System.out";
        });
    console.setEncoder(encoder(context, settings.format()));
    console.start();
    Appender<ILoggingEvent> appender = settings.access() ? new LogQueue(console, DROPPED) : console;
    appender.addFilter(new Repetitions(System::nanoTime));
    appender.addFilter(RECENT);
    if (!appender.isStarted()) {
      appender.start();
    }
    Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    root.addAppender(appender);

    root.setLevel(level(settings.level()));
    context.getLogger(CHANNEL_IDS).setLevel(Level.ERROR);
    context.getLogger(KAFKA_CLIENT).setLevel(Level.WARN);
    context.getLogger(KAFKA_CONNECTIONS).setLevel(Level.OFF);
    context.getLogger(KAFKA_ADMIN).setLevel(Level.OFF);
    context.getLogger(KAFKA_POLLS).setLevel(Level.OFF);
    context.getLogger(WAMP_CLIENT).setLevel(Level.OFF);
    context.getLogger(AccessLog.LOGGER).setLevel(settings.access() ? Level.INFO : Level.OFF);
    settings.levels().forEach((name, level) -> context.getLogger(name).setLevel(level(level)));
  }

  static Encoder<ILoggingEvent> encoder(LoggerContext context, LogSettings.Format format) {
    return switch (format) {
      case TEXT -> {
        PatternLayout layout = new PatternLayout();
        layout.setContext(context);
        layout.getInstanceConverterMap().put("line", OneLine::new);
        layout.getInstanceConverterMap().put("trace", Trace::new);
        layout.setPattern(PATTERN);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(layout);
        encoder.start();
        yield encoder;
      }
      case JSON -> {
        JsonEncoder encoder = new VisibleJson();
        encoder.setWithFormattedMessage(true);
        encoder.setContext(context);
        encoder.setWithContext(false);
        encoder.setWithSequenceNumber(false);
        encoder.start();
        yield encoder;
      }
    };
  }

  private static Level level(LogSettings.Level level) {
    return switch (level) {
      case OFF -> Level.OFF;
      case ERROR -> Level.ERROR;
      case WARN -> Level.WARN;
      case INFO -> Level.INFO;
      case DEBUG -> Level.DEBUG;
      case TRACE -> Level.TRACE;
    };
  }

  private static final class OneLine extends CompositeConverter<ILoggingEvent> {
    @Override
    protected String transform(ILoggingEvent event, String text) {
      return VisibleText.line(text.stripTrailing());
    }
  }

  /** Indents stack traces, so that an exception's message cannot forge a timestamped line. */
  private static final class Trace extends ThrowableProxyConverter {
    @Override
    public String convert(ILoggingEvent event) {
      return BEGIN_OF_LINE.matcher(VisibleText.lines(super.convert(event))).replaceAll("\t");
    }
  }

  /** Escapes the terminal control characters that JSON allows unescaped. */
  private static final class VisibleJson extends JsonEncoder {
    @Override
    public byte[] encode(ILoggingEvent event) {
      String line = new String(super.encode(event), StandardCharsets.UTF_8);
      return VisibleText.lines(line).getBytes(StandardCharsets.UTF_8);
    }
  }
}
