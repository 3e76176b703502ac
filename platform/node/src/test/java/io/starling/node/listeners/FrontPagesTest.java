package io.starling.node.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@FullTier
class FrontPagesTest {
  @TempDir private static Path directory;
  private static TestNode node;

  @BeforeAll
  static void start() throws IOException {
    node = TestNode.start(directory, "realms: [{uri: realm1}]\n");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({
    "http, /, 200, ws://router.example:80/ws",
    "http, /ws, 426, ws://router.example:80/ws",
    "admin-http, /, 200, /ready",
  })
  void browsersSeeWhatThisIs(String listener, String path, int status, String text)
      throws IOException {
    String response = get(listener, path, "router.example:80", "text/html,*/*;q=0.8");

    assertThat(response)
        .startsWith("HTTP/1.1 " + status + " ")
        .contains(
            "content-type: text/html",
            "default-src 'none'",
            "frame-ancestors 'none'",
            "<h1>Starling test</h1>",
            text)
        .doesNotContain("<script");
  }

  @Test
  void textsOfOthersStayText() throws IOException {
    String response = get("http", "/", "\"><script>alert(1)</script>", "text/html");

    assertThat(response).contains("&lt;script&gt;").doesNotContain("<script");
  }

  @Test
  void programsAreToldInPlainTextWhatTheyHaveMissed() throws IOException {
    assertThat(get("http", "/ws", "router.example", "*/*"))
        .startsWith("HTTP/1.1 426 ")
        .endsWith("\r\n\r\nthis path accepts only WebSocket connections");
  }

  private static String get(String listener, String path, String host, String accept)
      throws IOException {
    String address = node.node().listeners().get(listener).getFirst();
    int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    try (Socket socket = new Socket("127.0.0.1", port)) {
      String request =
          "GET "
              + path
              + " HTTP/1.1\r\nHost: "
              + host
              + "\r\nAccept: "
              + accept
              + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
