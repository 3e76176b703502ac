package io.starling.kit.http;

import io.netty.handler.proxy.HttpProxyHandler;
import io.netty.handler.proxy.ProxyHandler;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A proxy that tunnels HTTPS connections with {@code CONNECT} (RFC 9110, section 9.3.6). */
final class HttpProxy {

  private static final String NEVER_PROXIED = "localhost,127.0.0.0/8,::1,";

  private static final String UNSUPPORTED =
      "the proxy (outbound.proxy or HTTPS_PROXY) must be a URL such as"
          + " http://proxy.example.com:3128, or none";

  /** Null if the environment names a proxy that the node cannot use. */
  private final @Nullable Upstream address;

  private final @Nullable String login;
  private final HostList bypassed;

  private HttpProxy(@Nullable Upstream address, @Nullable String login, String noProxy) {
    this.address = address;
    this.bypassed = new HostList(List.of((NEVER_PROXIED + noProxy).split("[,\\s]")));
    this.login = login;
  }

  /**
   * Parses the values of {@code HTTPS_PROXY} and {@code NO_PROXY}. Returns null for no proxy.
   *
   * @throws IllegalArgumentException if the URL is malformed; the message does not quote it
   */
  static @Nullable HttpProxy parse(String url, String noProxy) {
    if (url.isBlank() || url.equals("none")) {
      return null;
    }
    try {
      URI uri = URI.create(url.contains("://") ? url : "http://" + url);
      if ("http".equalsIgnoreCase(uri.getScheme()) && uri.getHost() != null) {
        return new HttpProxy(
            Upstream.of(uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort())),
            uri.getUserInfo(),
            noProxy);
      }
    } catch (IllegalArgumentException malformed) {
      // Its message would reveal the password.
    }
    throw new IllegalArgumentException(UNSUPPORTED);
  }

  /**
   * Like {@link #parse}, for a variable that may be meant for other programs. An unsupported proxy
   * does not stop the node. It fails the requests that need it, because they must not bypass it.
   */
  static @Nullable HttpProxy parseVariable(String url, String noProxy) {
    try {
      return parse(url, noProxy);
    } catch (IllegalArgumentException unsupported) {
      return new HttpProxy(null, null, noProxy);
    }
  }

  Upstream address() throws UnknownHostException {
    if (address == null) {
      throw new UnknownHostException(UNSUPPORTED);
    }
    return address;
  }

  boolean serves(Upstream upstream) {
    return upstream.isTls() && !bypassed.contains(upstream);
  }

  /** Returns a handler that tunnels one connection through one of this proxy's addresses. */
  ProxyHandler tunnel(InetSocketAddress via) {
    ProxyHandler tunnel;
    if (login == null) {
      tunnel = new HttpProxyHandler(via);
    } else {
      String[] parts = login.split(":", 2);
      tunnel = new HttpProxyHandler(via, parts[0], parts.length > 1 ? parts[1] : "");
    }
    tunnel.setConnectTimeoutMillis(0); // The dialer limits the whole attempt.
    return tunnel;
  }
}
