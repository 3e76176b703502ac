package io.starling.agents.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.starling.documents.json.Json;
import io.starling.kit.http.OutboundPolicy;
import io.starling.testing.FullTier;
import io.starling.wamp.serializer.ValueBound;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server that breaks off, and wants to be asked again in a quarter of an hour. */
@Timeout(60)
@FullTier
class McpClientTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private HttpServer server;
  private ServerRequests requests;
  private McpClient client;

  @BeforeEach
  void start() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    ToolServerSettings settings =
        new ToolServerSettings(
            "http://127.0.0.1:" + server.getAddress().getPort(),
            "com.shop",
            null,
            null,
            Map.of(),
            null,
            MINUTE,
            MINUTE,
            MINUTE,
            1,
            1);
    requests =
        new ServerRequests(() -> settings, () -> loops.next(), OutboundPolicy.DEFAULT, 1 << 20);
    client = new McpClient(requests, MINUTE, Map.of("name", "test", "version", "1"));
    client.connect();
  }

  @AfterEach
  void stop() {
    requests.close();
    server.stop(0);
    loops.close();
  }

  private void answer(HttpExchange exchange) throws IOException {
    Map<?, ?> message =
        (Map<?, ?>) Json.read(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    switch (String.valueOf(message.get("method"))) {
      case "initialize" -> {
        Map<String, ?> result =
            Map.of("protocolVersion", "2025-11-25", "capabilities", Map.of("tools", Map.of()));
        respond(
            exchange,
            200,
            "application/json",
            Json.write(Map.of("jsonrpc", "2.0", "id", message.get("id"), "result", result)));
      }
      case "tools/call" ->
          respond(exchange, 200, "text/event-stream", "retry: 900000\nid: e1\ndata:\n\n");
      case "tools/list" ->
          respond(
              exchange,
              200,
              "application/json",
              Json.write(Map.of("result", Collections.nCopies(100_000, Map.of()))));
      case "notifications/initialized", "notifications/cancelled" ->
          respond(exchange, 202, "text/plain", "");
      case "prompts/list" -> {
        exchange.getResponseHeaders().add("Retry-After", "7");
        respond(exchange, 429, "text/plain", "slow down");
      }
      default -> respond(exchange, 400, "text/plain", "unknown");
    }
  }

  private static void respond(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    exchange.getResponseHeaders().add("Content-Type", type);
    exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
    exchange.getResponseBody().write(body.getBytes(UTF_8));
    exchange.close();
  }

  private void call(Duration timeout, Consumer<Runnable> begun) throws InterruptedException {
    client.ask(
        new Question(
            "tools/call",
            Map.of("name", "forecast"),
            Map.of(),
            null,
            TimeLimit.of(timeout),
            begun,
            bytes -> {},
            null));
  }

  @Test
  void aCallDoesNotWaitForWhatComesTooLate() {
    assertThatThrownBy(() -> call(MINUTE, _ -> {}))
        .isInstanceOfSatisfying(
            ServerFailure.class,
            late -> assertThat(late.outcome()).asString().contains("wamp.error.timeout"));
  }

  /** Does something while the client waits, which it says after it has begun to ask. */
  private static Consumer<Runnable> inThePause(Consumer<Runnable> action) {
    AtomicInteger begun = new AtomicInteger();
    return end -> {
      if (begun.incrementAndGet() == 2) {
        action.accept(end);
      }
    };
  }

  @Test
  void anAnswerOfManyValuesIsRefusedBeforeItTakesMemory() {
    Question list =
        new Question(
            "tools/list",
            Map.of(),
            Map.of(),
            null,
            TimeLimit.of(MINUTE),
            _ -> {},
            new ValueBound(1 << 20),
            null);
    assertThatThrownBy(() -> client.ask(list))
        .isInstanceOfSatisfying(
            ServerFailure.class,
            full -> assertThat(full.outcome()).asString().contains("payload_size_exceeded"));
  }

  @Test
  void aBusyServerSaysWhenToComeBack() {
    assertThatThrownBy(() -> client.ask(new Question("prompts/list", Map.of(), MINUTE)))
        .isInstanceOfSatisfying(
            ServerFailure.Busy.class,
            busy -> assertThat(busy.pause()).isEqualTo(Duration.ofSeconds(7)));
  }

  @Test
  void whoGivesUpDoesNotWait() {
    assertThatThrownBy(() -> call(HOUR, inThePause(Runnable::run)))
        .hasMessage("the call was cancelled");
  }

  @Test
  void nobodyWaitsWhenTheNodeStops() {
    assertThatThrownBy(() -> call(HOUR, inThePause(_ -> requests.close())))
        .hasMessage("the call was cancelled");
  }
}
