package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.transport.metrics.TransportCounter;
import io.starling.transport.tls.TlsSettings;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandshakeBurstTest extends ListenerFixture {

  @Test
  void aTlsListenerAcceptsNoMoreWhileManyHandshakesWait(@TempDir Path directory)
      throws IOException {
    SocketAddress tls =
        node.open(Listener.rawTcp("tls", ANY).withTls(TlsSettings.development(directory)));
    SocketAddress plain = node.open(Listener.rawTcp("plain", ANY));
    CompletableFuture<Void> finished = new CompletableFuture<>();
    for (int i = 0;
        i < 2 * HandshakeThreads.STEPS_PER_THREAD * node.transport.loops().size();
        i++) {
      node.transport.handshakes.execute(finished::join);
    }

    try (TestClient _ = client(tls)) {
      await().until(() -> accepted() == 1);
      try (TestClient _ = TestClient.raw(plain, SerializerFormat.JSON).join();
          TestClient _ = client(tls);
          TestClient _ = TestClient.raw(plain, SerializerFormat.JSON).join()) {
        assertThat(accepted()).isEqualTo(3);

        finished.complete(null);

        await().until(() -> accepted() == 4);
      }
    } finally {
      finished.complete(null);
    }
  }

  private long accepted() {
    return node.count(TransportCounter.CONNECTIONS_ACCEPTED);
  }
}
