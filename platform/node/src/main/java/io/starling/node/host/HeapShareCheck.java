package io.starling.node.host;

import java.lang.management.ManagementFactory;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the JVM has ignored {@code MaxRAMPercentage}, as it does on a small machine. {@code
 * bin/starling} prevents that, but it neither reads argument files nor runs in the image.
 */
public final class HeapShareCheck {

  private static final Logger LOG = LoggerFactory.getLogger(HeapShareCheck.class);

  /** Only {@code MinRAMPercentage} or an explicit size gives a smaller usable heap. */
  private static final long SMALL_HEAP = 121L << 20;

  private HeapShareCheck() {}

  /** Logs a warning if the heap is smaller than the user has asked for. */
  public static void run() {
    if (Runtime.getRuntime().maxMemory() < SMALL_HEAP
        && asksForMore(ManagementFactory.getRuntimeMXBean().getInputArguments())) {
      LOG.warn("-XX:MaxRAMPercentage has no effect with so little memory; use -Xmx instead");
    }
  }

  static boolean asksForMore(List<String> options) {
    return options.stream()
            .noneMatch(it -> it.startsWith("-Xmx") || it.startsWith("-XX:MaxHeapSize="))
        && last(options, "-XX:MaxRAMPercentage=") > last(options, "-XX:MinRAMPercentage=");
  }

  private static double last(List<String> options, String prefix) {
    return options.stream()
        .filter(it -> it.startsWith(prefix))
        .mapToDouble(it -> Double.parseDouble(it.substring(prefix.length())))
        .reduce(0, (_, later) -> later);
  }
}
