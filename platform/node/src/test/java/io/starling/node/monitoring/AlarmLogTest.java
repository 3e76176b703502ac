package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.starling.kit.Condition;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AlarmLogTest {

  /** The log omits a warning that has the same text and values as a recent one. */
  @Test
  void theWarningOfAReturningAlarmDiffersFromItsFirstOne() {
    Condition flapping = new Condition("flapping", Condition.Severity.CRITICAL, Map::of);
    Alarm first = new Alarm(flapping, "/data", Instant.EPOCH, "it flaps");
    AlarmLog log = new AlarmLog(() -> false);
    Logger logger = (Logger) LoggerFactory.getLogger(AlarmNews.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    try {
      log.raised(first);
      log.cleared(first);
      log.raised(new Alarm(flapping, "/data", Instant.EPOCH.plusSeconds(40), first.text()));
    } finally {
      logger.detachAppender(lines);
    }

    assertThat(lines.list)
        .filteredOn(line -> line.getFormattedMessage().equals(first.text()))
        .extracting(line -> String.valueOf(line.getKeyValuePairs()))
        .hasSize(2)
        .doesNotHaveDuplicates();
  }
}
