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
 * How an HTTP listener behaves.
 *
 * @param webSocketPath where WebSockets are upgraded, such as {@code /ws}; empty for nowhere
 * @param origins whose pages may connect and call: origins such as {@code https://example.com}, in
 *     which {@code *} stands for any characters
 * @param longPoll WAMP over HTTP requests; null when switched off
 * @param eventStream WAMP over HTTP requests and server-sent events; null when switched off
 * @param http2 HTTP/2 beside HTTP/1.1; null when switched off
 * @param compression compression of WebSocket messages
 * @param batched whether the batched subprotocols are offered
 * @param keptHeaders lower-case names of the headers of the upgrade that authenticators see; {@code
 *     *} for all
 * @param bodySize the longest request body, in octets
 * @param requestTimeout how long a client may take to send a request; one with a long body has more
 *     time while the body goes on
 * @param idleTimeout how long a connection stays open between requests
 * @param strangers whether {@code origins} was chosen, and what counts otherwise
 * @param extraPaths further paths at which WebSockets are upgraded; {@code *} for all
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

  /** What is done with pages that {@code origins} admits only because nobody has chosen it. */
  public enum Strangers {
    /** It was chosen: whom it admits may connect. */
    CHOSEN,
    /**
     * Only pages of this machine and of the router's own address may do anything, and those that
     * {@code origins} names.
     */
    REFUSED,
    /**
     * The same for a listener that only this machine reaches. It has to be called by an address or
     * by a name of this machine as well, since a stranger can have a name of a page lead here.
     */
    REFUSED_BY_NAME,
    /**
     * Others may connect as well; they are told to the authenticator, which may want a proof:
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

  /** Settings with origins that were chosen. */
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
   * @param enabled whether it is agreed to when a client offers it
   * @param sizeMin the size in octets from which messages are compressed
   */
  public record Compression(boolean enabled, int sizeMin) {

    /** On for messages of 1 KiB and more. */
    public static final Compression DEFAULT = new Compression(true, 1024);

    /** Never. */
    public static final Compression OFF = new Compression(false, Integer.MAX_VALUE);
  }

  /**
   * WAMP over HTTP requests, for networks that break WebSocket (WAMP, "HTTP Longpoll Transport").
   *
   * @param path begins with a slash and does not end with one
   * @param receiveTimeout below the time that clients and proxies wait for an answer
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

    /** The defaults. */
    public static final LongPoll DEFAULT = Schema.defaults(LongPoll.class);

    /** Makes settings of a transport that is switched on. */
    public LongPoll(String path, Duration receiveTimeout, Duration idleTimeout, int transportsMax) {
      this(true, path, receiveTimeout, idleTimeout, transportsMax);
    }

    /** Refuses what is no path with a {@link ConfigException}. */
    public LongPoll {
      Paths.check(path, "/wamp/longpoll");
    }
  }

  /**
   * WAMP over HTTP requests and server-sent events, as Bondy has it.
   *
   * @param path begins with a slash and does not end with one
   * @param keepAlive below the time after which proxies close silent connections
   * @param replayBytes for each transport; zero when nothing is kept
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

    /** The defaults. */
    public static final EventStream DEFAULT = Schema.defaults(EventStream.class);

    /** Makes settings of a transport that is switched on. */
    public EventStream(
        String path, Duration keepAlive, Duration idleTimeout, int replayBytes, int transportsMax) {
      this(true, path, keepAlive, idleTimeout, replayBytes, transportsMax);
    }

    /** Refuses what is no path with a {@link ConfigException}. */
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

    /** The defaults. */
    public static final Http2 DEFAULT = Schema.defaults(Http2.class);

    /** Makes settings of HTTP/2 that is switched on. */
    public Http2(int streamsMax) {
      this(true, streamsMax);
    }
  }

  /**
   * The paths of HTTP transports. It is a class of its own, so that the defaults of a transport do
   * not wait for those of the listener, which have them.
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

  /** Returns the same settings with other WebSockets. */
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

  /** Returns the same settings with other transports; null switches one off. */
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

  /** Returns the same settings with another time for a request. */
  public HttpSettings withRequestTimeout(Duration other) {
    return withTimeouts(other, idleTimeout);
  }

  /** Returns the same settings with another time between requests. */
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

  /** Returns the same settings for other web pages. */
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

  /** Copies its lists; what is switched off is not there. */
  public HttpSettings {
    longPoll = longPoll != null && longPoll.enabled() ? longPoll : null;
    eventStream = eventStream != null && eventStream.enabled() ? eventStream : null;
    http2 = http2 != null && http2.enabled() ? http2 : null;
    origins = List.copyOf(origins);
    keptHeaders = Set.copyOf(keptHeaders);
    extraPaths = Set.copyOf(extraPaths);
  }
}
