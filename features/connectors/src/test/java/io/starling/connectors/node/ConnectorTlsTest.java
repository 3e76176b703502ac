package io.starling.connectors.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.transport.tls.SelfSigned;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Connectors against the JDK's HTTPS server, which requires a client certificate. */
@Timeout(120)
@FullTier
class ConnectorTlsTest {

  private static final String CA = "ca: {secret: service-certificate}";

  @TempDir private static Path directory;
  private static HttpsServer service;
  private static TestNode node;
  private static WampClient root;
  private static WampClient client;

  @BeforeAll
  static void start() throws IOException, GeneralSecurityException {
    StringBuilder secrets = new StringBuilder();
    SelfSigned own = identity("service", secrets);
    SelfSigned ann = identity("ann", secrets);
    identity("bob", secrets);
    JdkSslContext tls =
        (JdkSslContext)
            SslContextBuilder.forServer(own.key(), own.certificate())
                .trustManager(ann.certificate())
                .sslProvider(SslProvider.JDK)
                .build();
    service = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    service.setHttpsConfigurator(
        new HttpsConfigurator(tls.context()) {
          @Override
          public void configure(HttpsParameters connection) {
            SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
            parameters.setNeedClientAuth(true);
            connection.setSSLParameters(parameters);
          }
        });
    service.createContext("/", ConnectorTlsTest::respondWithSubject);
    service.start();
    node =
        TestNode.start(
            directory,
            "realms: [{uri: shop, security_enabled: false}]\n"
                + "outbound: {allow: [127.0.0.1/32]}\nsecrets:\n"
                + secrets);
    root = node.administrator();
    client = node.join("shop", Authentication.anonymous());
  }

  @AfterAll
  static void stop() {
    node.close();
    service.stop(0);
  }

  /** Creates an identity, and adds its named secrets to the configuration. */
  private static SelfSigned identity(String name, StringBuilder secrets)
      throws IOException, GeneralSecurityException {
    SelfSigned made = SelfSigned.make("CN=" + name, Duration.ofDays(1), List.of("127.0.0.1"));
    secrets.append(secret(name + "-certificate", "CERTIFICATE", made.certificate().getEncoded()));
    secrets.append(secret(name + "-key", "PRIVATE KEY", made.key().getEncoded()));
    return made;
  }

  private static String secret(String name, String label, byte[] der) throws IOException {
    String base64 = Base64.getMimeEncoder().encodeToString(der);
    String pem = "-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n";
    Path file = Files.writeString(directory.resolve(name), pem);
    return "  " + name + ": {file: '" + file + "', realms: [shop]}\n";
  }

  private static void respondWithSubject(HttpExchange exchange) throws IOException {
    try (exchange) {
      String subject = ((HttpsExchange) exchange).getSSLSession().getPeerPrincipal().getName();
      exchange.getResponseHeaders().set("Content-Type", "text/plain");
      exchange.sendResponseHeaders(200, subject.length());
      exchange.getResponseBody().write(subject.getBytes(UTF_8));
    }
  }

  private static String presenting(String certificate, String key) {
    return "certificate: {secret: " + certificate + "-certificate}, key: {secret: " + key + "-key}";
  }

  private static void load(String name, String tls) {
    String document =
        "{name: %s, base_url: 'https://127.0.0.1:%d', retries: 0, tls: {%s}, procedures: [{uri: com.%1$s}]}"
            .formatted(name, service.getAddress().getPort(), tls);
    root.call("starling.connector.load", "shop", document).join();
  }

  @Test
  void eachConnectorPresentsOnlyItsOwnCertificate() {
    load("ann", CA + ", " + presenting("ann", "ann"));
    load("bob", CA + ", " + presenting("bob", "bob"));
    load("none", CA);

    assertThat(client.call("com.ann").join().value()).isEqualTo("CN=ann");
    assertThat(List.of("com.bob", "com.none"))
        .map(procedure -> TestNode.outcome(client, procedure))
        .allMatch(error -> error.contains("unavailable") || error.contains("network_failure"));
  }

  @Test
  void aServiceWithAnUnknownAuthorityGetsNoRequest() {
    load("wary", presenting("ann", "ann"));

    assertThat(TestNode.outcome(client, "com.wary")).contains("wamp.error.unavailable");
  }

  @Test
  void aKeyOfAnotherCertificateIsRefusedAtOnce() {
    assertThatThrownBy(() -> load("mixed", CA + ", " + presenting("ann", "bob")))
        .hasMessageContaining("does not match the certificate");
  }
}
