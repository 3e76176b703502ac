package io.starling.agents.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.starling.documents.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An MCP server of 2025 that does all that such a server may do: it has moved, wants a session,
 * tells its tools in parts, asks in turn, and breaks off before it has answered.
 */
final class OlderToolServer implements AutoCloseable {

  private final HttpServer server;
  private final AtomicInteger session = new AtomicInteger(1);
  private volatile boolean isKnown;
  private volatile Object asked = "";

  OlderToolServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Location", "/tools/");
          answer(exchange, 307, "text/plain", "moved");
        });
    server.createContext("/tools/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/tools";
  }

  /** As if it had been started anew. */
  void forgetSessions() {
    isKnown = false;
    session.incrementAndGet();
  }

  private void handle(HttpExchange exchange) throws IOException {
    var headers = exchange.getRequestHeaders();
    String id = headers.getFirst("Mcp-Session-Id");
    if (exchange.getRequestMethod().equals("GET")) {
      boolean isRest = "e1".equals(headers.getFirst("Last-Event-ID"));
      answer(
          exchange,
          isRest ? 200 : 405,
          "text/event-stream",
          isRest ? event("e2", response(asked, content("at last"))) : "");
      return;
    }
    Map<?, ?> message =
        (Map<?, ?>) Json.read(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    Object method = message.get("method");
    if ("initialize".equals(method)) {
      isKnown = true;
      exchange.getResponseHeaders().add("Mcp-Session-Id", "s" + session);
      Map<String, ?> terms =
          Map.of(
              "protocolVersion",
              "2025-06-18",
              "capabilities",
              Map.of("tools", Map.of()),
              "serverInfo",
              Map.of("name", "old", "version", "1"));
      answer(exchange, 200, "text/event-stream", event("e0", response(message.get("id"), terms)));
    } else if (id == null) {
      answer(exchange, 400, "text/plain", "Bad Request: Mcp-Session-Id header is required");
    } else if (!isKnown || !id.equals("s" + session)) {
      answer(exchange, 404, "text/plain", "Session not found");
    } else if (message.get("id") == null || method == null) {
      answer(exchange, 202, "text/plain", "");
    } else {
      serve(exchange, message, String.valueOf(method));
    }
  }

  private void serve(HttpExchange exchange, Map<?, ?> message, String method) throws IOException {
    Map<?, ?> params = (Map<?, ?>) message.get("params");
    if (method.equals("tools/list")) {
      boolean isFirst = params.get("cursor") == null;
      Map<String, ?> page =
          isFirst
              ? Map.of("tools", List.of(tool("first tool")), "nextCursor", "2")
              : Map.of("tools", List.of(tool("second")));
      answer(exchange, 200, "application/json", response(message.get("id"), page));
      return;
    }
    asked = message.get("id");
    answer(
        exchange,
        200,
        "text/event-stream",
        ": a comment\r\n\r\nretry: 1\r\n"
            + event("e1", Json.write(Map.of("jsonrpc", "2.0", "id", "q", "method", "ping"))));
  }

  private static Map<String, ?> tool(String name) {
    return Map.of("name", name, "inputSchema", Map.of("type", "object"));
  }

  private static Map<String, ?> content(String text) {
    return Map.of(
        "content",
        List.of(
            Map.of("type", "text", "text", text),
            Map.of("type", "image", "data", "AQID", "mimeType", "image/png")));
  }

  private static String response(Object id, Map<String, ?> result) {
    return Json.write(Map.of("jsonrpc", "2.0", "id", id, "result", result));
  }

  private static String event(String id, String data) {
    return "event: message\nid: " + id + "\ndata: " + data + "\n\n";
  }

  private static void answer(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    exchange.getResponseHeaders().add("Content-Type", type);
    byte[] octets = body.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, octets.length == 0 ? -1 : octets.length);
    if (octets.length > 0) {
      exchange.getResponseBody().write(octets);
    }
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
