package io.starling.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's library is kept away from a port whose answer would exhaust the heap. */
class ProtocolProbeTest {

  private static final String TLS_ALERT = "15030300020250";
  private static final String HTTP = "48545450";
  private static final String KAFKA = "00000100";

  private ServerSocket server;
  private final Map<String, String> properties = new HashMap<>();
  private final AtomicInteger requests = new AtomicInteger();
  private volatile String answer = "";

  ProtocolProbeTest() throws IOException {
    server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({
    "PLAINTEXT," + TLS_ALERT + ",expects TLS",
    "SASL_PLAINTEXT," + TLS_ALERT + ",expects TLS",
    "PLAINTEXT," + HTTP + ",is not a Kafka broker"
  })
  void anotherProtocolGetsNoClient(String protocol, String bytes, String cause) {
    answer = bytes;
    try (Connection connection = connect(protocol)) {
      assertThatThrownBy(() -> TestConnections.consumer(connection)).hasMessageContaining(cause);
      assertThatThrownBy(connection::producer).hasMessageContaining(cause);
      assertThatThrownBy(() -> connection.topicIds().of(List.of("a"))).hasMessageContaining(cause);
    }
  }

  @Test
  void theProbeRepeatsUntilKafkaAnswers() throws Exception {
    try (Connection connection = connect("PLAINTEXT")) {
      TestConnections.consumer(connection).close();
      answer = TLS_ALERT;
      assertThatThrownBy(() -> TestConnections.consumer(connection)).hasMessageContaining("TLS");
      answer = KAFKA;
      TestConnections.consumer(connection).close();
      TestConnections.consumer(connection).close();
    }
    assertThat(requests).hasValue(3);
  }

  @Test
  void aPortBehindTlsIsProbedToo(@TempDir Path folder) throws Exception {
    server.close();
    server =
        TestCertificate.create(folder)
            .getServerSocketFactory()
            .createServerSocket(0, 0, server.getInetAddress());
    properties.put("ssl.truststore.type", "PEM");
    properties.put("ssl.truststore.location", folder.resolve("ca.pem").toString());
    answer = HTTP;
    try (Connection connection = connect("SSL")) {
      assertThatThrownBy(() -> TestConnections.consumer(connection))
          .hasMessageContaining("is not a Kafka broker");
      answer = KAFKA;
      TestConnections.consumer(connection).close();
    }
  }

  private Connection connect(String protocol) {
    Thread.ofPlatform().daemon().start(this::serve);
    properties.put("bootstrap.servers", "127.0.0.1:" + server.getLocalPort());
    properties.put("security.protocol", protocol);
    return TestConnections.of("main", "n1", properties);
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        DataInputStream request = new DataInputStream(client.getInputStream());
        request.skipNBytes(request.readInt());
        requests.incrementAndGet();
        client.getOutputStream().write(HexFormat.of().parseHex(answer));
      } catch (IOException _) {
        // The client or the test has ended.
      }
    }
  }
}
