package io.starling.distribution;

import static org.awaitility.Awaitility.await;

import io.starling.node.testing.HttpGet;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The remedy for {@code memory_short}, which needs a real heap. */
@LongTier
class HeapRemedyIT {
  /** A node checks its heap and its alarms every second. */
  private static final Duration SEVERAL_CHECKS = Duration.ofSeconds(4);

  @TempDir private Path directory;

  @Test
  void aNodeIsRestartedWithALargerHeap() throws Exception {
    awaitAlarm("48m", true);
    awaitAlarm("1g", false);
  }

  private void awaitAlarm(String heap, boolean isRaised) throws Exception {
    try (PackagedCommand node =
        PackagedCommand.startWithHeap(
            heap,
            directory,
            "start",
            "--set=limits.memory-short=10",
            "--set=listeners.http.bind=127.0.0.1:0",
            "--set=listeners.admin-http.bind=127.0.0.1:0",
            "--set=listeners.raw-tcp.enabled=false")) {
      String url = "http://" + node.awaitListeners().get("admin-http") + "/metrics";
      await()
          .pollInterval(Duration.ofSeconds(1))
          .during(SEVERAL_CHECKS)
          .until(() -> hasAlarm(url) == isRaised);
      node.terminate();
      node.exitCode();
    }
  }

  private static boolean hasAlarm(String url) throws IOException {
    return HttpGet.of(url).body().contains("starling_alarm{name=\"memory_short\"");
  }
}
