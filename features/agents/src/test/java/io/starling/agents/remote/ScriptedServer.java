package io.starling.agents.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.starling.documents.json.Json;
import io.starling.kit.http.OutboundPolicy;
import io.starling.wamp.message.Untyped;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** A server of tools that answers as a test says, and a client of it. */
final class ScriptedServer implements AutoCloseable {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  /**
   * A request.
   *
   * @param method of the protocol, or {@code GET}
   * @param params of the message
   */
  record Asked(String method, String path, Headers headers, Map<String, ?> params) {}

  /**
   * An answer.
   *
   * @param body in which {@code ID} stands for the id of the request, or of the one before a GET;
   *     at {@code BREAK} the connection ends too early
   */
  record Answer(int status, String type, String body, Map<String, String> headers) {

    Answer(int status, String type, String body) {
      this(status, type, body, Map.of());
    }

    static Answer result(Map<String, ?> result) {
      return new Answer(
          200,
          "application/json",
          "{\"jsonrpc\": \"2.0\", \"id\": ID, \"result\": " + Json.write(result) + "}");
    }

    static Answer error(int status, int code) {
      return new Answer(
          status,
          "application/json",
          "{\"jsonrpc\": \"2.0\", \"id\": ID, \"error\": {\"code\": " + code + "}}");
    }
  }

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final List<Asked> asked = new CopyOnWriteArrayList<>();
  private final Function<Asked, Answer> script;
  private final HttpServer server;
  private volatile String lastId = "";
  private final ServerRequests requests;
  private final McpClient client;
  private final ToolServerSettings settings;

  ScriptedServer(Function<Asked, Answer> script) throws IOException {
    this.script = script;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::serve);
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    settings =
        new ToolServerSettings(
            url, "com.shop", "com.", null, Map.of(), null, MINUTE, MINUTE, MINUTE, 1, 10);
    requests =
        new ServerRequests(() -> settings, () -> loops.next(), OutboundPolicy.DEFAULT, 1 << 20);
    client = new McpClient(requests, MINUTE, Map.of("name", "test", "version", "1"));
  }

  private void serve(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    Map<String, ?> message = Untyped.dict(body.isEmpty() ? null : Json.read(body));
    Asked request =
        new Asked(
            String.valueOf(message.isEmpty() ? "GET" : message.get("method")),
            exchange.getRequestURI().getPath(),
            exchange.getRequestHeaders(),
            Untyped.dict(message.get("params")));
    asked.add(request);
    Answer answer = script.apply(request);
    if (!message.isEmpty()) {
      lastId = String.valueOf(message.get("id"));
    }
    byte[] octets = answer.body.replace("ID", lastId).replace("BREAK", "").getBytes(UTF_8);
    int missing = answer.body.endsWith("BREAK") ? 1 : 0;
    exchange.getResponseHeaders().add("Content-Type", answer.type);
    answer.headers.forEach(exchange.getResponseHeaders()::add);
    exchange.sendResponseHeaders(answer.status, octets.length == 0 ? -1 : octets.length + missing);
    exchange.getResponseBody().write(octets);
    exchange.getResponseBody().flush();
    exchange.close();
  }

  McpClient client() {
    return client;
  }

  ToolServerSettings settings() {
    return settings;
  }

  /** Returns the requests of a method so far. */
  List<Asked> asked(String method) {
    return asked.stream().filter(request -> request.method.equals(method)).toList();
  }

  @Override
  public void close() {
    requests.close();
    server.stop(0);
    loops.close();
  }
}
