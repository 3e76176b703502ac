package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.kit.testing.HttpAdmin;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.TestNode;
import io.starling.testing.QuickTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a whole node adds to its features, which have the tests of their own in their modules. */
@Timeout(60)
@QuickTier
class ServedFeaturesTest {

  @TempDir private static Path directory;

  /** Has a port, and does not listen. */
  private static SocketChannel away;

  private static TestNode node;

  @BeforeAll
  static void start() throws IOException {
    away = SocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    Path specification =
        Files.writeString(
            directory.resolve("api.json"),
            """
            {"id": "shop", "realm_uri": "com.shop", "versions": {"1": {"base_path": "/", "paths": {
              "/things/:name": {"get": {"action": {"type": "static", "body": "x"}}},
              "/secure": {"schemes": ["https"], "get": {"action": {"type": "static"}}}}}}}
            """);
    node =
        TestNode.start(
            directory,
            """
              behind: {type: http, bind: "127.0.0.1:0", trusted-proxies: [127.0.0.0/8],
                       forwarded-header: forwarded}
            realms: [{uri: com.shop, security_enabled: false}]
            gateway: {specifications: ["%s"]}
            agents: {servers: {away: {url: "http://127.0.0.1:%d/mcp", realm: com.shop}}}
            """
                .formatted(specification, away.socket().getLocalPort()));
  }

  @AfterAll
  static void stop() throws IOException {
    node.close();
    away.close();
  }

  @Test
  void whatTheyMeasureIsInTheMetrics() {
    HttpApi http = new HttpApi(node.node().listeners());
    assertThat(http.told("GET", "/things/tea", "")).isEqualTo("204");
    assertThat(
            http.told(
                "POST",
                "/mcp/com.shop",
                "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"initialize\", \"params\": {}}",
                "Accept",
                "application/json, text/event-stream"))
        .startsWith("200 ");

    assertThat(HttpAdmin.basic(node.node().listeners(), null, "", "").get("/metrics").body())
        .contains(
            "starling_gateway_requests_total{api=\"shop\",path=\"/things/:name\",realm=\"com.shop\",status=\"2xx\"}"
                + " 1.0",
            "starling_gateway_request_seconds_count{api=\"shop\",path=\"/things/:name\",realm=\"com.shop\"}"
                + " 1",
            "starling_agents_requests_total{method=\"initialize\"} 1.0",
            "starling_agents_sessions 1.0",
            "starling_agents_server_up{server=\"away\"} 0.0");
  }

  @Test
  void whatIsWrongWithThemIsInTheStatusAmongTheAlarmsAndInTheMetrics() {
    WampClient admin = node.administrator();

    await()
        .until(
            () ->
                String.valueOf(admin.call("starling.node.status").join().value())
                    .contains("agents.servers.away cannot be called"));
    assertThat(String.valueOf(admin.call("starling.alarm.list").join().value()))
        .contains("name=tool_server_away, subject=away, severity=warning, raised_at=");
    assertThat(HttpAdmin.basic(node.node().listeners(), null, "", "").get("/metrics").body())
        .contains("starling_alarm{name=\"tool_server_away\",subject=\"away\"} 1.0");
  }

  @Test
  void listenersBelieveTheHeaderOfTheirProxy() {
    HttpApi behind =
        new HttpApi(Map.of("http", List.of(node.node().listeners().get("behind").getFirst())));

    assertThat(behind.told("GET", "/secure", "", "Forwarded", "for=192.0.2.7;proto=https"))
        .isEqualTo("204");
    assertThat(behind.told("GET", "/secure", "", "X-Forwarded-Proto", "https")).startsWith("404 ");
  }
}
