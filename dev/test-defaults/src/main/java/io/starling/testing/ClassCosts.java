package io.starling.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Records the CPU time and wall time of each test class, for the table at the end of a build. The
 * CPU time covers the whole JVM, which runs one class at a time. On Linux, it includes the child
 * processes that have exited.
 */
public final class ClassCosts implements BeforeAllCallback, AfterAllCallback {

  private static final Path PROCESS_STATUS = Path.of("/proc/self/stat");
  private static final Duration CLOCK_TICK = Duration.ofMillis(10);

  // Positions among the fields that follow the command's name. See proc_pid_stat(5).
  private static final int CHILDREN_USER_TIME = 13;
  private static final int CHILDREN_SYSTEM_TIME = 14;

  private long startNanos;
  private Duration startCpu = Duration.ZERO;

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    if (context.getEnclosingTestClasses().isEmpty()) {
      startNanos = System.nanoTime();
      startCpu = cpuTime();
    }
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    String folder = System.getProperty("starling.costs");
    if (folder == null || !context.getEnclosingTestClasses().isEmpty()) {
      return;
    }
    String name = context.getRequiredTestClass().getName();
    double cpuSeconds = cpuTime().minus(startCpu).toNanos() / 1e9;
    double wallSeconds = (System.nanoTime() - startNanos) / 1e9;
    Files.writeString(
        Files.createDirectories(Path.of(folder)).resolve(name + ".cost"),
        String.format(Locale.ROOT, "%7.1f %7.1f  %s\n", cpuSeconds, wallSeconds, name));
  }

  private static Duration cpuTime() throws IOException {
    Duration own = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    if (!Files.exists(PROCESS_STATUS)) {
      return own;
    }
    String status = Files.readString(PROCESS_STATUS);
    String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
    long ticks =
        Long.parseLong(fields[CHILDREN_USER_TIME]) + Long.parseLong(fields[CHILDREN_SYSTEM_TIME]);
    return own.plus(CLOCK_TICK.multipliedBy(ticks));
  }
}
