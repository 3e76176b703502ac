package io.starling.cluster.port;

import java.net.InetSocketAddress;

/**
 * A host and a port, written as {@code HOST[:PORT]}. An IPv6 address needs brackets if a port
 * follows.
 *
 * @param host a name or an address, without brackets
 * @param port 1 to 65535
 */
public record Endpoint(String host, int port) {

  /** The default port of the cluster listener. */
  public static final int PORT = 18086;

  private static final int PORT_MAX = 65_535;

  public Endpoint {
    if (host.isBlank() || port < 1 || port > PORT_MAX) {
      throw new IllegalArgumentException(
          "expected HOST[:PORT], found \"" + host + "\" and port " + port);
    }
  }

  /**
   * Parses an endpoint. The port defaults to {@link #PORT}.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static Endpoint parse(String text) {
    int bracket = text.indexOf(']');
    int colon = text.lastIndexOf(':');
    boolean bare = colon < bracket || (bracket < 0 && text.indexOf(':') != colon);
    String host = bare || colon < 0 ? text : text.substring(0, colon);
    try {
      return new Endpoint(
          host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host,
          host.equals(text) ? PORT : Integer.parseInt(text.substring(colon + 1)));
    } catch (NumberFormatException _) {
      throw new IllegalArgumentException("expected HOST[:PORT], found \"" + text + '"');
    }
  }

  /** Uses the IP address, or the host name if it is unresolved. */
  public static Endpoint of(InetSocketAddress address) {
    return new Endpoint(
        address.isUnresolved() ? address.getHostString() : address.getAddress().getHostAddress(),
        address.getPort());
  }

  @Override
  public String toString() {
    return (host.indexOf(':') < 0 ? host : '[' + host + ']') + ':' + port;
  }
}
