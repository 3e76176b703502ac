package io.starling.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.starling.testing.FullTier;
import io.starling.testing.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys as OpenSSL writes them, presented to a TLS server that reads the client's name. */
@Timeout(120)
@FullTier
class ClientCertificateFilesTest {

  private static final String EC = "ecparam -genkey -name prime256v1 -out key.pem";

  @TempDir private Path folder;
  private SSLServerSocket server;

  @BeforeEach
  void listen() throws Exception {
    Programs.assumeInstalled("openssl");
    issue(EC, "server");
    JdkSslContext tls =
        (JdkSslContext)
            SslContextBuilder.forServer(
                    PemFiles.privateKey(folder.resolve("key.pem")),
                    PemFiles.certificates(folder.resolve("cert.pem")))
                .sslProvider(SslProvider.JDK)
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .build();
    server =
        (SSLServerSocket)
            tls.context()
                .getServerSocketFactory()
                .createServerSocket(0, 5, InetAddress.getLoopbackAddress());
    server.setNeedClientAuth(true);
  }

  @AfterEach
  void close() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  private void issue(String keyCommand, String name) throws Exception {
    openssl(keyCommand);
    openssl("req -x509 -key key.pem -out cert.pem -subj /CN=" + name);
  }

  private void openssl(String command) throws Exception {
    String[] words = ("/usr/bin/openssl " + command).split(" ");
    assertThat(new ProcessBuilder(words).directory(folder.toFile()).start().waitFor()).isZero();
  }

  /** Starts a client that tries the server up to three times. */
  private CompletableFuture<WampClient> connect() {
    String url = "rss://127.0.0.1:" + server.getLocalPort();
    return WampClient.connect(
        ClientConfig.builder(List.of(url, url, url), "realm1")
            .trust(TlsTrust.insecure())
            .connectTimeout(Duration.ofMinutes(1))
            .certificate(
                new ClientCertificate(folder.resolve("cert.pem"), folder.resolve("key.pem")))
            .build());
  }

  private static String nameOf(SSLSocket client) throws IOException {
    return client.getSession().getPeerPrincipal().getName();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        EC,
        "genrsa -traditional -out key.pem 2048",
        "genpkey -algorithm RSA -out key.pem",
        "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-384 -out key.pem",
        "genpkey -algorithm ED25519 -out key.pem"
      })
  void theKeyIsUsable(String keyCommand) throws Exception {
    issue(keyCommand, "plant");
    CompletableFuture<WampClient> connecting = connect();

    try (SSLSocket client = (SSLSocket) server.accept()) {
      assertThat(nameOf(client)).isEqualTo("CN=plant");
      connecting.cancel(false);
    }
  }

  @Test
  void eachConnectionUsesTheLatestUsableFiles() throws Exception {
    issue(EC, "old");
    CompletableFuture<WampClient> connecting = connect();

    try (SSLSocket first = (SSLSocket) server.accept()) {
      assertThat(nameOf(first)).isEqualTo("CN=old");
      Files.writeString(folder.resolve("key.pem"), "half written");
    }
    try (SSLSocket second = (SSLSocket) server.accept()) {
      assertThat(nameOf(second)).isEqualTo("CN=old");
      issue(EC, "new");
    }
    try (SSLSocket third = (SSLSocket) server.accept()) {
      assertThat(nameOf(third)).isEqualTo("CN=new");
      connecting.cancel(false);
    }
  }

  @Test
  void anEncryptedKeyIsRefusedWithTheRemedy() throws Exception {
    openssl("genpkey -algorithm ED25519 -aes128 -pass pass:secret -out key.pem");

    assertThatIllegalArgumentException().isThrownBy(this::connect).withMessageContaining("decrypt");
  }
}
