package io.starling.bench.load;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Elapsed time and CPU time. Linux counts a process's CPU time in ticks of 10 ms. */
record Usage(
    double seconds, double serverCpuSeconds, double jitCpuSeconds, double generatorCpuSeconds) {

  static Usage now(List<Long> serverPids, boolean withoutJit) {
    double server = serverPids.stream().mapToDouble(Usage::cpuSeconds).sum();
    double jit = withoutJit ? serverPids.stream().mapToDouble(Usage::compilerSeconds).sum() : 0;
    double generator = cpuSeconds(ProcessHandle.current().pid());
    return new Usage(System.nanoTime() / 1e9, server - jit, jit, generator);
  }

  Usage since(Usage start) {
    return new Usage(
        seconds - start.seconds,
        serverCpuSeconds - start.serverCpuSeconds,
        jitCpuSeconds - start.jitCpuSeconds,
        generatorCpuSeconds - start.generatorCpuSeconds);
  }

  double serverMicrosPer(long count) {
    return serverCpuSeconds * 1e6 / count;
  }

  /** Reports the throughput, and the generator's own cost, which can be what limits it. */
  void report(Result result, long operations) {
    result.put("ops", operations);
    result.put("ops_s", operations / seconds);
    result.put("gen_cpu_us_per_op", generatorCpuSeconds * 1e6 / operations);
    result.put("gen_cores", generatorCpuSeconds / seconds);
  }

  private static double compilerSeconds(long pid) {
    long nanos = 0;
    for (File thread : Objects.requireNonNull(new File("/proc/" + pid + "/task").listFiles())) {
      try {
        if (Files.readString(thread.toPath().resolve("comm")).contains("CompilerThre")) {
          nanos +=
              Long.parseLong(
                  Files.readString(thread.toPath().resolve("schedstat")).split(" ", 2)[0]);
        }
      } catch (IOException e) {
        if (thread.exists()) { // Otherwise it has just ended.
          throw new UncheckedIOException(e);
        }
      }
    }
    return nanos / 1e9;
  }

  private static double cpuSeconds(long pid) {
    Duration time =
        ProcessHandle.of(pid)
            .flatMap(process -> process.info().totalCpuDuration())
            .orElseThrow(() -> new IllegalStateException("process " + pid + " is not running"));
    return time.toNanos() / 1e9;
  }
}
