package io.starling.transport.http;

import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an HTTP listener.
 *
 * @param webSocketPath the WebSocket path, such as {@code /ws}; empty for none
 * @param origins the allowed origins, such as {@code https://example.com}; {@code *} matches any
 *     characters
 * @param longPoll WAMP over HTTP requests; null if disabled
 * @param eventStream WAMP over HTTP requests and server-sent events; null if disabled
 * @param http2 HTTP/2 in addition to HTTP/1.1; null if disabled
 * @param compression compression of WebSocket messages
 * @param batched whether the batched subprotocols are offered
 * @param keptHeaders lower-case names of the handshake headers that authenticators see; {@code *}
 *     for all
 * @param bodySize the maximum request body, in bytes
 * @param requestTimeout how long a client may take to send a request; extended while a body keeps
 *     arriving
 * @param idleTimeout how long a connection stays open between requests
 * @param strangers whether {@code origins} was configured, and the policy if it was not
 * @param extraPaths further WebSocket paths; {@code *} for all
 */
public record HttpSettings(
    String webSocketPath,
    List<String> origins,
    @Nullable LongPoll longPoll,
    @Nullable EventStream eventStream,
    @Nullable Http2 http2,
    Compression compression,
    boolean batched,
    Set<String> keptHeaders,
    int bodySize,
    Duration requestTimeout,
    Duration idleTimeout,
    Strangers strangers,
    Set<String> extraPaths) {

  /** The policy for web pages that only the default value of {@code origins} allows. */
  public enum Strangers {
    /** {@code origins} was configured, and every page that it allows can connect. */
    CHOSEN,
    /**
     * Only local pages, pages from the router's own address, and explicitly listed origins are
     * allowed.
     */
    REFUSED,
    /**
     * Like {@code REFUSED}, for a loopback-only listener. To prevent DNS rebinding, {@code Host}
     * must also be an IP address or a local name.
     */
    REFUSED_BY_NAME,
    /**
     * Other pages can connect too, but the authenticator sees them and may require credentials:
     * {@link io.starling.router.port.Origin#stranger}.
     */
    TOLD;

    boolean areRefused() {
      return this == REFUSED || this == REFUSED_BY_NAME;
    }
  }

  /** Settings with one WebSocket path. */
  public HttpSettings(
      String webSocketPath,
      List<String> origins,
      @Nullable LongPoll longPoll,
      @Nullable EventStream eventStream,
      @Nullable Http2 http2,
      Compression compression,
      boolean batched,
      Set<String> keptHeaders,
      int bodySize,
      Duration requestTimeout,
      Duration idleTimeout,
      Strangers strangers) {
    this(
        webSocketPath,
        origins,
        longPoll,
        eventStream,
        http2,
        compression,
        batched,
        keptHeaders,
        bodySize,
        requestTimeout,
        idleTimeout,
        strangers,
        Set.of());
  }

  /** Settings with explicitly configured origins. */
  public HttpSettings(
      String webSocketPath,
      List<String> origins,
      @Nullable LongPoll longPoll,
      @Nullable EventStream eventStream,
      @Nullable Http2 http2,
      Compression compression,
      boolean batched,
      Set<String> keptHeaders,
      int bodySize,
      Duration requestTimeout,
      Duration idleTimeout) {
    this(
        webSocketPath,
        origins,
        longPoll,
        eventStream,
        http2,
        compression,
        batched,
        keptHeaders,
        bodySize,
        requestTimeout,
        idleTimeout,
        Strangers.CHOSEN);
  }

  /** The defaults of a listener for WAMP. */
  public static final HttpSettings DEFAULT =
      new HttpSettings(
          "/ws",
          List.of("*"),
          LongPoll.DEFAULT,
          EventStream.DEFAULT,
          Http2.DEFAULT,
          Compression.DEFAULT,
          true,
          Set.of("cookie", "origin", "user-agent"),
          1 << 20,
          Duration.ofSeconds(10),
          Duration.ofSeconds(60));

  /** The defaults of a listener for administration: no WebSockets. */
  public static final HttpSettings ADMIN =
      new HttpSettings(
          "",
          List.of(),
          null,
          null,
          Http2.DEFAULT,
          Compression.OFF,
          false,
          Set.of(),
          1 << 20,
          Duration.ofSeconds(10),
          Duration.ofSeconds(60));

  /**
   * Compression of WebSocket messages.
   *
   * @param enabled whether a client's offer is accepted
   * @param sizeMin the smallest message to compress, in bytes
   */
  public record Compression(boolean enabled, int sizeMin) {

    /** On for messages of 1 KiB and more. */
    public static final Compression DEFAULT = new Compression(true, 1024);

    public static final Compression OFF = new Compression(false, Integer.MAX_VALUE);
  }

  /**
   * WAMP over HTTP requests, for networks that break WebSocket (WAMP, "HTTP Longpoll Transport").
   *
   * @param path begins with a slash and does not end with one
   * @param receiveTimeout must be below the response timeouts of clients and proxies
   */
  public record LongPoll(
      @Key(fallback = "true", doc = "Accepts [long-poll](protocol.md#wamp-over-plain-http).")
          boolean enabled,
      @Key(
              fallback = "/wamp/longpoll",
              doc = "URL path of the transport. Clients open it at `/open` under this path.")
          String path,
      @Key(
              fallback = "10s",
              min = "1s",
              max = "10m",
              doc =
                  "How long a request waits for messages. autobahn-js times out after 12 s by"
                      + " default.")
          Duration receiveTimeout,
      @Key(
              fallback = "30s",
              min = "1s",
              max = "1d",
              doc = "Closes the session if the client does not poll for this long.")
          Duration idleTimeout,
      @Key(
              name = "transports",
              fallback = "10000",
              min = "1",
              max = "1000000",
              doc = "Maximum number of open transports on the listener.")
          int transportsMax) {

    public static final LongPoll DEFAULT = Schema.defaults(LongPoll.class);

    /** Creates enabled settings. */
    public LongPoll(String path, Duration receiveTimeout, Duration idleTimeout, int transportsMax) {
      this(true, path, receiveTimeout, idleTimeout, transportsMax);
    }

    /** Throws {@link ConfigException} for an invalid path. */
    public LongPoll {
      Paths.check(path, "/wamp/longpoll");
    }
  }

  /**
   * WAMP over HTTP requests and server-sent events, compatible with Bondy.
   *
   * @param path begins with a slash and does not end with one
   * @param keepAlive must be below the idle timeout of proxies
   * @param replayBytes per transport; zero keeps nothing
   */
  public record EventStream(
      @Key(
              fallback = "true",
              doc = "Accepts [server-sent events](protocol.md#wamp-over-plain-http).")
          boolean enabled,
      @Key(
              fallback = "/wamp/sse",
              doc = "URL path of the transport. Clients open it at `/open` under this path.")
          String path,
      @Key(
              fallback = "20s",
              min = "1s",
              max = "10m",
              doc = "Idle time after which the router sends a keep-alive comment.")
          Duration keepAlive,
      @Key(
              fallback = "30s",
              min = "1s",
              max = "1d",
              doc = "Closes the session if the client has no stream open for this long.")
          Duration idleTimeout,
      @Key(
              name = "replay",
              bytes = true,
              fallback = "64KiB",
              min = "1KiB",
              max = "64MiB",
              zero = "none are kept",
              doc = "Memory for sent events that are kept for a client that reopens its stream.")
          int replayBytes,
      @Key(
              name = "transports",
              fallback = "10000",
              min = "1",
              max = "1000000",
              doc = "Maximum number of open transports on the listener.")
          int transportsMax) {

    public static final EventStream DEFAULT = Schema.defaults(EventStream.class);

    /** Creates enabled settings. */
    public EventStream(
        String path, Duration keepAlive, Duration idleTimeout, int replayBytes, int transportsMax) {
      this(true, path, keepAlive, idleTimeout, replayBytes, transportsMax);
    }

    /** Throws {@link ConfigException} for an invalid path. */
    public EventStream {
      Paths.check(path, "/wamp/sse");
    }
  }

  /**
   * HTTP/2 (RFC 9113), with WebSockets on its streams (RFC 8441).
   *
   * @param streamsMax each may be a WebSocket
   */
  public record Http2(
      @Key(
              fallback = "true",
              doc =
                  "Enables HTTP/2 in addition to HTTP/1.1, including WebSockets over HTTP/2 (RFC"
                      + " 8441).")
          boolean enabled,
      @Key(
              name = "streams",
              fallback = "100",
              min = "1",
              max = "10000",
              doc = "Maximum number of open streams per connection.")
          int streamsMax) {

    public static final Http2 DEFAULT = Schema.defaults(Http2.class);

    /** Creates enabled settings. */
    public Http2(int streamsMax) {
      this(true, streamsMax);
    }
  }

  /**
   * Validates the paths of HTTP transports. A separate class avoids a static initialization cycle
   * between the transports' defaults and the listener's.
   */
  private static final class Paths {
    private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9._~-]+)+");

    private Paths() {}

    static void check(String path, String example) {
      if (!PATH.matcher(path).matches()) {
        throw ConfigException.of("path", "'" + path + "' is not allowed; write it like " + example);
      }
    }
  }

  public HttpSettings withWebSockets(String path, Compression compressed, boolean areBatched) {
    return new HttpSettings(
        path,
        origins,
        longPoll,
        eventStream,
        http2,
        compressed,
        areBatched,
        keptHeaders,
        bodySize,
        requestTimeout,
        idleTimeout,
        strangers,
        extraPaths);
  }

  /** Returns a copy with other transports. Null disables one. */
  public HttpSettings withTransports(
      @Nullable LongPoll polling, @Nullable EventStream streaming, @Nullable Http2 multiplexing) {
    return new HttpSettings(
        webSocketPath,
        origins,
        polling,
        streaming,
        multiplexing,
        compression,
        batched,
        keptHeaders,
        bodySize,
        requestTimeout,
        idleTimeout,
        strangers,
        extraPaths);
  }

  public HttpSettings withRequestTimeout(Duration other) {
    return withTimeouts(other, idleTimeout);
  }

  public HttpSettings withIdleTimeout(Duration other) {
    return withTimeouts(requestTimeout, other);
  }

  private HttpSettings withTimeouts(Duration request, Duration idle) {
    return new HttpSettings(
        webSocketPath,
        origins,
        longPoll,
        eventStream,
        http2,
        compression,
        batched,
        keptHeaders,
        bodySize,
        request,
        idle,
        strangers,
        extraPaths);
  }

  /** Returns a copy with other allowed origins. */
  public HttpSettings withPages(List<String> named, Strangers others) {
    return new HttpSettings(
        webSocketPath,
        named,
        longPoll,
        eventStream,
        http2,
        compression,
        batched,
        keptHeaders,
        bodySize,
        requestTimeout,
        idleTimeout,
        others,
        extraPaths);
  }

  /** Returns the same settings with extra WebSocket paths, and with more headers kept. */
  public HttpSettings withUpgrades(List<String> paths, List<String> moreHeaders) {
    Set<String> headers = new HashSet<>(keptHeaders);
    headers.addAll(moreHeaders);
    return new HttpSettings(
        webSocketPath,
        origins,
        longPoll,
        eventStream,
        http2,
        compression,
        batched,
        headers,
        bodySize,
        requestTimeout,
        idleTimeout,
        strangers,
        Set.copyOf(paths));
  }

  /** Returns whether a WebSocket for WAMP can be opened at a path. */
  boolean upgradesAt(String path) {
    return !path.isEmpty()
        && (path.equals(webSocketPath) || extraPaths.contains(path) || extraPaths.contains("*"));
  }

  /** Copies the collections, and replaces disabled transports with null. */
  public HttpSettings {
    longPoll = longPoll != null && longPoll.enabled() ? longPoll : null;
    eventStream = eventStream != null && eventStream.enabled() ? eventStream : null;
    http2 = http2 != null && http2.enabled() ? http2 : null;
    origins = List.copyOf(origins);
    keptHeaders = Set.copyOf(keptHeaders);
    extraPaths = Set.copyOf(extraPaths);
  }
}
