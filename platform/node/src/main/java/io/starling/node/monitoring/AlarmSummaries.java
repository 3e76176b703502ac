package io.starling.node.monitoring;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;

/**
 * What each alarm leads with: one sentence and one action. An alarm's own text cannot do that,
 * because it can quote an error of any length.
 */
public final class AlarmSummaries {
  private static final Properties BY_NAME = read();

  private AlarmSummaries() {}

  /** Returns an alarm's summary, or nothing if this version has no alarm of that name. */
  public static Optional<String> of(String name) {
    return Optional.ofNullable(BY_NAME.getProperty(name));
  }

  private static Properties read() {
    try (InputStream in = AlarmSummaries.class.getResourceAsStream("alarm-summaries.properties")) {
      Properties summaries = new Properties();
      summaries.load(in);
      return summaries;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
