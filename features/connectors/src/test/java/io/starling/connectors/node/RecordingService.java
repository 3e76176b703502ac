package io.starling.connectors.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** An HTTP service on loopback that records its requests, and responds as each test says. */
final class RecordingService implements AutoCloseable {

  record Request(String method, String target, Headers headers, String body) {
    String header(String name) {
      return headers.getFirst(name);
    }
  }

  /** A JSON response. {@code headers} alternates names and values. */
  record Response(int status, String body, List<String> headers) {
    static Response of(int status, String body, String... headers) {
      return new Response(status, body, List.of(headers));
    }
  }

  private final HttpServer server;
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final Map<String, Function<Request, Response>> handlers = new ConcurrentHashMap<>();

  RecordingService() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::serve);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Sets the handler of the paths with a first segment. Others get an empty object. */
  void on(String segment, Function<Request, Response> handler) {
    handlers.put(segment, handler);
  }

  List<Request> requests(String segment) {
    return requests.stream().filter(request -> segmentOf(request).equals(segment)).toList();
  }

  private static String segmentOf(Request request) {
    return request.target.split("[/?]", -1)[1];
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Request request =
          new Request(
              exchange.getRequestMethod(),
              exchange.getRequestURI().toString(),
              exchange.getRequestHeaders(),
              new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      requests.add(request);
      Response response =
          handlers.getOrDefault(segmentOf(request), _ -> Response.of(200, "{}")).apply(request);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      for (int i = 0; i < response.headers.size(); i += 2) {
        exchange.getResponseHeaders().set(response.headers.get(i), response.headers.get(i + 1));
      }
      byte[] body = response.body.getBytes(UTF_8);
      exchange.sendResponseHeaders(response.status, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
