package io.starling.transport.link;

import io.starling.router.port.ChannelBindings;
import io.starling.router.port.LoginCookies;
import io.starling.router.port.Origin;
import io.starling.wamp.message.SerializerFormat;
import java.net.InetAddress;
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
    boolean isHiddenByProxy) {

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
        false);
  }

  /** Returns the same client, which is the script of a web page. */
  public ConnectionInfo ofStranger(String page) {
    return with(page, isByHttps, isHiddenByProxy);
  }

  /**
   * Returns the same client, of which a trusted proxy says by which scheme it was called; or
   * nothing.
   */
  public ConnectionInfo calledBy(String scheme) {
    return scheme.isEmpty()
        ? this
        : with(stranger, scheme.equalsIgnoreCase("https"), isHiddenByProxy);
  }

  /** Returns the same client, whose address is probably only that of its proxy. */
  public ConnectionInfo hiddenByProxy() {
    return with(stranger, isByHttps, true);
  }

  private ConnectionInfo with(@Nullable String page, boolean byHttps, boolean isHidden) {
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
        isHidden);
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
        isHiddenByProxy);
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
