package io.starling.transport;

import static io.starling.transport.TestIdentity.pem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.starling.testing.FullTier;
import io.starling.transport.tls.ClientTrust;
import io.starling.transport.tls.TlsSettings;
import io.starling.transport.tls.TlsSettings.ClientCertificates;
import io.starling.transport.tls.TlsSettings.Engine;
import io.starling.transport.tls.TlsSettings.Version;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Revocation lists on a listener. All lists here are overdue, which must lock no client out. */
@FullTier
class RevocationTest {

  private final TestIdentity root = TestIdentity.root("root");
  private final TestIdentity stolen = root.issue("stolen");
  private final TestIdentity honest = root.issue("honest");

  @AutoClose private final TestNode node = TestNode.start();
  @TempDir private Path directory;
  private InetSocketAddress address = (InetSocketAddress) TestNode.ANY_PORT;

  RevocationTest() throws Exception {}

  @BeforeEach
  void writeFiles() throws Exception {
    TestIdentity server = root.issue("server");
    write("server.crt", pem(server.certificate()));
    write("server.key", pem(new JcaPKCS8Generator(server.keys().getPrivate(), null)));
    write("trust.pem", pem(root.certificate()));
    write("revoked.crl", pem(root.revoke()));
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(directory.resolve(file), text);
  }

  private TlsSettings settings() {
    return TlsSettings.of(directory.resolve("server.crt"), directory.resolve("server.key"))
        .withClients(ClientCertificates.REQUIRED, directory.resolve("trust.pem"))
        .withRevocationList(directory.resolve("revoked.crl"))
        .withReloadInterval(Duration.ZERO);
  }

  private void open(TlsSettings tls) {
    address = (InetSocketAddress) node.open(Listener.rawTcp("devices", address).withTls(tls));
  }

  /** Returns a client that resumes its TLS sessions, and presents the certificates of a chain. */
  private static SSLContext client(TestIdentity... chain) throws Exception {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    Certificate[] shown =
        Arrays.stream(chain).map(TestIdentity::certificate).toArray(Certificate[]::new);
    store.setKeyEntry("own", chain[0].keys().getPrivate(), new char[0], shown);
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        keys.getKeyManagers(), InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
    return context;
  }

  private TestClient join(SSLContext client) throws IOException {
    SSLSocket socket =
        (SSLSocket) client.getSocketFactory().createSocket(address.getAddress(), address.getPort());
    try {
      return TestClient.over(socket, address, false, SerializerFormat.JSON).shakeHands(15).join();
    } catch (IOException refused) {
      socket.close();
      throw refused;
    }
  }

