package io.starling.transport;

import io.netty.handler.ssl.ApplicationProtocolNames;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpSettings;
import io.starling.transport.link.StreamProtocol;
import io.starling.transport.tls.TlsSettings;
import io.starling.wamp.message.SerializerFormat;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where and how clients can connect.
 *
 * <pre>{@code
 * Listener.http("http", new InetSocketAddress("127.0.0.1", 18080)).withRealms(Set.of("realm1"));
 * }</pre>
 *
 * @param name the name in the configuration
 * @param kind the protocol
 * @param addresses where it listens: {@link InetSocketAddress} or {@link UnixDomainSocketAddress}
 * @param realms the realms that clients may join here, empty for all
 * @param formats the accepted serializers
 * @param tls null for no encryption
 * @param proxies the proxies in front of it
 * @param http the HTTP and WebSocket settings, for an HTTP listener
 * @param routes the HTTP routes other than WebSocket
 * @param socketMode the file permissions of a Unix socket, which decide who may connect
 * @param protocol what a listener of the kind {@link Kind#STREAM} serves; otherwise null
 */
public record Listener(
    String name,
    Kind kind,
    List<SocketAddress> addresses,
    Set<String> realms,
    Set<SerializerFormat> formats,
    @Nullable TlsSettings tls,
    ProxySettings proxies,
    HttpSettings http,
    HttpRoutes routes,
    Set<PosixFilePermission> socketMode,
    @Nullable StreamProtocol protocol) {

  /** Owner and group may connect, as is usual for daemons. */
  private static final Set<PosixFilePermission> SOCKET_MODE =
      PosixFilePermissions.fromString("rw-rw----");

  private static final Set<SerializerFormat> ALL_FORMATS =
      Set.copyOf(EnumSet.allOf(SerializerFormat.class));

  /** A listener's protocol. */
  public enum Kind {
    /** HTTP with WebSockets. */
    HTTP,
    /** WAMP raw sockets. */
    RAW,
    /** Another protocol, which a feature provides. */
    STREAM
  }

  public Listener {
    addresses = List.copyOf(addresses);
    realms = Set.copyOf(realms);
    formats = Set.copyOf(formats);
    socketMode = Set.copyOf(socketMode);
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException("listener " + name + " has no address");
    }
  }

  /** Returns a listener for another protocol over TCP. */
  public static Listener stream(
      String name, StreamProtocol protocol, InetSocketAddress... addresses) {
    return withDefaults(name, Kind.STREAM, protocol, addresses);
  }

  /** Returns a listener for HTTP and WebSocket. */
  public static Listener http(String name, SocketAddress... addresses) {
    return withDefaults(name, Kind.HTTP, null, addresses);
  }

  /** Returns a listener for HTTP without WebSockets. */
  public static Listener adminHttp(String name, HttpRoutes routes, SocketAddress... addresses) {
    return http(name, addresses).withHttp(HttpSettings.ADMIN).withRoutes(routes);
  }

  /** Returns a listener for raw sockets over TCP. */
  public static Listener rawTcp(String name, InetSocketAddress... addresses) {
    return withDefaults(name, Kind.RAW, null, addresses);
  }

  /** Returns a listener for raw sockets over a Unix socket. */
  public static Listener rawUnix(String name, Path path) {
    return withDefaults(name, Kind.RAW, null, UnixDomainSocketAddress.of(path));
  }

  private static Listener withDefaults(
      String name, Kind kind, @Nullable StreamProtocol protocol, SocketAddress... addresses) {
    return new Listener(
        name,
        kind,
        List.of(addresses),
        Set.of(),
        ALL_FORMATS,
        null,
        ProxySettings.NONE,
        HttpSettings.DEFAULT,
        new HttpRoutes(),
        SOCKET_MODE,
        protocol);
  }

  /** Returns the protocols offered in ALPN, or an empty list. */
  List<String> protocols() {
    return kind == Kind.HTTP && http.http2() != null
        ? List.of(ApplicationProtocolNames.HTTP_2, ApplicationProtocolNames.HTTP_1_1)
        : List.of();
  }

  /** Returns a copy that admits only the given realms. */
  public Listener withRealms(Set<String> some) {
    return new Listener(
        name, kind, addresses, some, formats, tls, proxies, http, routes, socketMode, protocol);
  }

  /** Returns a copy that accepts only the given serializers. */
  public Listener withFormats(Set<SerializerFormat> some) {
    return new Listener(
        name, kind, addresses, realms, some, tls, proxies, http, routes, socketMode, protocol);
  }

  public Listener withTls(TlsSettings some) {
    return new Listener(
        name, kind, addresses, realms, formats, some, proxies, http, routes, socketMode, protocol);
  }

  public Listener withProxies(ProxySettings some) {
    return new Listener(
        name, kind, addresses, realms, formats, tls, some, http, routes, socketMode, protocol);
  }

  public Listener withHttp(HttpSettings other) {
    return new Listener(
        name, kind, addresses, realms, formats, tls, proxies, other, routes, socketMode, protocol);
  }

  public Listener withRoutes(HttpRoutes other) {
    return new Listener(
        name, kind, addresses, realms, formats, tls, proxies, http, other, socketMode, protocol);
  }

  /** Returns a copy with other permissions for its Unix socket file. */
  public Listener withSocketMode(Set<PosixFilePermission> mode) {
    return new Listener(
        name, kind, addresses, realms, formats, tls, proxies, http, routes, mode, protocol);
  }
}
