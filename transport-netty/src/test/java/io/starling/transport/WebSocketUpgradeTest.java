package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import io.starling.transport.http.HttpSettings;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The HTTP request that opens a WebSocket: its headers, subprotocols and origin. */
@FullTier
class WebSocketUpgradeTest extends ListenerFixture {

  private static final String UPGRADE =
      """
      GET /ws HTTP/1.1\r
      Host: localhost\r
      Upgrade: websocket\r
      Connection: Upgrade\r
      Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r
      Sec-WebSocket-Version: 13\r
      Sec-WebSocket-Protocol: wamp.2.json\r
      \r
      """;

  @ParameterizedTest
  @CsvSource({
    "GET /ws, GET /ws, 101",
    "GET /ws, GET /nowhere, 404",
    "GET /ws, POST /ws, 405",
    "HTTP/1.1, HTTP/1.0, 426",
    "Upgrade: websocket, X: y, 426",
    "Connection: Upgrade, Connection: close, 426",
    "Version: 13, Version: 8, 426",
    "dGhlIHNhbXBsZSBub25jZQ==, short, 400",
    "dGhlIHNhbXBsZSBub25jZQ==, dGhlIHNhbXBsZSBub25jZQ!!, 400",
    "wamp.2.json, wamp.2.nothing, 400",
    "Sec-WebSocket-Protocol, X-Protocol, 400",
    "Connection: Upgrade, 'Connection: keep-alive, uPgRaDe', 101",
    "wamp.2.json, 'foo, wamp.2.cbor', 101"
  })
  void upgradeIsJudged(String part, String instead, String status) throws IOException {
    try (TestClient client = client(http())) {
      assertThat(status(client.http(UPGRADE.replace(part, instead)))).isEqualTo(status);
    }
  }

  @Test
  void upgradeIsAcceptedAsTheStandardSays() throws IOException {
    try (TestClient client = client(http())) {
      String head =
          client.upgrade(
              "wamp.2.nothing, wamp.2.msgpack, wamp.2.json",
              "Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits\r\n");
      assertThat(TestClient.header(head, "Sec-WebSocket-Accept"))
          .isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
      assertThat(TestClient.header(head, "Sec-WebSocket-Protocol")).isEqualTo("wamp.2.msgpack");
      assertThat(TestClient.header(head, "Sec-WebSocket-Extensions"))
          .isEqualTo("permessage-deflate");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'wamp.2.msgpack, wamp.2.json', wamp.2.msgpack",
    "'wamp.2.json, wamp.2.msgpack', wamp.2.json",
    "'wamp.2.nothing, wamp.2.cbor', wamp.2.cbor",
    "'wamp.2.nothing, mqtt',"
  })
  void t110_clientsPreferenceCountsAndUnknownOffersAreRefused(String offer, String chosen)
      throws IOException {
    try (TestClient client = client(http())) {
      String head = client.http(UPGRADE.replace("wamp.2.json", offer));
      assertThat(status(head)).isEqualTo(chosen == null ? "400" : "101");
      if (chosen != null) {
        assertThat(TestClient.header(head, "Sec-WebSocket-Protocol")).isEqualTo(chosen);
      }
    }
  }

  @Test
  void originsAreChecked() throws IOException {
    HttpSettings some =
        HttpSettings.DEFAULT.withPages(
            List.of("https://*.example.com", "http://localhost:8080"),
            HttpSettings.Strangers.CHOSEN);
    SocketAddress address = node.open(Listener.http("http", ANY).withHttp(some));
    for (String good : List.of("https://a.example.com", "HTTPS://A.b.Example.COM")) {
      try (TestClient client = client(address)) {
        assertThat(status(client.upgrade("wamp.2.json", "Origin: " + good + "\r\n")))
            .isEqualTo("101");
      }
    }
    for (String bad :
        List.of(
            "https://example.com", "http://a.example.com", "https://a.example.com.evil", "null")) {
      try (TestClient client = client(address)) {
        assertThat(status(client.upgrade("wamp.2.json", "Origin: " + bad + "\r\n")))
            .isEqualTo("403");
      }
    }
  }

  @Test
  void helloMayComeRightBehindTheUpgrade() throws IOException {
    try (TestClient client = client(http())) {
      byte[] hello = client.frame("[1,\"realm1\",{\"roles\":{\"caller\":{}}}]".getBytes("UTF-8"));
      client.out.write(UPGRADE.getBytes("US-ASCII"));
      client.out.write(hello);
      client.out.flush();
      assertThat(status(client.http(""))).isEqualTo("101");
      client.receive(io.starling.wamp.message.Welcome.class);
    }
  }
}