  private boolean isLetIn(SSLContext client) {
    try (TestClient _ = join(client)) {
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  @ParameterizedTest
  @CsvSource({"JDK, TLS_1_3", "JDK, TLS_1_2", "OPENSSL, TLS_1_3"})
  void newListClosesAndRefusesOnlyTheRevokedClient(Engine engine, Version version)
      throws Exception {
    assumeTrue(engine == Engine.JDK || OpenSsl.isAvailable());
    open(settings().withEngine(engine).withVersions(Set.of(version)));
    SSLContext thief = client(stolen);
    try (TestClient revoked = join(thief);
        TestClient other = join(client(honest))) {
      write("revoked.crl", pem(root.revoke(stolen)));

      node.transport.reloadCertificates();

      assertThat(revoked.isAtEnd()).isTrue();
      other.subscribe("com.example.topic");
    }
    assertThat(isLetIn(thief)).isFalse();
    assertThat(isLetIn(client(honest))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void revokedAuthorityTakesItsCertificatesAlong(boolean isTrustedItself) throws Exception {
    TestIdentity factory = root.issueAuthority("factory");
    TestIdentity device = factory.issue("device");
    if (isTrustedItself) {
      write("trust.pem", pem(factory.certificate(), root.certificate()));
    }
    SSLContext client = isTrustedItself ? client(device) : client(device, factory);
    open(settings());
    assertThat(isLetIn(client)).isTrue();

    write("revoked.crl", pem(root.revoke(factory)));
    node.transport.reloadCertificates();

    assertThat(isLetIn(client)).isFalse();
  }

  /** One test for all engines and versions, because it waits for a real certificate to expire. */
  @Test
  void expiredCertificateCannotResumeItsSession() throws Exception {
    List<InetSocketAddress> listeners = new ArrayList<>();
    for (Engine engine : OpenSsl.isAvailable() ? Engine.values() : new Engine[] {Engine.JDK}) {
      for (Version version : Version.values()) {
        TlsSettings tls =
            settings().withRevocationList(null).withEngine(engine).withVersions(Set.of(version));
        listeners.add(
            (InetSocketAddress)
                node.open(Listener.rawTcp(engine + "-" + version, address).withTls(tls)));
      }
    }
    Instant end = Instant.now().plusSeconds(10);
    SSLContext expiring = client(root.issueUntil("expiring", end));
    SSLContext lasting = client(honest);
    assertThat(admitting(listeners, expiring)).isEqualTo(listeners);
    assertThat(admitting(listeners, lasting)).isEqualTo(listeners);

    await().until(() -> Instant.now().isAfter(end));

    assertThat(admitting(listeners, lasting)).isEqualTo(listeners);
    assertThat(admitting(listeners, expiring)).isEmpty();
    assertThat(admitting(listeners, lasting)).isEqualTo(listeners);
  }

  private List<InetSocketAddress> admitting(List<InetSocketAddress> listeners, SSLContext client) {
    List<InetSocketAddress> admitting = new ArrayList<>();
    for (InetSocketAddress listener : listeners) {
      address = listener;
      if (isLetIn(client)) {
        admitting.add(listener);
      }
    }
    return admitting;
  }

  @Test
  void halfWrittenAuthoritiesLockNoClientOut() throws Exception {
    open(settings().withRevocationList(null));
    String both = pem(TestIdentity.root("next").certificate(), root.certificate());
    write("trust.pem", both.substring(0, both.length() - 100));

    assertThatThrownBy(node.transport::reloadCertificates).hasMessageContaining("incomplete");

    assertThat(isLetIn(client(honest))).isTrue();
  }

  @Test
  void brokenFilesUndoNoRevocationAndHoldNoneBack() throws Exception {
    open(settings());
    write("server.crt", "broken");
    Files.write(directory.resolve("revoked.crl"), root.revoke(stolen).getEncoded());
    assertThatThrownBy(node.transport::reloadCertificates).hasMessageContaining("server.crt");
    assertThat(isLetIn(client(stolen))).isFalse();
    assertThat(node.transport.revocationProblems()).isEmpty();

    Files.delete(directory.resolve("revoked.crl"));
    assertThatThrownBy(node.transport::reloadCertificates).isInstanceOf(IOException.class);

    assertThat(node.transport.revocationProblems().get("devices")).contains("revoked.crl");
    assertThat(isLetIn(client(stolen))).isFalse();
    assertThat(isLetIn(client(honest))).isTrue();
  }

  /** The list in use is three days old, and has the number 5. */
  @ParameterizedTest
  @CsvSource({"4, 0", "4, 5", "2, 4"})
  void olderListUndoesNoRevocationAndIsReportedUntilItIsReplaced(int ageDays, int number)
      throws Exception {
    write("revoked.crl", pem(root.revoke(3, 5, stolen)));
    open(settings());

    write("revoked.crl", pem(root.revoke(ageDays, number)));
    assertThatThrownBy(node.transport::reloadCertificates).isInstanceOf(IOException.class);

    assertThat(isLetIn(client(stolen))).isFalse();
    assertThat(node.transport.revocationProblems().get("devices"))
        .contains("revoked.crl lacks list 5 of CN=root");

    write("revoked.crl", pem(root.revoke(3, 6)));
    node.transport.reloadCertificates();

    assertThat(isLetIn(client(stolen))).as("a newer list can lift a revocation").isTrue();
    assertThat(node.transport.revocationProblems()).isEmpty();
  }

  @Test
  void missingListStaysInUseWhileItsAuthorityIsTrusted() throws Exception {
    TestIdentity other = TestIdentity.root("other");
    TestIdentity lost = other.issue("lost");
    write("trust.pem", pem(root.certificate(), other.certificate()));
    write("revoked.crl", pem(root.revoke(), other.revoke(lost)));
    open(settings());

    write("revoked.crl", pem(root.revoke(stolen)));
    assertThatThrownBy(node.transport::reloadCertificates).hasMessageContaining("CN=other");

    assertThat(isLetIn(client(lost))).isFalse();
    assertThat(isLetIn(client(stolen))).isFalse();
    write("trust.pem", pem(root.certificate()));
    node.transport.reloadCertificates();
    assertThat(node.transport.revocationProblems()).isEmpty();
  }

  @Test
  void unusableListIsRefusedWithItsCause() throws Exception {
    String list = pem(root.revoke(stolen));

    assertRefused("", "it is empty");
    assertRefused(pem(root.certificate()), "has no revocation list in PEM or DER format");
    assertRefused(list + list.substring(0, 100), "has a damaged block");
    assertRefused(pem(TestIdentity.root("root").revoke()), "that no certificate authority in");
  }

  private void assertRefused(String list, String cause) throws IOException {
    write("revoked.crl", list);
    assertThatThrownBy(
            () ->
                ClientTrust.read(directory.resolve("trust.pem"), directory.resolve("revoked.crl")))
        .hasMessageContaining("revoked.crl")
        .hasMessageContaining(cause);
  }
}
