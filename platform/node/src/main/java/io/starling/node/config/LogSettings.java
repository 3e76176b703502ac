package io.starling.node.config;

import io.starling.settings.Key;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The section {@code log}: levels, format and output.
 *
 * @param levels the levels by logger name
 */
public record LogSettings(
    @Key(fallback = "info", doc = "Lowest level that is logged.") Level level,
    @Key(fallback = "text", doc = "Human-readable lines, or one JSON object per line.")
        Format format,
    @Key(fallback = "stderr", doc = "Where the log is written.") Output output,
    @Key(
            fallback = "{}",
            doc =
                "Levels for individual loggers, by name. In a key path, quote the name: `--set"
                    + " 'log.levels.\"io.starling\"=debug'`.")
        Map<String, Level> levels,
    @Key(
            fallback = "off",
            min = "1ms",
            max = "1h",
            zero = "none",
            doc = "[Logs calls](monitoring.md#call-latency) that take longer than this.")
        Duration slowCalls,
    @Key(fallback = "false", doc = "[Logs each request](monitoring.md#access-log) to the gateway.")
        boolean access) {

  /** A log level. */
  public enum Level {
    /** Nothing. */
    OFF,
    /** Someone must act. */
    ERROR,
    /** Service is degraded. */
    WARN,
    /** Lifecycle events. */
    INFO,
    /** Why peers are refused. */
    DEBUG,
    /** Individual messages. */
    TRACE
  }

  /** The form of a log line. */
  public enum Format {
    /** For people. */
    TEXT,
    /** For machines. */
    JSON
  }

  /** A stream of the process. */
  public enum Output {
    /** Standard error. */
    STDERR,
    /** Standard output, which also has the startup banner. */
    STDOUT
  }

  public LogSettings {
    levels = Collections.unmodifiableMap(new LinkedHashMap<>(levels));
  }
}
