package io.starling.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.spi.FilterReply;
import io.starling.node.config.LogSettings.Format;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

class LoggingTest {

  @Test
  void warningsAreLoggedButForThatOfNettyAboutMissingNetworkCards() {
    LoggerContext context = new LoggerContext();

    new Logging().configure(context);

    assertThat(context.getLogger("io.netty.util.internal.MacAddressUtil").isWarnEnabled())
        .isFalse();
    assertThat(context.getLogger("io.netty.util.internal.PlatformDependent").isWarnEnabled())
        .isTrue();
  }

  @Test
  void theClientOfKafkaTellsOnlyWhatIsWrong() {
    LoggerContext context = new LoggerContext();

    new Logging().configure(context);

    assertThat(context.getLogger("org.apache.kafka.clients.consumer").isInfoEnabled()).isFalse();
    assertThat(context.getLogger("org.apache.kafka.clients.consumer").isWarnEnabled()).isTrue();
  }

  /** Somebody who logs in with such a name would write lines of their own. */
  @Test
  void anEntryIsOneLineWhateverClientsSay() {
    LoggingEvent event = event("no such user {}");
    event.setArgumentArray(new Object[] {"a\nb"});
    event.addKeyValuePair(new KeyValuePair("authid", "c\r\n\u001b[2Jd\u202Ee\u2028"));

    assertThat(written(event, Format.TEXT))
        .endsWith(" - no such user a\\nb authid=\"c\\r\\n\\u001B[2Jd\\u202Ee\\u2028\"\n");
    assertThat(written(event, Format.JSON))
        .contains("a\\nb", "d\\u202Ee\\u2028")
        .doesNotContain("\u001b", "\u202E", "\u2028")
        .hasLineCount(1);
  }

  @Test
  void whatAnExceptionSaysIsNoEntry() {
    LoggingEvent event = event("failed");
    event.setThrowableProxy(
        new ThrowableProxy(
            new IllegalStateException(
                "a\n2026 ERROR Node - b", new IllegalArgumentException("c\r\n\u009B2Jd"))));

    assertThat(written(event, Format.TEXT).lines().skip(1))
        .contains("\tjava.lang.IllegalStateException: a", "\t2026 ERROR Node - b", "\t\\u009B2Jd")
        .allMatch(line -> line.startsWith("\t"));
    assertThat(written(event, Format.JSON)).contains("\\u009B2Jd").hasLineCount(1);
  }

  /** A full disk would have the same said several times a second. */
  @Test
  void whatLastsIsSaidOnceAndThenOnceAMinuteWithTheNumberOfTimes() {
    AtomicLong now = new AtomicLong();
    Repetitions repetitions = new Repetitions(now::get);

    assertThat(repetitions.decide(of("full", "a"))).isEqualTo(FilterReply.NEUTRAL);
    for (int i = 0; i < 239; i++) {
      now.addAndGet(Duration.ofMillis(250).toNanos());
      assertThat(repetitions.decide(of("full", "a"))).isEqualTo(FilterReply.DENY);
    }
    assertThat(repetitions.decide(of("full", "b")))
        .as("another one")
        .isEqualTo(FilterReply.NEUTRAL);

    now.addAndGet(Duration.ofMillis(250).toNanos());
    LoggingEvent next = of("full", "a");
    assertThat(repetitions.decide(next)).isEqualTo(FilterReply.NEUTRAL);
    assertThat(written(next, Format.TEXT)).endsWith(" - full disk=\"a\" repeated=\"239\"\n");
    assertThat(repetitions.decide(of("full", "a"))).isEqualTo(FilterReply.DENY);
  }

  @Test
  void eachRefusedLoginIsSaid() {
    Repetitions repetitions = new Repetitions(() -> 0);
    for (int i = 0; i < 3; i++) {
      assertThat(repetitions.decide(event(Level.INFO, "login refused")))
          .isEqualTo(FilterReply.NEUTRAL);
    }
  }

  private static LoggingEvent of(String message, String disk) {
    LoggingEvent event = event(message);
    event.addKeyValuePair(new KeyValuePair("disk", disk));
    return event;
  }

  private static LoggingEvent event(String message) {
    return event(Level.WARN, message);
  }

  private static LoggingEvent event(Level level, String message) {
    LoggerContext context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    LoggingEvent event = new LoggingEvent();
    event.setLoggerContext(context);
    event.setLoggerName("io.starling.Test");
    event.setLevel(level);
    event.setMessage(message);
    return event;
  }

  private static String written(LoggingEvent event, Format format) {
    return new String(
        Logging.encoder(new LoggerContext(), format).encode(event), StandardCharsets.UTF_8);
  }
}
