package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where a connection came from.
 *
 * @param listener the name of the listener in the configuration
 * @param transport {@code websocket}, {@code rawsocket}, ... for {@code on_join} and logs
 * @param address the client's address as text, after trusted proxies; null for Unix sockets
 * @param realms the realms that this listener admits; empty for all
 * @param secure whether the transport is encrypted
 * @param certificate the subject of the client's verified TLS certificate, or null
 * @param headers selected HTTP headers, may be empty
 * @param stranger the origin of the connecting web page ({@code https://example.com}) if it is
 *     foreign and not explicitly trusted; otherwise null
 * @param cookies the login cookies of the HTTP request
 * @param isHiddenByProxy whether forwarding headers suggest that the address is only a proxy's
 */
public record Origin(
    String listener,
    String transport,
    @Nullable String address,
    Set<String> realms,
    boolean secure,
    @Nullable String certificate,
    Map<String, String> headers,
    ChannelBindings bindings,
    @Nullable String stranger,
    LoginCookies cookies,
    boolean isHiddenByProxy) {

  /** The entry of {@code headers} that has the {@link #path()}, named as in HTTP/2. */
  public static final String PATH = ":path";

  /** The origin of a client that is not an untrusted web page. */
  public Origin(
      String listener,
      String transport,
      @Nullable String address,
      Set<String> realms,
      boolean secure,
      @Nullable String certificate,
      Map<String, String> headers,
      ChannelBindings bindings) {
    this(
        listener,
        transport,
        address,
        realms,
        secure,
        certificate,
        headers,
        bindings,
        null,
        LoginCookies.NONE,
        false);
  }

  /** The origin of a connection without channel bindings. */
  public Origin(
      String listener,
      String transport,
      @Nullable String address,
      Set<String> realms,
      boolean secure,
      @Nullable String certificate,
      Map<String, String> headers) {
    this(listener, transport, address, realms, secure, certificate, headers, ChannelBindings.NONE);
  }

  /** Returns the URL path of a WebSocket, the base path of an HTTP transport, or null. */
  public @Nullable String path() {
    return headers.get(PATH);
  }

  /** Returns whether the listener lets clients join a realm. */
  public boolean admits(Uri realm) {
    return realms.isEmpty() || realms.contains(realm.text());
  }

  /** Returns a copy that admits all realms. */
  public Origin inAllRealms() {
    return new Origin(
        listener,
        transport,
        address,
        Set.of(),
        secure,
        certificate,
        headers,
        bindings,
        stranger,
        cookies,
        isHiddenByProxy);
  }

  /** Returns this origin with other login cookies. */
  public Origin withCookies(LoginCookies other) {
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
        other,
        isHiddenByProxy);
  }
}
