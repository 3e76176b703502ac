package io.starling.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.starling.events.testing.EventNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Timeout(180)
@FullTier
class ReportCommandTest {

  private static final String MARKER = "confidential-marker";

  private static final String SECRET_URLS =
      """
      outbound: {allow: [127.0.0.1/32]}
      agents:
        servers:
          echo: {url: "http://127.0.0.1:%d/%2$s/mcp?k=%2$s", realm: shop}
      http-bridge:
        endpoints: [{type: webhook, path: /%2$s, realm: shop, role: site, public: true, topic: com.hook}]
      """;

  @TempDir private Path folder;
  private HttpServer server;

  @BeforeEach
  void startFailingServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(500, 0);
            String body = "Cannot POST " + exchange.getRequestURI();
            exchange.getResponseBody().write(body.getBytes(UTF_8));
          }
        });
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  private static Map<String, String> unzip(Path file) throws IOException {
    Map<String, String> entries = new TreeMap<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        entries.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
      }
    }
    return entries;
  }

  @Test
  void aReportCoversAllNodesWithoutSecretsOrPayloads() throws IOException {
    Path file = folder.resolve("report.zip");
    try (EventNode a = new EventNode(folder, "a", "").start();
        EventNode b =
            new EventNode(folder, "b", SECRET_URLS.formatted(server.getAddress().getPort(), MARKER))
                .start(a)) {
      new EventNode(folder, "c", "").start(a).stop();
      b.publish("com.single", MARKER);
      LoggerFactory.getLogger(getClass())
          .atError()
          .addKeyValue("realm", "shop")
          .addKeyValue("error", MARKER)
          .setCause(new IllegalStateException(MARKER, new IOException(MARKER)))
          .log("a partner said {}", MARKER);
      LoggerFactory.getLogger("org.example.Library").error(MARKER);
      await().until(() -> b.run("alarm list --json").out().contains("Cannot POST"));
      assertThat(b.run("alarm list --json").out()).doesNotContain(MARKER);

      await()
          .untilAsserted(
              () -> {
                Files.deleteIfExists(file);
                a.done("report " + file);
                assertThat(unzip(file))
                    .containsKeys(
                        "node-a/log.txt",
                        "node-b/log.txt",
                        "node-b/status.json",
                        "node-b/configuration.yaml");
                assertThat(unzip(file).get("alarms.json")).contains("node_down");
              });

      assertThat(a.run("report " + file).code()).isEqualTo(ExitCode.FAILED);
      assertThat(a.runAs("reader", "report " + folder.resolve("other")).err())
          .contains("nothing could be collected");
    }
    Map<String, String> report = unzip(file);
    assertThat(report.get("missing.txt")).contains("node c did not answer");
    assertThat(report.get("node-b/versions.txt")).contains("starling: test");
    assertThat(report.get("node-b/threads.txt")).contains("starling-lookout");
    assertThat(report.get("node-b/log.txt"))
        .contains("a partner said {} realm=shop error=(omitted)", "java.io.IOException");
    assertThat(report.toString()).doesNotContain(MARKER, "Cannot POST", "0123456789abcdef");
  }
}
