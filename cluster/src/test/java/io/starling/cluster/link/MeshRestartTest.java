package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cluster.port.ClusterCounter;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Counts the threads and sockets of the whole process, so no other test may run concurrently. */
@FullTier
class MeshRestartTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @Test
  void restartsLeaveNothingBehind() throws Exception {
    try (TestNode a = TestNode.named("a").loops(1).start()) {
      TestNode.Plan plan = TestNode.named("b").loops(1).join(a);
      restart(a, plan);
      long threads = threads();
      long sockets = sockets();

      for (int i = 0; i < 20; i++) {
        restart(a, plan);
      }

      await().atMost(PATIENCE).until(() -> threads() <= threads);
      await().atMost(PATIENCE).until(() -> sockets() <= sockets);
      assertThat(a.core.forgotten).hasSize(21);
      assertThat(a.mesh.counters().queuedBytes()).isZero();
      assertThat(a.mesh.counters().get(ClusterCounter.LINKS_CLOSED)).isEqualTo(21);
      assertThat(a.core.mistakes).isEmpty();
    }
  }

  private static void restart(TestNode other, TestNode.Plan plan) throws IOException {
    try (TestNode node = plan.start()) {
      node.awaitLinks(other.self().name());
      other.awaitLinks("b");
    }
    other.awaitLinks();
  }

  private static long threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("starling"))
        .count();
  }

  /** The open sockets of this process, where the system tells; 0 elsewhere. */
  private static long sockets() throws IOException {
    Path open = Path.of("/proc/self/fd");
    if (!Files.isDirectory(open)) {
      return 0;
    }
    long count = 0;
    try (var files = Files.newDirectoryStream(open)) {
      for (Path file : files) {
        try {
          count += Files.readSymbolicLink(file).toString().startsWith("socket:") ? 1 : 0;
        } catch (IOException closed) {
          // It was open when the list was made.
        }
      }
    }
    return count;
  }
}
