package io.starling.distribution;

import static org.awaitility.Awaitility.await;

import io.starling.documents.json.Json;
import io.starling.node.testing.HttpGet;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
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
    Path ready = directory.resolve(heap + ".json");
    try (PackagedCommand node =
        PackagedCommand.startWithHeap(
            heap,
            directory,
            "start",
            "--ready-file=" + ready,
            "--set=limits.memory-short=10",
            "--set=listeners.http.bind=127.0.0.1:0",
            "--set=listeners.admin-http.bind=127.0.0.1:0",
            "--set=listeners.raw-tcp.enabled=false")) {
      await().until(() -> Files.exists(ready));
      await()
          .pollInterval(Duration.ofSeconds(1))
          .during(SEVERAL_CHECKS)
          .until(() -> hasAlarm(ready) == isRaised);
      node.terminate();
      node.exitCode();
    }
  }

  private static boolean hasAlarm(Path ready) throws IOException {
    Object listeners = ((Map<?, ?>) Json.read(Files.readString(ready))).get("listeners");
    String url = "http://" + ((Map<?, ?>) listeners).get("admin-http") + "/metrics";
    return HttpGet.of(url).body().contains("starling_alarm{name=\"memory_short\"");
  }
}
