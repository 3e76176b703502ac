package io.starling.distribution.logins;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.testing.LongTier;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that has just started, to which all clients come back at once. */
@Timeout(300)
@LongTier
class CrowdedLoginsTest {

  private static final int CLIENTS = 400;

  /** The memory for logins is that of a node with 128 MiB. */
  private static final String CONFIGURATION =
      """
      node: {data-dir: "%s/data"}
      limits: {hello-timeout: 2m}
      security: {hashing-threads: 1, pbkdf-iterations: 4096, waiting-size: 4MiB}
      listeners:
        http: {bind: "127.0.0.1:0"}
        admin-http: {bind: "127.0.0.1:0"}
        raw-tcp: {bind: "127.0.0.1:0"}
      realms:
        - uri: com.example
          authmethods: [ticket]
          users: [{username: ann, password: open sesame}]
          sources: [{usernames: all, authmethod: ticket}]
        - uri: com.example.decided
          authmethods: [password]
          sources: [{usernames: all, authmethod: password}]
          dynamic_authenticator: {procedure: com.example.login, authmethods: [password]}
      """;

  @TempDir private Path directory;
  private Node node;

  @BeforeEach
  void start() throws IOException {
    Path file = directory.resolve("starling.yaml");
    Files.writeString(file, CONFIGURATION.formatted(directory));
    node = Node.start(Configurations.load(ConfigurationSources.none().withFile(file)), "test");
  }

  @AfterEach
  void stop() {
    node.drain();
  }

  /** A client by a raw socket with JSON, one message at a time. */
  private static final class Client implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    Client(String address) throws IOException {
      URI uri = URI.create("tcp://" + address);
      socket = new Socket(uri.getHost(), uri.getPort());
      socket.setTcpNoDelay(true); // Otherwise each message waits 40 ms after its length.
      in = new DataInputStream(socket.getInputStream());
      out = new DataOutputStream(socket.getOutputStream());
      out.writeInt(0x7FF10000);
      assertThat(in.readInt() >>> 24).isEqualTo(0x7F);
    }

    void say(String message) throws IOException {
      byte[] text = message.getBytes(UTF_8);
      out.writeInt(text.length);
      out.write(text);
    }

    String hear() throws IOException {
      return new String(in.readNBytes(in.readInt()), UTF_8);
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  @Test
  void allAreLetInAndNoneIsAborted() throws IOException {
    List<Client> clients = new ArrayList<>();
    try {
      for (int i = 0; i < CLIENTS; i++) {
        Client client = new Client(node.listeners().get("raw-tcp").getFirst());
        clients.add(client);
        client.say(
            """
            [1, "com.example",
             {"roles": {"caller": {}}, "authmethods": ["ticket"], "authid": "ann"}]
            """);
        assertThat(client.hear()).startsWith("[4,");
      }

      for (Client client : clients) {
        client.say("[5, \"open sesame\", {}]");
      }

      for (Client client : clients) {
        assertThat(client.hear()).startsWith("[2,");
      }
    } finally {
      for (Client client : clients) {
        client.close();
      }
    }
  }

  @Test
  void requestsOfHttpAreToldToTryAgainWhileNobodyDecides() throws Exception {
    String credentials = Base64.getEncoder().encodeToString("ann:open sesame".getBytes(UTF_8));
    URI agents =
        URI.create(
            "http://" + node.listeners().get("http").getFirst() + "/mcp/com.example.decided");
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> response =
          client.send(
              HttpRequest.newBuilder(agents)
                  .header("Authorization", "Basic " + credentials)
                  .POST(HttpRequest.BodyPublishers.ofString("{}"))
                  .build(),
              HttpResponse.BodyHandlers.ofString());

      assertThat(response.statusCode()).isEqualTo(503);
      assertThat(response.headers().firstValue("Retry-After")).contains("1");
      assertThat(response.body()).contains("try again later");
    }
  }
}
