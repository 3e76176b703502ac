package io.starling.distribution.entrances;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.testing.FullTier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What scripts of web pages get from a node on the machine of whoever looks at them. */
@Timeout(60)
@FullTier
class WebPagesTest {

  private static final String SHOP = "https://shop.example";
  private static final String MINE = "http://localhost:3000";

  @TempDir private Path directory;
  private Node node;

  @AfterEach
  void stop() {
    node.drain();
  }

  private void develop(String... settings) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "node.data-dir=" + directory.resolve("data"),
                "listeners.http.bind=127.0.0.1:0",
                "listeners.admin-http.bind=127.0.0.1:0",
                "listeners.raw-tcp.bind=127.0.0.1:0"));
    all.addAll(List.of(settings));
    node = Node.start(Configurations.load(ConfigurationSources.none().withSettings(all)), "test");
  }

  private void configure(String origins) throws IOException {
    Path file = directory.resolve("starling.yaml");
    Files.writeString(
        file,
        """
        node: {data-dir: "%s/data"}
        security: {pbkdf-iterations: 5000, argon-memory: 1MiB}
        listeners:
          http: {bind: "127.0.0.1:0"%s}
          admin-http: {bind: "127.0.0.1:0"}
          raw-tcp: {bind: "127.0.0.1:0"}
        realms:
          - {uri: com.open, security_enabled: false}
          - uri: com.home
            authmethods: [anonymous, trust, wampcra]
            users: [{username: ann, password: open sesame}]
            sources:
              - {usernames: [anonymous], authmethod: anonymous, cidr: 127.0.0.0/8}
              - {usernames: all, authmethod: trust, cidr: 127.0.0.0/8}
              - {usernames: all, authmethod: wampcra}
        """
            .formatted(directory, origins));
    node = Node.start(Configurations.load(ConfigurationSources.none().withFile(file)), "test");
  }

  private String address() {
    return address("http");
  }

  private String address(String listener) {
    return node.listeners().get(listener).getFirst();
  }

  /** The status of a request by a page, which has had any name lead here. */
  private String status(String request, String host, @Nullable String origin) throws IOException {
    return status("http", request, host, origin);
  }

  private String status(String listener, String request, String host, @Nullable String origin)
      throws IOException {
    int port = Integer.parseInt(address(listener).replaceFirst(".*:", ""));
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String headers =
          "Host: " + host + "\r\n" + (origin == null ? "" : "Origin: " + origin + "\r\n");
      socket.getOutputStream().write((request.replace("HEADERS\r\n", headers)).getBytes(US_ASCII));
      String first =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
      return first.split(" ")[1];
    }
  }

  private String upgrade(String host, @Nullable String origin) throws IOException {
    return status(
        "GET /ws HTTP/1.1\r\nHEADERS\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
            + "Sec-WebSocket-Protocol: wamp.2.json\r\n\r\n",
        host,
        origin);
  }

  private String open(String path, String host, String origin) throws IOException {
    String body = "{\"protocols\": [\"wamp.2.json\"]}";
    return status(
        "POST "
            + path
            + "/open HTTP/1.1\r\nHEADERS\r\nContent-Type: text/plain\r\nContent-Length: "
            + body.length()
            + "\r\n\r\n"
            + body,
        host,
        origin);
  }

  /** The status of a request that a browser says more of than the origin. */
  private String get(String listener, String path, String host, String... headers)
      throws IOException {
    StringBuilder request = new StringBuilder("GET " + path + " HTTP/1.1\r\nHEADERS\r\n");
    for (String header : headers) {
      request.append(header).append("\r\n");
    }
    return status(listener, request.append("\r\n").toString(), host, null);
  }

  /** The first message that the script of a page gets for its HELLO. */
  private String hello(String origin, String realm, String details, String... headers)
      throws InterruptedException {
    BlockingQueue<String> received = new LinkedBlockingQueue<>();
    WebSocket.Builder builder =
        HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .subprotocols("wamp.2.json")
            .header("Origin", origin);
    for (String header : headers) {
      builder.header(header, "192.0.2.7");
    }
    WebSocket socket =
        builder
            .buildAsync(
                URI.create("ws://" + address() + "/ws"),
                new WebSocket.Listener() {
                  @Override
                  public @Nullable CompletionStage<?> onText(
                      WebSocket from, CharSequence text, boolean last) {
                    received.add(text.toString());
                    return null;
                  }
                })
            .join();
    socket.sendText("[1,\"" + realm + "\",{\"roles\":{\"caller\":{}}" + details + "}]", true);
    String first = String.valueOf(received.poll(60, SECONDS));
    socket.abort();
    return first;
  }

  @Test
  void inDevelopmentModePagesOfStrangersAreRefused() throws IOException {
    develop();
    String here = address();
    for (String origin : List.of(SHOP, "null")) {
      assertThat(upgrade(here, origin)).isEqualTo("403");
      assertThat(open("/wamp/longpoll", here, origin)).isEqualTo("403");
      assertThat(open("/wamp/sse", here, origin)).isEqualTo("403");
    }
    assertThat(upgrade("shop.example", "http://shop.example"))
        .as("whose name leads here")
        .isEqualTo("403");

    assertThat(upgrade(here, MINE)).isEqualTo("101");
    assertThat(open("/wamp/longpoll", here, MINE)).isEqualTo("200");
    assertThat(upgrade(here, "file://")).isEqualTo("101");
    assertThat(upgrade("192.168.1.5:18080", "http://192.168.1.5:3000")).isEqualTo("101");
    assertThat(upgrade("shop.example", null)).as("a program").isEqualTo("101");
  }

  @Test
  void inDevelopmentModeStrangersReadNothing() throws IOException {
    Path files = Files.createDirectory(directory.resolve("files"));
    Files.writeString(files.resolve("a.txt"), "a");
    develop("gateway.files=[{path: /files, directory: \"" + files + "\"}]");
    for (String[] what :
        List.of(
            new String[] {"http", "/files/a.txt"},
            new String[] {"http", "/"},
            new String[] {"admin-http", "/metrics"},
            new String[] {"admin-http", "/ready"})) {
      String here = address(what[0]);
      String port = here.substring(here.indexOf(':'));
      String image = "Sec-Fetch-Site: cross-site";

      assertThat(get(what[0], what[1], here, image)).as("an image").isEqualTo("403");
      assertThat(get(what[0], what[1], "shop.example" + port)).as("a name").isEqualTo("403");

      assertThat(get(what[0], what[1], here)).as("a program").isEqualTo("200");
      for (String name : List.of("localhost", "a.localhost", "[::1]", "host.docker.internal")) {
        assertThat(get(what[0], what[1], name + port)).as(name).isEqualTo("200");
      }
      assertThat(get(what[0], what[1], here, image, "Referer: " + MINE + "/"))
          .as("an image of a local page")
          .isEqualTo("200");
      assertThat(
              get(
                  what[0],
                  what[1],
                  here,
                  image,
                  "Sec-Fetch-Mode: navigate",
                  "Sec-Fetch-Dest: document"))
          .as("a link")
          .isEqualTo("200");
    }
  }

  @Test
  void inDevelopmentModePagesOfStrangersCallNoApi() throws IOException {
    Path specification = directory.resolve("api.json");
    Files.writeString(
        specification,
        """
        {"id": "any", "realm_uri": "realm1", "versions": {"1": {"base_path": "/", "paths": {
          "/call": {"get": {"action": {"type": "static", "body": "called"},
                            "response": {"on_result": {"body": "called"}}}}}}}}
        """);
    develop("gateway.specifications=[\"" + specification + "\"]");
    String here = address();
    assertThat(get("http", "/call", here)).isEqualTo("200");
    assertThat(get("http", "/call", "shop.example")).isEqualTo("403");
    assertThat(get("http", "/call", here, "Sec-Fetch-Site: cross-site")).isEqualTo("403");
    assertThat(
            get(
                "http",
                "/call",
                here,
                "Sec-Fetch-Site: cross-site",
                "Sec-Fetch-Mode: navigate",
                "Sec-Fetch-Dest: document"))
        .as("the form of a page")
        .isEqualTo("403");
  }

  @Test
  void whereOtherMachinesConnectAnyNameIsServed() throws IOException {
    develop("listeners.admin-http.bind=0.0.0.0:0");
    String port = address("admin-http").replaceFirst(".*:", ":");
    assertThat(get("admin-http", "/metrics", "starling.monitoring.svc" + port)).isEqualTo("200");
    assertThat(get("admin-http", "/metrics", "localhost" + port, "Sec-Fetch-Site: cross-site"))
        .isEqualTo("403");
  }

  @Test
  void whatIsNamedMayConnectInDevelopmentMode() throws IOException {
    develop("listeners.http.origins=[\"" + SHOP + "\", \"null\"]");
    assertThat(upgrade(address(), SHOP)).isEqualTo("101");
    assertThat(upgrade(address(), "null")).isEqualTo("101");
    assertThat(upgrade(address(), "https://other.example")).isEqualTo("403");
    assertThat(get("http", "/", "shop.example")).as("by its name").isEqualTo("200");
  }

  @Test
  void withAConfigurationPagesOfStrangersHaveToProveWhoLogsIn() throws Exception {
    configure("");
    String refused = "[3,";
    assertThat(hello(SHOP, "com.open", "")).startsWith(refused);
    assertThat(hello(SHOP, "com.home", ",\"authmethods\":[\"anonymous\"]")).startsWith(refused);
    assertThat(hello(SHOP, "com.home", ",\"authmethods\":[\"trust\"],\"authid\":\"ann\""))
        .startsWith(refused);
    assertThat(hello(SHOP, "com.home", ",\"authmethods\":[\"wampcra\"],\"authid\":\"ann\""))
        .as("a challenge")
        .startsWith("[4,");

    assertThat(hello(MINE, "com.open", "")).startsWith("[2,");
    assertThat(hello(MINE, "com.home", ",\"authmethods\":[\"anonymous\"]")).startsWith("[2,");
    assertThat(hello(SHOP, "com.open", "", "X-Forwarded-For"))
        .as("by a proxy on this machine")
        .startsWith("[2,");
  }

  @Test
  void withAConfigurationWhatOriginsSaysCounts() throws Exception {
    configure(", origins: [\"*\"]");
    assertThat(hello(SHOP, "com.open", "")).startsWith("[2,");
    assertThat(hello(SHOP, "com.home", ",\"authmethods\":[\"anonymous\"]")).startsWith("[2,");
  }
}
