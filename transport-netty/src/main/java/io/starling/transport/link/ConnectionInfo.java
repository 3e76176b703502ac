package io.starling.transport.link;

import io.starling.router.port.ChannelBindings;
import io.starling.router.port.LoginCookies;
import io.starling.router.port.Origin;
import io.starling.wamp.message.SerializerFormat;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A client that has arrived at a listener and is about to say which framing and serializer it
 * speaks.
 *
 * @param listener the listener's name
 * @param realms the realms that the listener admits, empty for all
 * @param formats the serializers that the listener takes
 * @param address the client's address after trusted proxies, null for Unix sockets
 * @param secure whether the transport is encrypted
 * @param certificate the subject of the client's verified TLS certificate, or null
 * @param bindings what ties logins to the connection
 * @param tooMany whether it is to be refused, since there are too many from its address
 * @param stranger as in {@link Origin}
 * @param isByHttps whether the client has called by {@code https}, here or at a trusted proxy
 * @param cookies as in {@link Origin}
 * @param isHiddenByProxy as in {@link Origin}
 * @param chain the addresses of the client and of the trusted proxies after it; empty unless the
 *     peer is a trusted proxy
 */
public record ConnectionInfo(
    String listener,
    Set<String> realms,
    Set<SerializerFormat> formats,
    @Nullable String address,
    boolean secure,
    @Nullable String certificate,
    ChannelBindings bindings,
    boolean tooMany,
    @Nullable String stranger,
    boolean isByHttps,
    LoginCookies cookies,
    boolean isHiddenByProxy,
    List<String> chain) {

  /** A client that is no web page of a stranger. */
  public ConnectionInfo(
      String listener,
      Set<String> realms,
      Set<SerializerFormat> formats,
      @Nullable String address,
      boolean secure,
      @Nullable String certificate,
      ChannelBindings bindings,
      boolean tooMany) {
    this(
        listener,
        realms,
        formats,
        address,
        secure,
        certificate,
        bindings,
        tooMany,
        null,
        secure,
        LoginCookies.NONE,
        false,
        List.of());
  }

  /** Returns the same client, which is the script of a web page. */
  public ConnectionInfo ofStranger(String page) {
    return with(page, isByHttps, isHiddenByProxy, chain);
  }

  /**
   * Returns the same client, whose request has come from a trusted proxy.
   *
   * @param scheme by which the client has called; empty if the proxy does not say
   */
  public ConnectionInfo byTrustedProxy(List<String> addresses, String scheme) {
    boolean byHttps = scheme.isEmpty() ? isByHttps : scheme.equalsIgnoreCase("https");
    return with(stranger, byHttps, isHiddenByProxy, addresses);
  }

  /** Returns the same client, whose address is probably only that of its proxy. */
  public ConnectionInfo hiddenByProxy() {
    return with(stranger, isByHttps, true, chain);
  }

  private ConnectionInfo with(
      @Nullable String page, boolean byHttps, boolean isHidden, List<String> addresses) {
    return new ConnectionInfo(
        listener,
        realms,
        formats,
        address,
        secure,
        certificate,
        bindings,
        tooMany,
        page,
        byHttps,
        cookies,
        isHidden,
        addresses);
  }

  /** Returns this client with the login cookies of its request. */
  public ConnectionInfo withCookies(LoginCookies login) {
    return new ConnectionInfo(
        listener,
        realms,
        formats,
        address,
        secure,
        certificate,
        bindings,
        tooMany,
        stranger,
        isByHttps,
        login,
        isHiddenByProxy,
        chain);
  }

  /** Returns the client's address as such; null for Unix sockets. */
  public @Nullable InetAddress inetAddress() {
    return address == null ? null : InetAddress.ofLiteral(address);
  }

  /** Returns where it comes from, for the router. */
  public Origin origin(String transport, Map<String, String> headers) {
    return new Origin(
        listener,
        transport,
        address,
        realms,
        secure,
        certificate,
        headers,
        bindings,
        stranger,
        cookies,
        isHiddenByProxy);
  }

  /** Returns the origin of a client whose messages may come by more than one connection. */
  Origin unboundOrigin(String transport, Map<String, String> headers) {
    return new Origin(
        listener,
        transport,
        address,
        realms,
        secure,
        certificate,
        headers,
        ChannelBindings.NONE,
        stranger,
        cookies,
        isHiddenByProxy);
  }
}
