package io.starling.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.starling.client.auth.Authentication;
import io.starling.client.session.ClientRoles;
import io.starling.wamp.auth.ChannelBinding;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.ResumeRequest;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.TransferProgress;
import io.starling.wamp.text.DurationText;
import io.starling.wamp.uri.Uri;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * How a client connects and behaves. Immutable; one configuration may serve many clients.
 *
 * {@snippet :
 * ClientConfig config =
 *     ClientConfig.builder("ws://127.0.0.1:18080/ws", "realm1")
 *         .serializers(SerializerFormat.MSGPACK)
 *         .reconnect(ReconnectPolicy.forever())
 *         .build();
 * }
 *
 * @param urls the URL of a router, or of several nodes of a cluster, which are tried in order:
 *     {@code ws://host:port/path}, {@code wss://...}, {@code rs://host:port} (raw TCP), {@code
 *     rss://host:port} (raw TCP over TLS), {@code rs+unix:///path} or {@code ws+unix:///path} (Unix
 *     sockets; {@code ws+unix:///path:/x} requests {@code /x} instead of {@code /ws})
 * @param realm the realm to join
 * @param serializers the formats to offer, in order of preference; raw sockets offer only the first
 * @param authentications the methods to offer, in order of preference
 * @param authrole the requested role; usually empty, so that the router assigns one
 * @param channelBinding how logins are bound to the TLS connection
 * @param agent the agent name that is sent in HELLO, default {@code starling-client}
 * @param timing the timeouts
 * @param limits the queue and message size limits
 * @param trust which routers are trusted over TLS, default the JVM's trust store
 * @param compression whether WebSocket compression is offered, default no
 * @param resumable whether a session resumes after a lost connection, if the router keeps it,
 *     default no
 * @param reconnect how to reconnect when a session ends; default never with one URL, and without
 *     limit with several
 * @param listener receives session lifecycle events
 * @param executor runs handlers and completes futures; default virtual threads
 * @param loops the I/O threads; default one thread that ends with the client
 * @param certificate the client certificate for mutual TLS, default none
 * @param proxy the HTTP proxy, default none; Unix sockets ignore it
 * @param mapper maps records and other objects to and from payloads, default a shared one
 * @param recovering whether the client {@linkplain Builder#recovering recovers} from a lost
 *     session, default no
 * @param errorMessages which callers get the message of a procedure's exception, default none
 */
@SuppressWarnings("exports") // Only programs that use Jackson need to read it.
public record ClientConfig(
    List<URI> urls,
    String realm,
    List<SerializerFormat> serializers,
    List<Authentication> authentications,
    Optional<String> authrole,
    Optional<String> channelBinding,
    String agent,
    Timing timing,
    ClientLimits limits,
    TlsTrust trust,
    boolean compression,
    boolean resumable,
    ReconnectPolicy reconnect,
    SessionListener listener,
    Optional<Executor> executor,
    Optional<ClientLoops> loops,
    Optional<ClientCertificate> certificate,
    Optional<HttpProxy> proxy,
    Optional<ObjectMapper> mapper,
    boolean recovering,
    ErrorMessages errorMessages) {

  /** Validates and copies the lists. */
  public ClientConfig {
    urls = List.copyOf(urls);
    if (urls.isEmpty()) {
      throw new IllegalArgumentException("at least one URL is required");
    }
    serializers = List.copyOf(serializers);
    authentications = List.copyOf(authentications);
    if (serializers.isEmpty() || authentications.isEmpty()) {
      throw new IllegalArgumentException(
          "at least one serializer and one authentication method are required");
    }
    for (Authentication method : authentications) {
      if (!channelBinding.map(method::canBind).orElse(true)) {
        throw new IllegalArgumentException(
            method.method() + " does not support the channel binding " + channelBinding.get());
      }
    }
  }

  /** Returns the first router's URL. */
  public URI url() {
    return urls.getFirst();
  }

  /**
   * The client's timeouts.
   *
   * @param connect the time from the first packet to WELCOME, default 10 s for each router
   * @param ping the idle time before the router is pinged, default 30 s; zero disables pings
   * @param close how long to wait for the replies to publications and to GOODBYE, default 5 s
   * @param pong the idle time after a ping before the connection is closed; defaults to {@code
   *     ping}
   * @param drain how long closing waits for running invocations, default zero
   */
  public record Timing(
      Duration connect, Duration ping, Duration close, Duration pong, Duration drain) {

    /** The defaults. */
    public static final Timing DEFAULT =
        new Timing(Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofSeconds(5));

    /** Validates the durations. */
    public Timing {
      if (drain.isNegative()) {
        throw new IllegalArgumentException(
            "the drain time must not be negative, found " + DurationText.of(drain));
      }
      if (!connect.isPositive()
          || ping.isNegative()
          || !close.isPositive()
          || (ping.isPositive() && !pong.isPositive())) {
        throw new IllegalArgumentException(
            "all of these durations must be positive: connect "
                + DurationText.of(connect)
                + ", ping "
                + DurationText.of(ping)
                + ", close "
                + DurationText.of(close)
                + ", pong "
                + DurationText.of(pong));
      }
    }

    /** Creates timeouts with a drain time of zero. */
    public Timing(Duration connect, Duration ping, Duration close, Duration pong) {
      this(connect, ping, close, pong, Duration.ZERO);
    }

    /** Creates timeouts in which the pong timeout equals {@code ping}. */
    public Timing(Duration connect, Duration ping, Duration close) {
      this(connect, ping, close, ping);
    }
  }

  /** Returns a builder with the defaults: all serializers, anonymous login, no reconnection. */
  public static Builder builder(String url, String realm) {
    return builder(List.of(url), realm);
  }

  /**
   * Returns a builder for the routers of a cluster. The client joins the first router that is
   * reachable and accepts it, and fails over to the next when it loses its session.
   */
  public static Builder builder(List<String> urls, String realm) {
    return new Builder(urls.stream().map(URI::create).toList(), realm);
  }

  /**
   * Returns a builder with the recommended settings for new programs. The client is {@linkplain
   * Builder#recovering recovering}, sends error messages {@linkplain ErrorMessages#WORKERS to tasks
   * and consumers} and {@linkplain Builder#drainTimeout drains} for five seconds when it closes, as
   * the TypeScript and Python clients do.
   */
  public static Builder recommended(List<String> urls, String realm) {
    Builder builder = builder(urls, realm).recovering().drainTimeout(Duration.ofSeconds(5));
    builder.errorMessages = ErrorMessages.WORKERS;
    return builder;
  }

  /** Builds HELLO, with {@code extra} as its {@code authextra}. */
  Hello hello(Map<String, Object> extra) {
    Optional<String> authid =
        authentications.stream().flatMap(method -> method.authid().stream()).findFirst();
    return new Hello(
        Uri.of(realm),
        HelloDetails.anonymous(ClientRoles.ANNOUNCED)
            .withAgent(agent)
            .withAuthMethods(authentications.stream().map(Authentication::method).toList())
            .withAuthid(authid.orElse(null))
            .withAuthrole(authrole.orElse(null))
            .withAuthExtra(extra)
            .withHandover(recovering)
            .withProgress(TransferProgress.RECEIPTS)
            .withResume(resumable ? ResumeRequest.NEW : null));
  }

  /** Builds a configuration. Not thread-safe. */
  public static final class Builder {

    private final List<URI> urls;
    private final String realm;
    private List<SerializerFormat> serializers =
        List.of(SerializerFormat.MSGPACK, SerializerFormat.CBOR, SerializerFormat.JSON);
    private List<Authentication> authentications = List.of(Authentication.anonymous());
    private Optional<String> authrole = Optional.empty();
    private Optional<String> channelBinding = Optional.empty();
    private String agent = "starling-client";
    private Timing timing = Timing.DEFAULT;
    private ClientLimits limits = ClientLimits.DEFAULT;
    private TlsTrust trust = TlsTrust.system();
    private boolean compression;
    private boolean resumable;
    private ReconnectPolicy reconnect;
    private SessionListener listener = new SessionListener() {};
    private Optional<Executor> executor = Optional.empty();
    private Optional<ClientLoops> loops = Optional.empty();
    private Optional<ClientCertificate> certificate = Optional.empty();
    private Optional<HttpProxy> proxy = Optional.empty();
    private Optional<ObjectMapper> mapper = Optional.empty();
    private boolean recovering;
    private ErrorMessages errorMessages = ErrorMessages.WAMP_ERRORS;
    private boolean retriesFirstConnection;

    private Builder(List<URI> urls, String realm) {
      this.urls = urls;
      this.realm = realm;
      this.reconnect = urls.size() > 1 ? ReconnectPolicy.forever() : ReconnectPolicy.never();
    }

    /** Sets the serializers to offer, in order of preference. */
    public Builder serializers(SerializerFormat... formats) {
      serializers = List.of(formats);
      return this;
    }

    /** Sets the authentication methods to offer, in order of preference. */
    public Builder authentication(Authentication... methods) {
      authentications = List.of(methods);
      return this;
    }

    /** Requests a role. */
    public Builder authrole(String role) {
      authrole = Optional.of(role);
      return this;
    }

    /**
     * Binds logins to the TLS connection, so that a man in the middle cannot relay them. {@code
     * cryptosign} supports {@code tls-exporter}, and {@code wamp-scram} also supports {@code
     * tls-server-end-point}. The client refuses methods, connections and routers that lack the
     * binding.
     *
     * @param type one of {@link ChannelBinding#TYPES}
     */
    public Builder channelBinding(String type) {
      channelBinding = Optional.of(type);
      return this;
    }

    /** Sets the agent name that is sent in HELLO. */
    public Builder agent(String name) {
      agent = name;
      return this;
    }

    /** Sets all timeouts. */
    public Builder timing(Timing times) {
      timing = times;
      return this;
    }

    /** Sets the timeout for connecting and joining. */
    public Builder connectTimeout(Duration timeout) {
      timing = new Timing(timeout, timing.ping(), timing.close(), timing.pong(), timing.drain());
      return this;
    }

    /** Like {@link #connectTimeout(Duration)}, in the form {@code 5s}. */
    public Builder connectTimeout(String timeout) {
      return connectTimeout(Durations.parse(timeout));
    }

    /** Sets the idle time before the router is pinged; zero disables pings. */
    public Builder pingInterval(Duration interval) {
      return pingInterval(interval, interval);
    }

    /** Like {@link #pingInterval(Duration)}, in the form {@code 5s}. */
    public Builder pingInterval(String interval) {
      return pingInterval(Durations.parse(interval));
    }

    /**
     * Sets how soon a dead connection is detected.
     *
     * @param interval the idle time before the router is pinged; zero disables pings
     * @param timeout the idle time after a ping before the connection is closed
     */
    public Builder pingInterval(Duration interval, Duration timeout) {
      timing = new Timing(timing.connect(), interval, timing.close(), timeout, timing.drain());
      return this;
    }

    /** Like {@link #pingInterval(Duration, Duration)}, in the form {@code 5s}. */
    public Builder pingInterval(String interval, String timeout) {
      return pingInterval(Durations.parse(interval), Durations.parse(timeout));
    }

    /**
     * Makes closing unregister all procedures first, and then wait this long for running
     * invocations, received events and open publications. With zero, it waits only for the answers
     * to publications that it can send in its present session.
     */
    public Builder drainTimeout(Duration timeout) {
      timing = new Timing(timing.connect(), timing.ping(), timing.close(), timing.pong(), timeout);
      return this;
    }

    /** Like {@link #drainTimeout(Duration)}, in the form {@code 5s}. */
    public Builder drainTimeout(String timeout) {
      return drainTimeout(Durations.parse(timeout));
    }

    /** Sets the queue and message size limits. */
    public Builder limits(ClientLimits bounds) {
      limits = bounds;
      return this;
    }

    /** Sets which TLS server certificates are trusted. */
    public Builder trust(TlsTrust routers) {
      trust = routers;
      return this;
    }

    /** Sets the client certificate for mutual TLS. */
    public Builder certificate(ClientCertificate shown) {
      certificate = Optional.of(shown);
      return this;
    }

    /** Maps objects with this mapper's modules and settings, whatever the serializer is. */
    public Builder mapper(ObjectMapper custom) {
      mapper = Optional.of(custom);
      return this;
    }

    /** Connects through an HTTP proxy. */
    public Builder proxy(HttpProxy between) {
      proxy = Optional.of(between);
      return this;
    }

    /** Offers WebSocket compression. */
    public Builder compression() {
      compression = true;
      return this;
    }

    /**
     * Enables session resumption. If the connection is lost, the router keeps the session and the
     * client reconnects to it. No message is lost, and requests and handlers see only a delay. If
     * the router has not kept the session, the {@link #reconnect} policy applies.
     */
    public Builder resumable() {
      resumable = true;
      return this;
    }

    /**
     * Makes the client recover from lost connections and sessions by itself.
     *
     * <ul>
     *   <li>It resumes its session if it can, and otherwise reconnects until it is closed or its
     *       login is refused. It notices a silent connection within 20 seconds.
     *   <li>A subscription sees each event of a durable topic once and in order. Wherever events
     *       may be missing, its handler gets a {@link EventHandler#gap gap notice}.
     *   <li>When its node stops, it opens a session on another node before it leaves the old one.
     *   <li>Requests wait up to a minute for a new session.
     *   <li>A client that is logged in repeats an unacknowledged publication with the same
     *       deduplication id.
     *   <li>A message above the router's size limit fails only its own request.
     * </ul>
     *
     * <p>To change the delays, call {@link #reconnect} or {@link #pingInterval} afterwards.
     */
    public Builder recovering() {
      recovering = true;
      Duration tenSeconds = Duration.ofSeconds(10);
      return resumable()
          .reconnect(new ReconnectPolicy(Duration.ofMillis(250), tenSeconds, Integer.MAX_VALUE))
          .pingInterval(tenSeconds);
    }

    /**
     * Sends the message of any exception that a procedure throws to every caller. The stack trace
     * stays in this process.
     */
    public Builder errorMessages() {
      errorMessages = ErrorMessages.ALL;
      return this;
    }

    /** Sets the policy for reconnecting after a session ends. */
    public Builder reconnect(ReconnectPolicy policy) {
      reconnect = policy;
      return this;
    }

    /**
     * Makes {@link WampClient#connect(ClientConfig)} keep trying, so that a service can start
     * before its router. A permanently refused login and an unknown realm still fail. The attempts
     * follow the {@link #reconnect} policy, or {@link ReconnectPolicy#forever()} if there is none.
     */
    public Builder retryFirstConnection() {
      retriesFirstConnection = true;
      return this;
    }

    /** Sets the listener for session lifecycle events. */
    public Builder listener(SessionListener sessions) {
      listener = sessions;
      return this;
    }

    /**
     * Sets the executor that runs handlers and completes futures. A direct executor is fastest, but
     * its tasks run on the event loop and must not block.
     */
    public Builder executor(Executor tasks) {
      executor = Optional.of(tasks);
      return this;
    }

    /** Sets I/O threads that several clients can share. */
    public Builder loops(ClientLoops shared) {
      loops = Optional.of(shared);
      return this;
    }

    /** Returns the configuration. */
    public ClientConfig build() {
      return new ClientConfig(
          urls,
          realm,
          serializers,
          authentications,
          authrole,
          channelBinding,
          agent,
          timing,
          limits,
          trust,
          compression,
          resumable,
          retriesFirstConnection ? reconnect.retryingFirstConnection() : reconnect,
          listener,
          executor,
          loops,
          certificate,
          proxy,
          mapper,
          recovering,
          errorMessages);
    }
  }
}
