package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.router.port.Limits;
import io.starling.testing.FullTier;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.limits.ConnectionLimits;
import io.starling.transport.metrics.TransportCounter;
import io.starling.transport.tls.TlsSettings;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits on the number of connections apply to every protocol, from the accept. */
@FullTier
class ConnectionCountsTest extends ListenerFixture {

  private static final String LIVE = "GET /live HTTP/1.1\r\nHost: localhost\r\n\r\n";

  private final HttpRoutes routes =
      new HttpRoutes().add(HttpMethod.GET, "/live", it -> it.respond(HttpResponseStatus.OK, ""));
  private final List<TestClient> clients = new ArrayList<>();

  @AfterEach
  void disconnect() {
    clients.forEach(TestClient::close);
  }

  private void limit(ConnectionLimits limits) {
    restart(Limits.DEFAULT, TransportSettings.DEFAULT.with(limits));
  }

  private TestClient connect(SocketAddress address) throws IOException {
    clients.add(client(address));
    return clients.getLast();
  }

  @Test
  void anHttpRequestBeyondTheLimitOfItsAddressIsRefused() throws Exception {
    limit(ConnectionLimits.DEFAULT.withPerAddress(1));
    SocketAddress address = node.open(Listener.http("http", ANY).withRoutes(routes));
    TestClient first = connect(address);
    assertThat(status(first.http(LIVE))).isEqualTo("200");

    try (TestClient second = node.connectAndSend(address, LIVE)) {
      assertThat(status(second.http(""))).isEqualTo("503");
      assertThat(second.isAtEnd()).isTrue();
    }
    assertThat(status(first.http(LIVE))).isEqualTo("200");
  }

  @ParameterizedTest
  @CsvSource({"2, 0", "0, 2"})
  void healthChecksPassWhileClientsExceedALimit(int total, int perAddress) throws IOException {
    limit(ConnectionLimits.DEFAULT.withTotal(total).withPerAddress(perAddress));
    SocketAddress address = http();
    SocketAddress admin =
        node.transport
            .open(Listener.adminHttp("admin", routes, ANY), ListenerPurpose.ADMINISTRATION)
            .getFirst();
    for (int i = 0; i < 50; i++) {
      connect(address);
    }
    await().until(() -> refused() == 48);

    assertThat(status(connect(admin).http(LIVE))).isEqualTo("200");

    for (int i = 0; i < 50; i++) {
      connect(admin);
    }
    await("the reserve is small").until(() -> refused() > 48 + 30);
  }

  @Test
  void scrapersThatKeepTheirConnectionsCannotUseUpTheReserve() throws IOException {
    limit(ConnectionLimits.DEFAULT.withTotal(1));
    SocketAddress admin =
        node.transport
            .open(Listener.adminHttp("admin", routes, ANY), ListenerPurpose.ADMINISTRATION)
            .getFirst();
    TestClient withinLimit = connect(admin);
    assertThat(status(withinLimit.http(LIVE))).isEqualTo("200");
    assertThat(status(withinLimit.http(LIVE))).isEqualTo("200");

    for (int i = 0; i < 2 * ConnectionGate.RESERVED; i++) {
      TestClient scraper = connect(admin);
      assertThat(scraper.http(LIVE)).containsIgnoringCase("connection: close");
      assertThat(scraper.isAtEnd()).isTrue();
    }
  }

  private long refused() {
    return node.count(TransportCounter.CONNECTIONS_REFUSED_TOTAL)
        + node.count(TransportCounter.CONNECTIONS_REFUSED_ADDRESS);
  }

  @Test
  void changedLimitsApplyToNewConnectionsOnly() throws IOException {
    SocketAddress address = node.open(Listener.http("http", ANY).withRoutes(routes));
    TestClient first = connect(address);
    first.http(LIVE);

    node.transport.limitConnections(ConnectionLimits.DEFAULT.withTotal(1));
    assertThatThrownBy(() -> connect(address).http(LIVE)).isInstanceOf(IOException.class);
    assertThat(status(first.http(LIVE))).isEqualTo("200");

    node.transport.limitConnections(ConnectionLimits.DEFAULT);
    assertThat(status(connect(address).http(LIVE))).isEqualTo("200");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void silentConnectionsBeyondTheLimitOfTheirAddressAreClosed(boolean hasTls, @TempDir Path folder)
      throws IOException {
    limit(ConnectionLimits.DEFAULT.withPerAddress(2));
    Listener plain = Listener.http("http", ANY);
    SocketAddress address =
        node.open(hasTls ? plain.withTls(TlsSettings.development(folder)) : plain);

    for (int i = 0; i < 50; i++) {
      connect(address);
    }

    // The handshake timeout would close all of them after ten seconds.
    await()
        .atMost(Duration.ofSeconds(9))
        .until(() -> node.count(TransportCounter.CONNECTIONS_CLOSED) == 48);
    assertThat(node.count(TransportCounter.CONNECTIONS_REFUSED_ADDRESS)).isEqualTo(48);
  }
}
