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
 * What a listener knows about a client before the framing and serializer are negotiated.
 *
 * @param listener the listener's name
 * @param realms the realms that the listener admits, empty for all
 * @param formats the serializers that the listener accepts
 * @param address the client's address after trusted proxies, null for Unix sockets
 * @param secure whether the transport is encrypted
 * @param certificate the subject of the client's verified TLS certificate, or null
 * @param bindings the TLS channel bindings
 * @param tooMany whether it must be refused because of the per-address limit
 * @param stranger as in {@link Origin}
 * @param isByHttps whether the client used {@code https}, here or at a trusted proxy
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

  /** Describes a client that is not a foreign web page. */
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

  /** Returns a copy that is marked as coming from a foreign web page. */
  public ConnectionInfo ofStranger(String page) {
    return with(page, isByHttps, isHiddenByProxy, chain);
  }

  /**
   * Returns a copy for a request that a trusted proxy has forwarded.
   *
   * @param scheme the scheme that the client used; empty if the proxy does not report it
   */
  public ConnectionInfo byTrustedProxy(List<String> addresses, String scheme) {
    boolean byHttps = scheme.isEmpty() ? isByHttps : scheme.equalsIgnoreCase("https");
    return with(stranger, byHttps, isHiddenByProxy, addresses);
  }

  /** Returns a copy that marks the address as probably a proxy's. */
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

  /** Returns the parsed address; null for Unix sockets. */
  public @Nullable InetAddress inetAddress() {
    return address == null ? null : InetAddress.ofLiteral(address);
  }

  /** Converts this to the router's {@code Origin}. */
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

  /** Returns an origin without channel bindings, for a client that uses several connections. */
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
