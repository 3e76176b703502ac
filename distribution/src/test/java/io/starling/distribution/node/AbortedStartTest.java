package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node with all features fails at different points of its start. */
@FullTier
class AbortedStartTest {

  /** Other threads can be shared by all nodes of a process. */
  private static final Set<String> OWN_THREADS =
      Set.of("starling-store", "starling-replication", "starling-lookout", "starling-disk-stalls");

  @ParameterizedTest
  @CsvSource({
    "secrets.key.file=DIR/missing, secrets.key",
    "'agents.servers.a={url: https://TAKEN, realm: shop, ca: DIR/starling.yaml}', agents.servers",
    "listeners.cluster.bind=TAKEN, listener cluster",
    "listeners.http.bind=TAKEN, listener http"
  })
  void itClosesWhatItHasOpened(String mistake, String error, @TempDir Path directory)
      throws IOException {
    List<Thread> before = threads();
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      String setting =
          mistake
              .replace("TAKEN", "127.0.0.1:" + taken.getLocalPort())
              .replace("DIR", directory.toString());

      assertThatThrownBy(() -> TestNode.start(directory, "", TestNode.clustered("a", setting)))
          .hasMessageContaining(error)
          .hasNoSuppressedExceptions();
    }

    assertThat(directory.resolve("data/store")).exists();
    await().untilAsserted(() -> assertThat(threads()).isSubsetOf(before));
    TestNode.start(directory, "", TestNode.clustered("a")).close();
  }

  private static List<Thread> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> OWN_THREADS.contains(thread.getName()))
        .toList();
  }
}
