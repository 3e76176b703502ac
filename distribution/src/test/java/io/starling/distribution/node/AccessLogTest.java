package io.starling.distribution.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.documents.json.Json;
import io.starling.node.config.LogSettings;
import io.starling.node.host.Logging;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** The access log, as it appears on the node's output. */
@Timeout(60)
@FullTier
@Isolated("the log belongs to the process")
class AccessLogTest {
  private static final String REALMS =
      """
      gateway: {forward: {allow: [127.0.0.1]}}
      realms:
        - uri: com.shop
          authmethods: [password]
          users: [{username: 'a"n\\', password: hush-hush}]
          sources: [{usernames: all, authmethod: password}]
      """;

  private static final String API =
      """
      {"id": "shop", "realm_uri": "com.shop", "versions": {"1": {"base_path": "/", "paths": {
        "/open": {"get": {"action": {"type": "static"}}},
        "/own/:key": {"security": {"type": "basic"},
                      "get": {"action": {"type": "static"}}},
        "/rest": {"get": {"action": {"type": "forward", "host": "http://127.0.0.1:%d"}}}}}}}
      """;

  private static final String STREAM =
      "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nConnection: close\r\n"
          + "Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n";

  private static final PrintStream STDERR = System.err;

  /** A test takes the permit to stall the reader of the log. */
  private static final Semaphore READER = new Semaphore(1);

  private static final ByteArrayOutputStream LOG = new ByteArrayOutputStream();

