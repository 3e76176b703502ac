package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.testing.FullTier;
import io.starling.transport.metrics.TransportCounter;
import io.starling.transport.tls.TlsSettings;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** WAMP sessions over TLS, including while the certificate is reloaded. */
@FullTier
class TlsSessionsTest extends ListenerFixture {

  private static SSLContext trustAll(AtomicReference<X509Certificate> seen) throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    TrustManager all =
        new X509TrustManager() {
          @Override
          public void checkClientTrusted(X509Certificate[] chain, String type) {}

          @Override
          public void checkServerTrusted(X509Certificate[] chain, String type) {
            seen.set(chain[0]);
          }

          @Override
          public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
          }
        };
    context.init(null, new TrustManager[] {all}, null);
    return context;
  }

  private static TestClient tls(
      SocketAddress address,
      boolean webSocket,
      AtomicReference<X509Certificate> seen,
      String... protocols)
      throws Exception {
    SSLSocket socket =
        (SSLSocket)
            trustAll(seen)
                .getSocketFactory()
                .createSocket(
                    ((InetSocketAddress) address).getAddress(),
                    ((InetSocketAddress) address).getPort());
    if (protocols.length > 0) {
      socket.setEnabledProtocols(protocols);
    }
    socket.startHandshake();
    return TestClient.over(socket, address, webSocket, SerializerFormat.JSON);
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void callsAndEventsComeEncrypted(String protocol, @TempDir Path directory) throws Exception {
    TlsSettings tls = TlsSettings.development(directory);
    SocketAddress raw = node.open(Listener.rawTcp("raw-tls", ANY).withTls(tls));
    SocketAddress https = node.open(Listener.http("https", ANY).withTls(tls));
    AtomicReference<X509Certificate> seen = new AtomicReference<>();
    try (TestClient one = tls(raw, false, seen, protocol).shakeHands(15).join();
        TestClient two = tls(https, true, seen, protocol)) {
      two.upgrade("wamp.2.json", "");
      two.join();
      two.subscribe("com.example.topic");
      for (int i = 0; i < 20; i++) {
        one.publish("com.example.topic", i, "x".repeat(i * 5_000));
      }
      for (int i = 0; i < 20; i++) {
        assertThat(two.args(two.receive(Event.class)))
            .isEqualTo(List.of((long) i, "x".repeat(i * 5_000)));
      }
      assertThat(seen.get().getSubjectX500Principal().getName()).contains("localhost");
      two.send(new Goodbye(java.util.Map.of(), io.starling.wamp.uri.Uri.of("wamp.close.normal")));
      two.receive(Goodbye.class);
    }
  }

  @Test
  void certificatesAreReloadedForNewConnections(@TempDir Path directory) throws Exception {
    Path crt = directory.resolve("tls.crt");
    Path key = directory.resolve("tls.key");
    copyCertificate(directory.resolve("a"), crt, key);
    SocketAddress raw =
        node.open(Listener.rawTcp("raw-tls", ANY).withTls(TlsSettings.of(crt, key)));
    AtomicReference<X509Certificate> first = new AtomicReference<>();
    AtomicReference<X509Certificate> second = new AtomicReference<>();
    try (TestClient old = tls(raw, false, first).shakeHands(15).join()) {
      copyCertificate(directory.resolve("b"), crt, key);
      node.transport.reloadCertificates();
      try (TestClient fresh = tls(raw, false, second).shakeHands(15).join()) {
        fresh.subscribe("com.example.topic");
        old.subscribe("com.example.topic");
      }
      Files.writeString(crt, "broken");
      assertThatThrownBy(() -> node.transport.reloadCertificates()).isInstanceOf(IOException.class);
      tls(raw, false, second).shakeHands(15).close();
    }
    assertThat(first.get().getSerialNumber()).isNotEqualTo(second.get().getSerialNumber());
  }

  /** A listener with a development certificate makes one. */
  private void copyCertificate(Path directory, Path crt, Path key) throws IOException {
    node.open(
        Listener.rawTcp(directory.toString(), ANY).withTls(TlsSettings.development(directory)));
    Files.copy(
        directory.resolve("development.crt"),
        crt,
        java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    Files.copy(
        directory.resolve("development.key"),
        key,
        java.nio.file.StandardCopyOption.REPLACE_EXISTING);
  }

  @Test
  void plainTextOnATlsListenerFails(@TempDir Path directory) throws IOException {
    SocketAddress raw =
        node.open(Listener.rawTcp("raw-tls", ANY).withTls(TlsSettings.development(directory)));
    try (TestClient client = TestClient.plain(raw, false, SerializerFormat.JSON)) {
      client.out.write(new byte[] {0x7F, (byte) 0xF1, 0, 0, 0, 0, 0, 0});
      client.isAtEnd();
    }
    await().until(() -> node.count(TransportCounter.HANDSHAKES_FAILED_TLS) == 1);
    assertThat(node.count(TransportCounter.INTERNAL_ERRORS)).isZero();
  }
}
