package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.testing.FullTier;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.SocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which proxies and headers a listener trusts to report the address of a client. */
@FullTier
class ProxiedAddressTest extends ListenerFixture {

  private static ProxySettings trusting(String block, boolean proxyProtocol) {
    return new ProxySettings(
        TestNode.addressesOf(block),
        proxyProtocol ? ProxySettings.Header.REQUIRED : ProxySettings.Header.OFF);
  }

  @Test
  void proxyHeaderComesBeforeTheHandshake() throws IOException {
    SocketAddress raw =
        node.open(Listener.rawTcp("raw", ANY).withProxies(trusting("127.0.0.0/8", true)));
    try (TestClient client = TestClient.plain(raw, false, SerializerFormat.JSON)) {
      client.out.write("PROXY TCP4 192.0.2.7 192.0.2.8 4711 80\r\n".getBytes("US-ASCII"));
      client.shakeHands(15).join();
    }
    try (TestClient client = TestClient.plain(raw, false, SerializerFormat.JSON)) {
      client.out.write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes("US-ASCII"));
      client.isAtEnd();
    }
    await().until(() -> node.count(TransportCounter.HANDSHAKES_FAILED_PROXY) == 1);
  }

  @Test
  void proxyHeaderOfAStrangerIsRefused() throws IOException {
    SocketAddress raw =
        node.open(Listener.rawTcp("raw", ANY).withProxies(trusting("10.0.0.0/8", true)));
    try (TestClient client = TestClient.plain(raw, false, SerializerFormat.JSON)) {
      client.isAtEnd();
    }
    assertThat(node.count(TransportCounter.HANDSHAKES_FAILED_PROXY)).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.0/8, X-Forwarded-For: 192.0.2.7, 192.0.2.7",
    "127.0.0.0/8, 'X-Forwarded-For: 6.6.6.6, 192.0.2.7', 192.0.2.7",
    "127.0.0.0/8, 'X-Forwarded-For: 192.0.2.7, 127.0.0.9', 192.0.2.7",
    "127.0.0.0/8, 'Forwarded: for=\"[2001:db8::1]:80\";proto=https', 2001:db8:0:0:0:0:0:1",
    "127.0.0.0/8, Forwarded: for=_hidden, 127.0.0.1",
    "10.0.0.0/8, X-Forwarded-For: 192.0.2.7, 127.0.0.1"
  })
  void forwardedAddressesCountFromTrustedProxies(String trusted, String header, String address)
      throws IOException {
    assertThat(who(trusting(trusted, false), header)).isEqualTo(address);
  }

  /** The address that requests with some headers come from, in the eyes of a listener. */
  private String who(ProxySettings proxies, String headers) throws IOException {
    HttpRoutes routes = new HttpRoutes();
    routes.add(
        HttpMethod.GET,
        "/who",
        exchange -> exchange.respond(HttpResponseStatus.OK, String.valueOf(exchange.address())));
    SocketAddress http = node.open(Listener.adminHttp("http", routes, ANY).withProxies(proxies));
    try (TestClient client = client(http)) {
      String head = client.http("GET /who HTTP/1.1\r\nHost: x\r\n" + headers + "\r\n\r\n");
      int length = Integer.parseInt(TestClient.header(head, "content-length"));
      return new String(client.in.readNBytes(length), "US-ASCII");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "EITHER, for=192.0.2.7, 192.0.2.7, 192.0.2.7",
    "EITHER, for=6.6.6.6, 192.0.2.7, Forwarded and X-Forwarded-For name different clients",
    "EITHER, for=_hidden, 192.0.2.7, Forwarded and X-Forwarded-For name different clients",
    "FORWARDED, for=192.0.2.7, 6.6.6.6, 192.0.2.7",
    "X_FORWARDED_FOR, for=6.6.6.6, 192.0.2.7, 192.0.2.7",
    "X_FORWARDED_FOR, for=6.6.6.6, '', 127.0.0.1"
  })
  void aClientBehindAProxyDoesNotChooseItsAddress(
      ProxySettings.Way way, String forwarded, String forwardedFor, String found)
      throws IOException {
    assertThat(
            who(
                new ProxySettings(
                    TestNode.addressesOf("127.0.0.0/8"), ProxySettings.Header.OFF, way),
                "Forwarded: " + forwarded + "\r\nX-Forwarded-For: " + forwardedFor))
        .contains(found);
  }
}