  private static ServerSocket service;
  private static TestNode node;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    service = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    node = TestNode.start(directory, REALMS);
    node.administrator()
        .call("starling.api.load", Json.read(API.formatted(service.getLocalPort())))
        .join();
    System.setErr(
        new PrintStream(LOG) {
          @Override
          public void write(byte[] line, int offset, int length) {
            READER.acquireUninterruptibly();
            READER.release();
            super.write(line, offset, length);
          }
        });
  }

  @AfterAll
  static void stop() throws IOException {
    log(LogSettings.Level.WARN, false);
    System.setErr(STDERR);
    node.close();
    service.close();
  }

  @BeforeEach
  void turnOn() {
    log(LogSettings.Level.WARN, true);
    LOG.reset();
  }

  @Test
  void aRequestHasItsIdRouteAndUserButNothingThatTheClientWrote() throws IOException {
    String head =
        ask("GET /own/secret?key=secret", "X-Request-Id: secret", basic("a\"n\\:hush-hush"));

    assertThat(line())
        .containsPattern(
            "INFO  access - a request ended request=\""
                + idIn(head)
                + "\" method=\"GET\" realm=\"com.shop\" api=\"shop\" route=\"/own/:key\""
                + " user=\"a%22n%5C\" address=\"127.0.0.1\" status=\"204\" millis=\"[\\d.]+\""
                + " complete=\"true\"$")
        .doesNotContain("secret");
  }

  @Test
  void refusedAndUnmatchedRequestsAreLogged() throws IOException {
    ask("GET /own/1", basic("secret:secret"));
    assertThat(line())
        .contains("route=\"/own/:key\" user=\"\"", "status=\"401\"")
        .doesNotContain("secret");

    ask("secret /secret");
    assertThat(line())
        .contains("method=\"OTHER\"", "route=\"\"", "status=\"404\"")
        .doesNotContain("secret");
  }

  @Test
  void aStreamIsLoggedWhenItEnds() throws IOException {
    try (Socket client = send("GET /rest");
        Socket upstream = accept(STREAM)) {
      String id = idIn(head(client));
      ask("GET /open");
      assertThat(line()).contains("route=\"/open\"");

      upstream.getOutputStream().write("0\r\n\r\n".getBytes(UTF_8));

      assertThat(line()).contains(id, "route=\"/rest\"", "status=\"200\"", "complete=\"true\"");
    }
  }

  @Test
  void aStreamThatTheServiceBreaksOffIsIncomplete() throws IOException {
    try (Socket client = send("GET /rest")) {
      try (Socket _ = accept(STREAM)) {
        head(client);
      }

      assertThat(line()).contains("status=\"200\"", "complete=\"false\"");
    }
  }

  @Test
  void aClientThatLeavesBeforeTheResponseHasStatus499() throws IOException {
    Socket client = send("GET /rest");
    try (Socket _ = accept("")) {
      client.close();

      assertThat(line()).contains("route=\"/rest\"", "status=\"499\"", "complete=\"false\"");
    }
  }

  @Test
  void itIsOffAtEveryLevelUnlessItIsTurnedOn() throws IOException {
    log(LogSettings.Level.DEBUG, false);
    String unlogged = idIn(ask("GET /open", "Connection: close"));
    log(LogSettings.Level.WARN, true);

    String logged = idIn(ask("GET /open"));

    await().until(() -> LOG.toString(UTF_8).contains(logged));
    assertThat(LOG.toString(UTF_8)).doesNotContain(unlogged);
  }

  @Test
  void aStalledReaderDelaysNothingAndCostsOnlyAccessLines() throws IOException {
    long dropped = Logging.droppedLines();
    READER.acquireUninterruptibly();
    try {
      ask("GET /open");
      await().until(READER::hasQueuedThreads);
      for (int i = 0; i < 5_000; i++) {
        LoggerFactory.getLogger("io.starling.access").info("filler");
      }
      assertThat(ask("GET /open")).startsWith("HTTP/1.1 204");
      LoggerFactory.getLogger(AccessLogTest.class).warn("a warning");
    } finally {
      READER.release();
    }

    await()
        .untilAsserted(
            () -> {
              String log = LOG.toString(UTF_8);
              long written = log.lines().filter(it -> it.contains(" access - ")).count();
              assertThat(log).contains("a warning");
              assertThat(written)
                  .isLessThan(5_000)
                  .isEqualTo(5_002 - (Logging.droppedLines() - dropped));
            });
    assertThat(Logging.recent().text()).contains("a warning").doesNotContain("filler");
  }

  /** A node whose disk has stalled halts right after it has logged why. */
  @Test
  void anErrorIsWrittenBeforeItsCallReturns() throws Exception {
    FutureTask<String> logged =
        new FutureTask<>(
            () -> {
              LoggerFactory.getLogger(AccessLogTest.class).error("last words");
              return LOG.toString(UTF_8);
            });
    READER.acquireUninterruptibly();
    try {
      Thread logging = Thread.ofPlatform().start(logged);
      await().until(() -> logging.getState() != Thread.State.RUNNABLE);
    } finally {
      READER.release();
    }

    assertThat(logged.get()).contains("last words");
  }

  private static void log(LogSettings.Level level, boolean access) {
    Logging.apply(
        new LogSettings(
            level,
            LogSettings.Format.TEXT,
            LogSettings.Output.STDERR,
            Map.of(),
            Duration.ZERO,
            access));
  }

  /** Takes the one access line that was written since the last call. */
  private static String line() {
    List<String> lines =
        await()
            .until(
                () -> LOG.toString(UTF_8).lines().filter(it -> it.contains(" access - ")).toList(),
                it -> !it.isEmpty());
    LOG.reset();
    assertThat(lines).hasSize(1);
    return lines.getFirst();
  }

  private static String basic(String login) {
    return "Authorization: Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
  }

  private static String idIn(String head) {
    assertThat(head).containsPattern("X-Request-Id: \\w{16}");
    return head.replaceFirst("(?s).*X-Request-Id: (\\w+).*", "$1");
  }

  private static String ask(String request, String... headers) throws IOException {
    try (Socket client = send(request, headers)) {
      return head(client);
    }
  }

  private static Socket send(String request, String... headers) throws IOException {
    String address = node.node().listeners().get("http").getFirst();
    Socket client = new Socket("127.0.0.1", Integer.parseInt(address.replaceFirst(".*:", "")));
    StringBuilder text = new StringBuilder(request + " HTTP/1.1\r\nHost: localhost\r\n");
    List.of(headers).forEach(header -> text.append(header).append("\r\n"));
    client.getOutputStream().write((text + "\r\n").getBytes(UTF_8));
    return client;
  }

  private static Socket accept(String response) throws IOException {
    Socket upstream = service.accept();
    head(upstream);
    upstream.getOutputStream().write(response.getBytes(UTF_8));
    return upstream;
  }

  private static String head(Socket socket) throws IOException {
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    return String.join("\n", lines.lines().takeWhile(line -> !line.isEmpty()).toList());
  }
}
