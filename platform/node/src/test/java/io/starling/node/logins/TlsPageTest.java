package io.starling.node.logins;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.TlsTrust;
import io.starling.client.WampClient;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.testing.FullTier;
import io.starling.testing.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Does what {@code docs/tls.md} says, with its own words. */
@FullTier
class TlsPageTest {
  private static final Path PAGE = Path.of("../../docs/tls.md");
  private static final Pattern HEADER = Pattern.compile("proxy_set_header (\\S+) (\\S+);");

  @TempDir private Path directory;

  @Test
  void aCertificateIsMadeAndClientsConnectWithIt() throws Exception {
    Programs.assumeInstalled("openssl");
    Process shell =
        new ProcessBuilder("sh", "-ec", block("sh", 0))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertThat(shell.waitFor()).as(said).isZero();
    Path certificate = directory.resolve("certificate.pem");
    String configuration =
        block("yaml", 0)
            .replace("certificate.pem", certificate.toString())
            .replace("key.pem", directory.resolve("key.pem").toString());

    Node node = start(configuration, "https");
    try (WampClient client =
        WampClient.connect(
                ClientConfig.builder("wss://localhost:" + port(node, "https") + "/ws", "realm1")
                    .trust(TlsTrust.authorities(certificate))
                    .build())
            .join()) {
      assertThat(client.publish(PublishRequest.to("com.example.news").withAcknowledge()).join())
          .isPresent();
    } finally {
      node.drain();
    }
  }

  @Test
  void whatNginxPassesOnBecomesAWebSocket() throws IOException {
    List<String> headers =
        HEADER.matcher(block("nginx", 0)).results().map(TlsPageTest::header).toList();
    assertThat(headers).hasSize(5);
    Node node = start(block("yaml", 1), "http");
    try (Socket nginx = new Socket("127.0.0.1", port(node, "http"))) {
      List<String> request = new ArrayList<>(List.of("GET /ws HTTP/1.1"));
      request.addAll(headers);
      request.add("Sec-WebSocket-Version: 13");
      request.add("Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==");
      request.add("Sec-WebSocket-Protocol: wamp.2.json");
      nginx.getOutputStream().write((String.join("\r\n", request) + "\r\n\r\n").getBytes(UTF_8));

      assertThat(
              new BufferedReader(new InputStreamReader(nginx.getInputStream(), UTF_8)).readLine())
          .startsWith("HTTP/1.1 101 ");
    } finally {
      node.drain();
    }
  }

  /** A header as nginx sends it, with what a client behind it would have. */
  private static String header(MatchResult line) {
    return line.group(1)
        + ": "
        + line.group(2)
            .replace("$http_upgrade", "websocket")
            .replace("$host", "router.example")
            .replace("$remote_addr", "192.0.2.7")
            .replace("$scheme", "https");
  }

  private Node start(String configuration, String listener) throws IOException {
    Path file = Files.writeString(directory.resolve("starling.yaml"), configuration);
    List<String> settings = new ArrayList<>(List.of("node.data-dir=" + directory.resolve("data")));
    for (String name : List.of("http", "admin-http", "raw-tcp", listener)) {
      settings.add("listeners." + name + ".bind=127.0.0.1:0");
    }
    return Node.start(
        Configurations.load(ConfigurationSources.none().withFile(file).withSettings(settings)),
        "test");
  }

  private static int port(Node node, String listener) {
    String address = node.listeners().get(listener).getFirst();
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }

  private static String block(String language, int number) throws IOException {
    return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
        .matcher(Files.readString(PAGE))
        .results()
        .toList()
        .get(number)
        .group(1);
  }
}
