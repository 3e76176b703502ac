package io.starling.gateway.forward;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.gateway.api.GatewayNode;
import io.starling.kit.testing.SmallNode;
import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.UnrulyService;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;

/** A node in front of one service, and a client that sends requests exactly as they are written. */
final class ProxiedService implements AutoCloseable {

  final UnrulyService service;
  final SmallNode node;

  /**
   * Starts both. The service responds with the {@code Location} that {@code X-Location} asks for.
   *
   * @param paths of an API with the base path {@code /t}; {@code URL} stands for the service's
   */
  ProxiedService(String paths) throws IOException {
    this(paths, "[]");
  }

  /** The same, with a value for {@code gateway.files}. */
  ProxiedService(String paths, String files) throws IOException {
    this(
        paths,
        files,
        UnrulyService.scripted(
            line -> {
              for (Asked asked = line.next(); asked != null; asked = line.next()) {
                line.send(
                    "HTTP/1.1 200 OK\r\nLocation: %s\r\nContent-Length: 0\r\n\r\n"
                        .formatted(asked.header("x-location")));
              }
            }));
  }

  ProxiedService(String paths, UnrulyService service) {
    this(paths, "[]", service);
  }

  private ProxiedService(String paths, String files, UnrulyService service) {
    this.service = service;
    node =
        GatewayNode.start(
            """
            realms: [{uri: shop}, {uri: other}]
            gateway: {forward: {allow: [127.0.0.0/8]}, files: %s}
            """
                .formatted(files));
    load("id: api\nrealm_uri: shop", paths);
  }

  /** Loads an API with the base path {@code /t}. */
  void load(String keys, String paths) {
    String api = keys + "\nversions:\n v1:\n  base_path: /t\n  paths:\n";
    node.joinAsRoot()
        .call("starling.api.load", api + paths.replace("URL", service.url()).indent(3))
        .join();
  }

  /** Sends a request to the listener {@code http}, and returns the whole response. */
  String send(String request, String... headers) throws IOException {
    return sendTo("http", request, headers);
  }

  String sendTo(String listener, String request, String... headers) throws IOException {
    URI address = URI.create("http://" + node.listeners().get(listener).getFirst());
    StringBuilder head = new StringBuilder(request + " HTTP/1.1\r\nHost: localhost:81\r\n");
    for (String header : headers) {
      head.append(header).append("\r\n");
    }
    try (Socket socket = new Socket(address.getHost(), address.getPort())) {
      socket.getOutputStream().write((head + "Connection: close\r\n\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  /** Returns the last request that the service has received. */
  Asked received() {
    return service.asked().getLast();
  }

  @Override
  public void close() throws IOException {
    node.close();
    service.close();
  }
}
