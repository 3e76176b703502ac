package io.starling.client;

import java.net.URI;
import java.util.Optional;

/**
 * An HTTP proxy through which a client tunnels to its router with CONNECT.
 *
 * @param host its name or address
 * @param port its port
 * @param login the proxy credentials, as {@code user:password}
 */
public record HttpProxy(String host, int port, Optional<String> login) {

  /**
   * Parses a proxy URL.
   *
   * @param url {@code http://host:port} or {@code http://user:password@host:port}
   * @throws IllegalArgumentException if the URL has another form
   */
  public static HttpProxy at(String url) {
    URI parts = URI.create(url);
    if (!"http".equalsIgnoreCase(parts.getScheme())
        || parts.getHost() == null
        || parts.getPort() < 0) {
      throw new IllegalArgumentException("the proxy must have the form http://host:port");
    }
    String host = parts.getHost().replaceAll("[\\[\\]]", "");
    return new HttpProxy(host, parts.getPort(), Optional.ofNullable(parts.getUserInfo()));
  }

  /** Omits the credentials. */
  @Override
  public String toString() {
    return host + ":" + port;
  }
}
