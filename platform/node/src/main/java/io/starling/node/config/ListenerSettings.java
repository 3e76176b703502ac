package io.starling.node.config;

import io.starling.node.config.BindAddress.HostPort;
import io.starling.node.config.BindAddress.UnixSocket;
import io.starling.security.authentication.ListenerPolicy;
import io.starling.security.model.Cidr;
import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.transport.ProxySettings;
import io.starling.transport.ProxySettings.Header;
import io.starling.transport.ProxySettings.Way;
import io.starling.transport.http.HttpSettings;
import io.starling.transport.http.HttpSettings.EventStream;
import io.starling.transport.http.HttpSettings.Http2;
import io.starling.transport.http.HttpSettings.LongPoll;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the section {@code listeners}.
 *
 * @param type the protocol
 * @param enabled whether the listener is opened; if null is passed, whether {@code bind} is set
 * @param bind {@code host:port} for the internet types, one path for {@code raw-unix}
 * @param path begins with a slash
 * @param realms URIs; empty for all realms
 * @param trustedProxies empty when no proxy is trusted
 * @param origins {@code *} or {@code scheme://host[:port]}; an {@code admin-http} listener drops
 *     {@code *}, because its origins must be explicit
 * @param tls null when the listener is not encrypted
 * @param serializers not empty
 */
public record ListenerSettings(
    @Key(
            applies = Applies.AT_RESTART_WITH_SECTION,
            doc =
                "Protocol: HTTP with WebSocket, HTTP administration, raw sockets, MQTT, or"
                    + " cluster links.")
        Type type,
    @Key(unset = "true when bind is set", doc = "Whether the listener is opened.") Boolean enabled,
    @Key(
            fallback = "[]",
            doc =
                "Addresses as `host:port`. With port 0, the system picks a free port. For"
                    + " `raw-unix`, one path that contains a slash.")
        List<BindAddress> bind,
    @Key(fallback = "/ws", onlyFor = "http", doc = "URL path for WebSocket connections.")
        String path,
    @Key(
            fallback = "[]",
            onlyFor = "http",
            doc = "More URL paths for WebSocket connections. `\"*\"` accepts every path.")
        List<String> extraPaths,
    @Key(
            fallback = "[]",
            onlyFor = {"http", "raw-tcp", "raw-unix"},
            doc =
                "URIs of the realms that clients can join through this listener. Empty means"
                    + " all realms.")
        List<String> realms,
    @Key(
            unset = "such clients are refused",
            onlyFor = {"http", "raw-tcp", "raw-unix"},
            doc =
                "Realm that checks the login of a client whose [HELLO names no"
                    + " realm](logins.md#assign-a-realm).")
        @Nullable String defaultRealm,
    @Key(
            fallback = "[]",
            onlyFor = "http",
            doc =
                "HTTP headers that [dynamic authenticators](logins.md#dynamic-authentication)"
                    + " receive, such as `cookie`. `\"*\"` means all headers.")
        List<String> loginHeaders,
    @Key(
            fallback = "[]",
            onlyFor = {"http", "admin-http", "raw-tcp", "mqtt"},
            doc =
                "Networks of [proxies](tls.md#trusted-proxies) that are"
                    + " trusted to report the client's address in `Forwarded`,"
                    + " `X-Forwarded-For` or the PROXY protocol.")
        List<Cidr> trustedProxies,
    @Key(
            unset = "whichever header is present; if both are, they must name the same client",
            onlyFor = {"http", "admin-http"},
            doc =
                "Header in which trusted proxies report the client's address. The other header"
                    + " is ignored, because a client could forge it.")
        @Nullable Way forwardedHeader,
    @Key(
            fallback = "off",
            onlyFor = {"http", "admin-http", "raw-tcp", "mqtt"},
            doc =
                "Whether connections from trusted proxies start with a PROXY protocol header."
                    + " With `optional`, a client can forge the header if its proxy sends none.")
        Header proxyProtocol,
    @Key(
            fallback = "[\"*\"]",
            countsWhenWritten = true,
            onlyFor = {"http", "admin-http"},
            applies = Applies.AT_RELOAD,
            doc =
                "Origins of the web pages that can connect, as `scheme://host[:port]`."
                    + " `\"null\"` matches pages that hide their origin, and `\"*\"` matches"
                    + " all. See [the defaults](tls.md#let-web-pages-connect). For"
                    + " `admin-http`, these pages can administer the node, and `\"*\"` matches"
                    + " none.")
        List<String> origins,
    @Key(onlyFor = "http", doc = "WAMP over plain HTTP requests.") LongPoll longPoll,
    @Key(onlyFor = "http", doc = "WAMP over HTTP requests and server-sent events.") EventStream sse,
    @Key(onlyFor = "http", doc = "HTTP/2.") Http2 http2,
    @Key(
            unset = "not encrypted",
            onlyFor = {"http", "admin-http", "raw-tcp", "mqtt"},
            doc = "Enables TLS. An `http` listener then serves HTTPS and WSS.")
        @Nullable ListenerTls tls,
    @Key(
            fallback = "true",
            onlyFor = "http",
            doc = "Offers permessage-deflate to WebSocket clients.")
        boolean compression,
    @Key(
            fallback = "[json, msgpack, cbor]",
            onlyFor = {"http", "raw-tcp", "raw-unix"},
            doc = "Serializers that clients can choose.")
        List<SerializerFormat> serializers,
    @Key(
            fallback = "true",
            onlyFor = "http",
            doc = "Accepts the batched WebSocket subprotocols (`wamp.2.json.batched`).")
        boolean batched,
    @Key(fallback = "0660", onlyFor = "raw-unix", doc = "Permissions of the socket file, in octal.")
        FileMode socketMode,
    @Key(
            unset = "required for `mqtt`",
            onlyFor = "mqtt",
            doc = "Realm that [MQTT](mqtt.md) clients join.")
        @Nullable String realm,
    @Key(onlyFor = "http", doc = "MQTT over WebSocket.") MqttOverWebSocket mqtt) {
  private static final String ANY = "*";
  private static final Pattern PATH = Pattern.compile("/[A-Za-z0-9._~/-]*");
  private static final Pattern HEADER = Pattern.compile("[a-z0-9_-]+");
  private static final Pattern ORIGIN =
      Pattern.compile(
          "\\*|null|[a-z][a-z0-9+.-]*://"
              + "(?:(?:\\*\\.)?[a-z0-9._-]+|\\[[0-9a-f:.]+])(?::[0-9]{1,5})?");

  /** A listener's protocol. */
  public enum Type {
    /** HTTP, and WAMP over WebSocket. */
    HTTP,
    /** The HTTP API for administration, metrics and health. */
    ADMIN_HTTP,
    /** WAMP raw sockets over TCP. */
    RAW_TCP,
    /** WAMP raw sockets over a Unix socket. */
    RAW_UNIX,
    /** MQTT over TCP. */
    MQTT,
    /** Links between cluster nodes. */
    CLUSTER;

    /** Returns the name in the file: {@code admin-http}. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Refuses invalid combinations with a {@link ConfigException}. */
  public ListenerSettings {
    bind = List.copyOf(bind);
    realms = List.copyOf(realms);
    extraPaths = List.copyOf(extraPaths);
    loginHeaders = loginHeaders.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    trustedProxies = List.copyOf(trustedProxies);
    origins =
        type == Type.ADMIN_HTTP
            ? origins.stream().filter(origin -> !origin.equals(ANY)).toList()
            : List.copyOf(origins);
    serializers = List.copyOf(serializers);
    checkBind(type, bind, enabled);
    if (enabled == null) {
      enabled = !bind.isEmpty();
    }
    checkPath(path, "/ws");
    checkEach("extra-paths", extraPaths, PATH, "/backend");
    checkEach("login-headers", loginHeaders, HEADER, "cookie");
    checkDefaultRealm(defaultRealm, realms);
    checkMqtt(type, realm, mqtt, realms, path);
    for (int i = 0; i < realms.size(); i++) {
      RealmEntry.checkUri("realms[" + i + "]", realms.get(i));
    }
    if (proxyProtocol != Header.OFF && trustedProxies.isEmpty()) {
      throw ConfigException.of(
          "trusted-proxies", "missing; proxy-protocol needs the addresses of the trusted proxies");
    }
    if (forwardedHeader != null && trustedProxies.isEmpty()) {
      throw ConfigException.of(
          "trusted-proxies",
          "missing; forwarded-header needs the addresses of the trusted proxies");
    }
    for (int i = 0; i < origins.size(); i++) {
      if (!ORIGIN.matcher(origins.get(i)).matches()) {
        throw ConfigException.of(
            "origins[" + i + "]",
            "'" + origins.get(i) + "' is not an origin; write it like https://example.com");
      }
    }
    if (serializers.isEmpty() || Set.copyOf(serializers).size() < serializers.size()) {
      throw ConfigException.of(
          "serializers", "must list at least one serializer, without duplicates");
    }
  }

  static void checkPath(String path, String example) {
    if (!PATH.matcher(path).matches()) {
      throw ConfigException.of("path", "'" + path + "' is not allowed; write it like " + example);
    }
  }

  private static void checkEach(String key, List<String> values, Pattern form, String example) {
    for (int i = 0; i < values.size(); i++) {
      if (!values.get(i).equals(ANY) && !form.matcher(values.get(i)).matches()) {
        throw ConfigException.of(
            key + "[" + i + "]",
            "'" + values.get(i) + "' is not allowed; write it like " + example);
      }
    }
  }

  private static void checkDefaultRealm(@Nullable String realm, List<String> realms) {
    if (realm == null) {
      return;
    }
    RealmEntry.checkUri("default-realm", realm);
    if (!realms.isEmpty() && !realms.contains(realm)) {
      throw ConfigException.of(
          "default-realm",
          realm + " is not among the listener's realms; add it to the listener's key 'realms'");
    }
  }

  private static void checkMqtt(
      Type type, @Nullable String realm, MqttOverWebSocket mqtt, List<String> realms, String path) {
    if (type == Type.MQTT && realm == null) {
      throw ConfigException.of(
          "realm", "missing; MQTT clients cannot name a realm, so write the one that they join");
    }
    if (realm != null) {
      RealmEntry.checkUri("realm", realm);
    }
    if (mqtt.realm() != null && !realms.isEmpty() && !realms.contains(mqtt.realm())) {
      throw ConfigException.of(
          "mqtt.realm",
          mqtt.realm()
              + " is not among the listener's realms; add it to the listener's key 'realms'");
    }
    if (mqtt.realm() != null && mqtt.path().equals(path)) {
      throw ConfigException.of(
          "mqtt.path",
          path + " is already the listener's path for WAMP; choose another path for MQTT");
    }
  }

  private static void checkBind(Type type, List<BindAddress> bind, @Nullable Boolean enabled) {
    boolean unix = type == Type.RAW_UNIX;
    if (bind.isEmpty() && (!unix || Boolean.TRUE.equals(enabled))) {
      throw ConfigException.of(
          "bind", "missing; write " + (unix ? "the path of the socket" : "host:port"));
    }
    if (unix && bind.size() > 1) {
      throw ConfigException.of("bind", "a raw-unix listener needs exactly one path");
    }
    for (int i = 0; i < bind.size(); i++) {
      boolean fits =
          switch (bind.get(i)) {
            case HostPort _ -> !unix;
            case UnixSocket _ -> unix;
          };
      if (!fits) {
        throw ConfigException.of(
            "bind[" + i + "]",
            "'"
                + bind.get(i)
                + "' is not "
                + (unix ? "a path; write it like ./starling.sock" : "host:port"));
      }
    }
  }

  /** Returns the transport's HTTP settings. */
  public HttpSettings http() {
    return HttpSettings.DEFAULT
        .withWebSockets(
            path,
            compression ? HttpSettings.Compression.DEFAULT : HttpSettings.Compression.OFF,
            batched)
        .withTransports(longPoll, sse, http2)
        .withUpgrades(extraPaths, loginHeaders);
  }

  /** Returns this listener's settings for the authenticator. */
  public ListenerPolicy logins() {
    return new ListenerPolicy(
        defaultRealm == null ? null : Uri.of(defaultRealm), Set.copyOf(loginHeaders));
  }

  /** Returns the trusted proxies, and how they report the client's address. */
  public ProxySettings proxies() {
    return new ProxySettings(
        address -> trustedProxies.stream().anyMatch(block -> block.contains(address)),
        proxyProtocol,
        forwardedHeader == null ? Way.EITHER : forwardedHeader);
  }

  /** Resolves the addresses of a listener of any type except {@link Type#RAW_UNIX}. */
  public InetSocketAddress[] tcpAddresses() {
    return bind.stream()
        .map(address -> ((HostPort) address).resolve())
        .toArray(InetSocketAddress[]::new);
  }

  /** Returns the path of a {@link Type#RAW_UNIX} listener. */
  public Path socketPath() {
    return ((UnixSocket) bind.getFirst()).path();
  }
}
