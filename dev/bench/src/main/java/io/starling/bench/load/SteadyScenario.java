package io.starling.bench.load;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Option;

/** A scenario that repeats an operation, and measures it for a while after a warm-up. */
abstract class SteadyScenario extends Scenario {

  private static final long LATENCY_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  /** A compiler is quiet below this share of the server's other CPU time. */
  private static final double QUIET_JIT_SHARE = 0.05;

  private static final int JIT_WAIT_SECONDS_MAX = 30;

  @Option(names = "--warmup", description = "Seconds of load before the measurement.")
  double warmupSeconds = 2;

  @Option(names = "--duration", description = "Seconds to measure.")
  double durationSeconds = 5;

  private final Histogram latencies = new Histogram(LATENCY_NANOS_MAX, 3);
  private boolean stopping;

  /** Returns the number of operations that have started and not ended. Runs on the loop. */
  abstract long inFlight();

  /** Returns whether the measurement is over, so that no operation should start. */
  final boolean isStopping() {
    return stopping;
  }

  /** Counts one successful operation. */
  final void completed(long latencyNanos) {
    latencies.recordValue(Math.min(latencyNanos, LATENCY_NANOS_MAX));
  }

  /** Measures the running load, stops it, and reports operations that never end as lost. */
  final void measure(Driver driver, Result result, int messagesPerOperation) throws Exception {
    warmUp();
    Usage before =
        driver.get(
            () -> {
              latencies.reset();
              return usage();
            });
    sleep(durationSeconds);
    if (!driver.eventually(() -> latencies.getTotalCount() > 0)) {
      throw new TimeoutException("no operation succeeded; " + driver.describeProblems());
    }
    driver.run(
        () -> {
          stopping = true;
          report(result, usage().since(before), messagesPerOperation);
        });
    result.put("lost", driver.eventually(() -> inFlight() == 0) ? 0 : driver.get(this::inFlight));
  }

  private void warmUp() throws InterruptedException {
    Usage before = usage();
    sleep(warmupSeconds);
    for (int second = 0; second < JIT_WAIT_SECONDS_MAX; second++) {
      Usage now = usage();
      Usage used = now.since(before);
      if (used.jitCpuSeconds() <= QUIET_JIT_SHARE * used.serverCpuSeconds()) {
        return;
      }
      before = now;
      sleep(1);
    }
  }

  private void report(Result result, Usage used, int messagesPerOperation) {
    long operations = latencies.getTotalCount();
    long messages = operations * messagesPerOperation;
    used.report(result, operations);
    result.put("msgs_s", messages / used.seconds());
    if (!serverPids.isEmpty()) {
      result.put("cpu_us_per_op", used.serverMicrosPer(operations));
      result.put("cpu_us_per_msg", used.serverMicrosPer(messages));
    }
    if (withoutJit) {
      result.put("jit_us_per_msg", used.jitCpuSeconds() * 1e6 / messages);
    }
    Result micros = new Result();
    micros.put("p50", latencies.getValueAtPercentile(50) / 1e3);
    micros.put("p99", latencies.getValueAtPercentile(99) / 1e3);
    micros.put("p999", latencies.getValueAtPercentile(99.9) / 1e3);
    result.put("lat_us", micros);
  }
}
