package io.starling.transport.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.starling.testing.FullTier;
import io.starling.transport.link.MessageMeter.Load;
import io.starling.transport.link.MessageMeter.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the allocated bytes and the executed bytecodes per call and per publication with
 * recorded budgets. Unlike CPU time, these counts are the same on a busy machine.
 *
 * <p>If a change saves work, lower the budget. If it needs more, the files in {@code
 * target/message-costs} list the bytecodes by method. Raise a budget only for something that every
 * message needs, and say why in the commit.
 */
@FullTier
class MessageBudgetTest {

  /** Less than the smallest object, so that one more object per message fails the test. */
  private static final long BYTES_TOLERANCE = 7;

  private static final Percentage BYTECODES_TOLERANCE = Percentage.withPercentage(2);

  private static final Path REPORTS = Path.of("target", "message-costs");

  /**
   * The meter has its own JVM, with the options of a packaged node that affect allocations. Without
   * the optimizing compiler, no allocation is removed, so the count is exact and an upper bound.
   */
  @BeforeAll
  static void measure(@TempDir Path directory) throws IOException, InterruptedException {

    Path log = directory.resolve("log");
    Process meter =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-XX:+UseCompactObjectHeaders",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dio.netty.leakDetection.level=disabled",
                "-cp",
                System.getProperty("java.class.path"),
                BytecodeCounter.class.getName(),
                MessageMeter.class.getName(),
                REPORTS.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(meter.waitFor(5, TimeUnit.MINUTES)).as("the meter has exited").isTrue();
      assertThat(meter.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      meter.destroyForcibly();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "RAW_MSGPACK,    CALL_ON_ONE_LOOP,   352, 13315",
    "RAW_MSGPACK,    CALL_BETWEEN_LOOPS, 434, 14038",
    "RAW_MSGPACK,    EVENT_TO_ONE,       176, 6853",
    "RAW_MSGPACK,    EVENT_TO_TEN,       527, 19632",
    "WEBSOCKET_JSON, CALL_ON_ONE_LOOP,   352, 21640",
    "WEBSOCKET_JSON, CALL_BETWEEN_LOOPS, 434, 22363",
    "WEBSOCKET_JSON, EVENT_TO_ONE,       176, 12013",
    "WEBSOCKET_JSON, EVENT_TO_TEN,       522, 26532",
    "WEBSOCKET_CBOR, CALL_ON_ONE_LOOP,   352, 18310",
    "WEBSOCKET_CBOR, CALL_BETWEEN_LOOPS, 433, 19028",
    "WEBSOCKET_CBOR, EVENT_TO_ONE,       176, 9244",
    "WEBSOCKET_CBOR, EVENT_TO_TEN,       520, 22747",
  })
  void costsItsBudget(Transport transport, Load load, long bytes, long bytecodes)
      throws IOException {
    Path report = MessageMeter.report(REPORTS, transport, load);
    List<Long> counts =
        Files.readAllLines(report).stream()
            .map(line -> Long.valueOf(line.substring(0, line.indexOf(' '))))
            .toList();

    assertThat(counts.get(0)).as("bytes in %s", report).isCloseTo(bytes, within(BYTES_TOLERANCE));
    assertThat(counts.get(1))
        .as("bytecodes in %s", report)
        .isCloseTo(bytecodes, BYTECODES_TOLERANCE);
  }
}
