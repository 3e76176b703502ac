package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.client.ClientConfig;
import io.starling.client.ConnectionException;
import io.starling.client.WampClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class ConnectionTroubleTest {
  private static final Duration PATIENT = Duration.ofSeconds(60);

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
  }

  private static CompletableFuture<WampClient> connect(ServerSocket server, Duration limit) {
    return WampClient.connect(
        ClientConfig.builder("rs://127.0.0.1:" + server.getLocalPort(), "realm1")
            .timing(new ClientConfig.Timing(limit, PATIENT, PATIENT))
            .build());
  }

  private static ConnectionException failureOf(CompletableFuture<WampClient> connecting) {
    Throwable failure = assertThrows(CompletionException.class, connecting::join).getCause();
    return assertInstanceOf(ConnectionException.class, failure);
  }

  @Test
  void aRefusalAtTheDefaultAddressMeansThatNoNodeRuns() throws IOException {
    ServerSocket closed = listen();
    closed.close();
    ConnectionException refused = failureOf(connect(closed, PATIENT));

    assertThat(ConnectionTrouble.explain(refused, true)).startsWith("no local node is running: ");
    assertThat(ConnectionTrouble.explain(refused, false)).isEqualTo(refused.getMessage());
  }

  @Test
  void aNodeThatAnswersTooLateIsRunning() throws IOException {
    try (ServerSocket silent = listen()) {
      ConnectionException late = failureOf(connect(silent, Duration.ofMillis(50)));

      assertThat(ConnectionTrouble.explain(late, true)).isEqualTo(late.getMessage());
    }
  }

  @Test
  void aNodeThatClosesTheConnectionDuringTheLoginIsRunning() throws IOException {
    try (ServerSocket server = listen()) {
      CompletableFuture<WampClient> connecting = connect(server, PATIENT);
      try (Socket client = server.accept()) {
        client.getOutputStream().write(client.getInputStream().readNBytes(4)); // The handshake.
        assertThat(client.getInputStream().read()).isNotNegative(); // The start of HELLO.
      }
      ConnectionException lost = failureOf(connecting);

      assertThat(ConnectionTrouble.explain(lost, true)).isEqualTo(lost.getMessage());
    }
  }
}
