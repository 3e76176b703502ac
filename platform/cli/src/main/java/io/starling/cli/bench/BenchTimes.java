package io.starling.cli.bench;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of benchmarks that send messages: duration, count, payload size and URI prefix. */
final class BenchTimes {
  private static final Duration WARMUP = Duration.ofSeconds(2);
  private static final Duration DURATION = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofDays(7);

  /** 16 MiB is the longest message of a raw socket; the rest is for the envelope. */
  private static final int PAYLOAD_MAX = (16 << 20) - 1024;

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--duration",
      paramLabel = "DURATION",
      description = "How long to measure, such as 500ms, 10s or 2m. Default: 10s.")
  private @Nullable Duration duration;

  @Option(
      names = "--warmup",
      paramLabel = "DURATION",
      description = "How long to run the load before measuring, or 'off'. Default: 2s.")
  private @Nullable Duration warmup;

  @Option(
      names = "--count",
      paramLabel = "N",
      description =
          "Stops after this many calls or publications instead of after a duration, and"
              + " skips the warm-up.")
  private @Nullable Long count;

  @Option(
      names = "--payload",
      paramLabel = "BYTES",
      defaultValue = "256",
      description = "Length of the string in each message, 0 to 16776192. Default: 256.")
  private int payload = 256;

  @Option(
      names = "--lost-after",
      paramLabel = "DURATION",
      defaultValue = "5s",
      description =
          "Counts a result or event as lost if it takes longer than this. At least 100ms."
              + " Default: 5s.")
  private Duration lostAfter = Duration.ofSeconds(5);

  @Option(
      names = "--prefix",
      paramLabel = "URI",
      description =
          "The prefix for procedure and topic names. Default: 'bench.' and a random"
              + " number, to avoid collisions.")
  private @Nullable String prefix;

  BenchTimes() {}

  BenchOptions options() {
    return options;
  }

  /** Returns the length of the string in each message. */
  int payload() {
    return (int) options.check("--payload", payload, 0, PAYLOAD_MAX);
  }

  /** Returns the number of operations; 0 for no limit. */
  long count() {
    return count == null ? 0 : options.check("--count", count, 1, Long.MAX_VALUE);
  }

  Bench.Timing timing() {
    if (count != null && (duration != null || warmup != null)) {
      throw options.wrong("--count cannot be combined with --duration or --warmup");
    }
    if (lostAfter.toMillis() < 100) {
      throw options.wrong("--lost-after: expected 100ms or more");
    }
    if (count != null) {
      return new Bench.Timing(Duration.ZERO, LONGEST, lostAfter);
    }
    Duration length = duration == null ? DURATION : duration;
    if (!length.isPositive() || length.compareTo(LONGEST) > 0) {
      throw options.wrong("--duration: expected 1ms to 7d");
    }
    Duration before = warmup == null ? WARMUP : warmup;
    if (before.compareTo(LONGEST) > 0) {
      throw options.wrong("--warmup: expected off or a duration of at most 7d");
    }
    return new Bench.Timing(before, length, lostAfter);
  }

  /** Returns the URI prefix, which is random by default. */
  String prefix() {
    if (prefix != null) {
      return prefix;
    }
    return "bench."
        + Integer.toHexString(ThreadLocalRandom.current().nextInt(1 << 28, Integer.MAX_VALUE));
  }
}
