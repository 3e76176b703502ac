package io.starling.bench.load;

import java.net.InetSocketAddress;
import java.net.URI;
import picocli.CommandLine.TypeConversionException;

/** A server's URL. */
record Endpoint(Protocol protocol, boolean tls, InetSocketAddress address, String path) {

  static final String SYNTAX = "SCHEME://HOST:PORT[/PATH] with rs, rss, ws, wss, nats or nats-ws";

  enum Protocol {
    RAW_SOCKET,
    WEBSOCKET,
    NATS,
    NATS_WEBSOCKET
  }

  static Endpoint parse(String url) {
    URI uri = URI.create(url);
    if (uri.getScheme() == null || uri.getPort() < 0) {
      throw new TypeConversionException("expected " + SYNTAX);
    }
    Protocol protocol =
        switch (uri.getScheme()) {
          case "rs", "rss" -> Protocol.RAW_SOCKET;
          case "ws", "wss" -> Protocol.WEBSOCKET;
          case "nats" -> Protocol.NATS;
          case "nats-ws" -> Protocol.NATS_WEBSOCKET;
          default -> throw new TypeConversionException("expected " + SYNTAX);
        };
    boolean tls = uri.getScheme().equals("rss") || uri.getScheme().equals("wss");
    String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
    return new Endpoint(protocol, tls, new InetSocketAddress(uri.getHost(), uri.getPort()), path);
  }
}
