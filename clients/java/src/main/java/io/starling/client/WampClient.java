package io.starling.client;

import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.starling.client.transport.Connector;
import io.starling.client.transport.ConnectorSettings;
import io.starling.client.transport.Endpoint;
import io.starling.client.transport.NettyConnector;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A WAMP client: a session in a realm of a router, in all four client roles.
 *
 * {@snippet :
 * WampClient client = WampClient.connect("ws://127.0.0.1:18080/ws", "realm1").join();
 * client.register("com.shop.add", invocation -> 7).join();
 * client.subscribe("com.shop.sold", event -> show(event.args())).join();
 * Object seven = client.call("com.shop.add", 3, 4).join().value();
 * client.publish("com.shop.sold", "book", 2);
 * client.close();
 * }
 *
 * <p><b>Threads.</b> All methods may be called from any thread, handlers included, and none blocks
 * except {@link #close()} and the methods of a proxy that return no future. Requests made by one
 * thread reach the router in the order they were made. Futures are completed, and handlers called,
 * on the configured executor; by default they get virtual threads, so they may block. Events of one
 * subscription are handled one at a time, in the order of arrival; events of different
 * subscriptions are handled concurrently, and so are invocations. Progressive results of one call
 * are handled one at a time and in order, all before its future completes. With an executor that
 * runs tasks in the calling thread, handlers run on the event loop and must not block.
 *
 * <p><b>Lifecycle.</b> A client is open until {@link #close()}, or until its session ends and its
 * {@link ReconnectPolicy} gives up. While there is no session, requests fail with {@link
 * ConnectionException}. Requests in flight fail too when a session is lost, because the router may
 * or may not have acted on them. Subscriptions and registrations are restored in the next session.
 * A {@linkplain ClientConfig.Builder#recovering recovering} client also queues requests, and
 * recovers the events that it has missed.
 *
 * <p><b>Backpressure.</b> Requests are queued while the connection is not writable, and fail if the
 * queue is full ({@link ClientLimits}). When you send many requests, wait for the futures of
 * earlier ones.
 */
public final class WampClient implements AutoCloseable {

  /** The event loop enforces the timeouts. This allows for a machine that delays its threads. */
  private static final Duration CLOSE_GRACE = Duration.ofSeconds(10);

  private final ClientCore core;
  private final Duration closeTimeout;
  private final Presence presence;

  /** Completes the futures of unacknowledged publications. */
  private final Dispatcher unacknowledged;

  WampClient(ClientCore core, Duration closeTimeout, Dispatcher unacknowledged) {
    this.unacknowledged = unacknowledged;
    this.core = core;
    this.closeTimeout = closeTimeout;
    this.presence = new Presence(core);
  }

  /** Connects anonymously and with the defaults, see {@link #connect(ClientConfig)}. */
  public static CompletableFuture<WampClient> connect(String url, String realm) {
    return connect(ClientConfig.builder(url, realm).build());
  }

  /**
   * Connects and joins the realm. The client tries each router once, in order, unless it is
   * configured to {@linkplain ClientConfig.Builder#retryFirstConnection keep trying}.
   *
   * @return the client. The future fails with {@link AbortException} if the router refuses, or with
   *     {@link ConnectionException} if it is unreachable. Cancelling it, or a timeout from {@code
   *     orTimeout}, ends the attempts
   * @throws IllegalArgumentException if the configuration is invalid
   */
  public static CompletableFuture<WampClient> connect(ClientConfig config) {
    return connect(config, connectors(config, OptionalInt.empty()));
  }

  /**
   * Joins the realm through a custom connector instead of the URLs, on the configured loops. This
   * is for modules that run inside a router's process.
   */
  @SuppressWarnings("exports") // Only those modules see connectors.
  public static CompletableFuture<WampClient> connect(ClientConfig config, Connector connector) {
    return connect(config, loop -> List.of(connector));
  }

  private static CompletableFuture<WampClient> connect(
      ClientConfig config, Function<EventLoop, List<Connector>> connectors) {
    ClientLoops loops = config.loops().orElseGet(() -> ClientLoops.create(1));
    NettyLoop loop = new NettyLoop(loops.next());
    Dispatcher dispatcher =
        new Dispatcher(
            config.executor().orElseGet(WampClient::virtualThreads),
            config.limits().eventsWaiting());
    ClientCore core =
        new ClientCore(config, connectors.apply(loop.loop()), loop, dispatcher, new SecureRandom());
    if (config.loops().isEmpty()) {
      CompletableFuture<?> ignored = core.closed().thenRun(loops::close);
    }
    Dispatcher unacknowledged =
        config.executor().isPresent()
            ? dispatcher
            : new Dispatcher(
                new BatchedCompletions(loop, dispatcher.executor()), dispatcher.waitingMax());
    Duration closeTimeout = config.timing().drain().plus(config.timing().close());
    WampClient client = new WampClient(core, closeTimeout, unacknowledged);
    CompletableFuture<WampClient> joined = core.start().thenApply(done -> client);
    CompletableFuture<?> ignored =
        joined.whenComplete(
            (value, failure) -> {
              if (joined.isCancelled() || failure instanceof TimeoutException) {
                leave(core);
              }
            });
    return joined;
  }

  /**
   * Joins the realm as a relay, which passes messages on to another session. A relay differs from
   * an ordinary client in three ways:
   *
   * <ul>
   *   <li>Payloads are not parsed. The only argument of an event, invocation or result is its
   *       {@link io.starling.wamp.message.Payload}, and such a list of arguments is sent unchanged.
   *   <li>A message above the router's size limit fails alone, with {@code
   *       wamp.error.payload_size_exceeded}.
   *   <li>The connection is alive while data makes progress in both directions, however slowly.
   * </ul>
   *
   * @param sendBytesMax the largest message to send, unless the router announces a lower limit
   */
  public static CompletableFuture<WampClient> relay(ClientConfig config, int sendBytesMax) {
    return connect(config, connectors(config, OptionalInt.of(sendBytesMax)));
  }

  /**
   * Like {@link #relay(ClientConfig, int)}, for modules of a router, which loads TLS files itself.
   *
   * @param tls replaces the configuration's trust and certificate. It is called once, and only if a
   *     URL uses TLS
   */
  @SuppressWarnings("exports") // Only those modules need to read Netty.
  public static CompletableFuture<WampClient> relay(
      ClientConfig config, int sendBytesMax, Supplier<SslContext> tls) {
    SslContext context = usesTls(config) ? tls.get() : null;
    Supplier<@Nullable SslContext> fixed = () -> context;
    return connect(config, connectors(config, OptionalInt.of(sendBytesMax), fixed));
  }

  private static boolean usesTls(ClientConfig config) {
    return config.urls().stream().map(Endpoint::of).anyMatch(Endpoint::isTls);
  }

  private static void leave(ClientCore core) {
    CompletableFuture<?> ignored = core.close(WampUris.CLOSE_REALM.text());
  }

  private static Function<EventLoop, List<Connector>> connectors(
      ClientConfig config, OptionalInt relayBytesMax) {
    Supplier<@Nullable SslContext> tls =
        usesTls(config)
            ? new TlsContexts(config.trust(), config.certificate())::current
            : () -> null;
    return connectors(config, relayBytesMax, tls);
  }

  private static Function<EventLoop, List<Connector>> connectors(
      ClientConfig config, OptionalInt relayBytesMax, Supplier<@Nullable SslContext> tls) {
    List<Endpoint> endpoints = config.urls().stream().map(Endpoint::of).toList();
    List<ConnectorSettings> routers = routers(config, endpoints, tls.get(), relayBytesMax);
    return loop ->
        routers.stream().<Connector>map(router -> new NettyConnector(router, loop, tls)).toList();
  }

  private static List<ConnectorSettings> routers(
      ClientConfig config,
      List<Endpoint> endpoints,
      @Nullable SslContext tls,
      OptionalInt relayBytesMax) {
    ConnectorSettings.Proxy proxy = config.proxy().map(WampClient::proxy).orElse(null);
    return endpoints.stream()
        .map(
            endpoint ->
                new ConnectorSettings(
                    endpoint,
                    endpoint.isTls() ? tls : null,
                    endpoint.isUnix() ? null : proxy,
                    config.serializers(),
                    config.limits().messageBytes(),
                    config.limits().outboundBytes(),
                    config.timing().connect(),
                    config.timing().ping(),
                    config.timing().pong(),
                    config.compression(),
                    relayBytesMax))
        .toList();
  }

  private static ConnectorSettings.Proxy proxy(HttpProxy proxy) {
    return new ConnectorSettings.Proxy(proxy.host(), proxy.port(), proxy.login().orElse(null));
  }

  private static Executor virtualThreads() {
    return Thread.ofVirtual().name("starling-client-", 0)::start;
  }

  /** Returns whether the client is connected, and otherwise why not. */
  public ConnectionState state() {
    return core.connectionState();
  }

  /**
   * Returns the present session, empty while there is none. A resumable session outlasts its
   * connection, so use {@link #state()} for a health check.
   */
  public Optional<SessionInfo> session() {
    return core.session();
  }

  /**
   * Publishes an event.
   *
   * @return the publication id; fails if the router refuses the event
   */
  public CompletableFuture<OptionalLong> publish(String topic, @Nullable Object... args) {
    return publish(PublishRequest.to(topic).withArgs(args));
  }

  /**
   * Publishes an event.
   *
   * @return the publication id; fails if the router refuses the event. Without an acknowledgement,
   *     it is empty, and completes when the connection has taken the event.
   */
  public CompletableFuture<OptionalLong> publish(PublishRequest request) {
    return request.options().acknowledge()
        ? core.verbs().publish(request)
        : core.verbs().publish(request, unacknowledged);
  }

  /**
   * Publishes, and completes the future on the I/O thread, which saves an executor task for each
   * event. The future's callbacks must not block.
   */
  public CompletableFuture<OptionalLong> publishInline(PublishRequest request) {
    return core.verbs().publish(request, Dispatcher.INLINE);
  }

  /** Subscribes to exactly this topic. */
  public CompletableFuture<Subscription> subscribe(String topic, EventHandler handler) {
    return subscribe(SubscribeRequest.to(topic), handler);
  }

  /** Subscribes with options. */
  public CompletableFuture<Subscription> subscribe(SubscribeRequest request, EventHandler handler) {
    return core.verbs().subscribe(request, handler);
  }

  /**
   * Subscribes to exactly this topic, and maps each event as {@link Event#as} does. An event that
   * does not fit the type is logged and skipped.
   */
  public <T> CompletableFuture<Subscription> subscribe(
      String topic, Class<T> type, TypedEventHandler<? super T> handler) {
    return subscribe(topic, event -> handler.handle(event.as(type)));
  }

  /**
   * Subscribes, loads the application's state, and then delivers the events. The loader runs again
   * after each gap.
   *
   * @throws IllegalStateException unless the client is recovering; other clients see no gaps
   */
  public CompletableFuture<Subscription> subscribe(
      SubscribeRequest request, StateLoader loader, EventHandler handler) {
    if (!core.config().recovering()) {
      throw new IllegalStateException("a loader needs a client from ClientConfig.recommended");
    }
    return core.verbs().subscribe(request, loader, handler);
  }

  /** Reads the newest events of a durable topic, at most {@code last}. */
  public CompletableFuture<HistoryPage> history(String topic, int last) {
    return history(topic, MatchPolicy.EXACT, last, "now");
  }

  /** Reads the last events of a pattern before a position, a time, or {@code now}. */
  public CompletableFuture<HistoryPage> history(
      String topic, MatchPolicy match, int last, String before) {
    return new HistoryPage.Query(core, topic, match, last).read(before);
  }

  /** Registers exactly this procedure, and maps its argument as {@link Invocation#arg} does. */
  public <T> CompletableFuture<Registration> register(
      String procedure, Class<T> type, TypedInvocationHandler<? super T> handler) {
    return register(procedure, invocation -> handler.handle(invocation.arg(0, type)));
  }

  /** Registers exactly this procedure. */
  public CompletableFuture<Registration> register(String procedure, InvocationHandler handler) {
    return register(RegisterRequest.of(procedure), handler);
  }

  /** Registers a procedure with options. */
  public CompletableFuture<Registration> register(
      RegisterRequest request, InvocationHandler handler) {
    return core.verbs().register(request, handler);
  }

  /** Calls a procedure; see {@link PendingCall#result()}. */
  public CompletableFuture<CallResult> call(String procedure, @Nullable Object... args) {
    return call(CallRequest.to(procedure).withArgs(args));
  }

  /** Calls a procedure; see {@link PendingCall#result()}. */
  public CompletableFuture<CallResult> call(CallRequest request) {
    return start(request).result();
  }

  /** Starts a call, and returns a handle for canceling it or sending more chunks. */
  public PendingCall start(CallRequest request) {
    return core.verbs().call(request);
  }

  /**
   * Returns an implementation of an interface whose methods have {@link Procedure} or {@link
   * Topic}. Parameters are sent in order, or as {@linkplain Keyword keyword arguments}.
   *
   * {@snippet :
   * ShopApi shop = client.proxy(ShopApi.class);
   * Receipt receipt = shop.order(new Order("book", 2));
   * }
   *
   * @throws IllegalArgumentException if an abstract method is not annotated correctly
   */
  public <T> T proxy(Class<T> api) {
    return proxy(api, UnaryOperator.identity());
  }

  /**
   * Like {@link #proxy(Class)}, with options for each call, such as {@code call ->
   * call.withTimeout(limit)}.
   */
  public <T> T proxy(Class<T> api, UnaryOperator<CallRequest> options) {
    return ApiProxy.of(this, api, options);
  }

  /**
   * Serves an interface of the kind that {@link #proxy} takes. Each {@link Procedure} method is
   * registered with a description that is derived from its signature, and each {@link Topic} method
   * is subscribed.
   *
   * @return completes when the router has accepted all methods; if it refuses one, none is served
   * @throws IllegalArgumentException if an abstract method is not annotated correctly, or two
   *     methods have the same procedure
   */
  public <T> CompletableFuture<Service> serve(Class<T> api, T implementation) {
    return serve(api, implementation, UnaryOperator.identity());
  }

  /**
   * Like {@link #serve(Class, Object)}, with options for each registration. To run several
   * instances, pass {@code request -> request.withInvoke(InvocationPolicy.ROUNDROBIN)}. Every
   * instance receives the events of the {@link Topic} methods.
   */
  public <T> CompletableFuture<Service> serve(
      Class<T> api, T implementation, UnaryOperator<RegisterRequest> options) {
    return Service.start(this, core.mapper(), api, implementation, options);
  }

  /**
   * Opens a live map, and completes when its first snapshot has arrived.
   *
   * @param reader reads a value without blocking, such as {@code event -> event.as(Card.class)}
   */
  public <T extends @Nullable Object> CompletableFuture<LiveMap<T>> watchMap(
      SubscribeRequest pattern, Function<Event, T> reader) {
    return LiveMap.open(this, core, pattern, reader);
  }

  /**
   * Writes a topic's retained value without watching it. Completes when the value is on two disks,
   * or on one if its node is alone.
   */
  public CompletableFuture<Void> setRetained(String topic, @Nullable Object value) {
    return setRetained(topic, value, UnaryOperator.identity());
  }

  /** Writes a retained value with options, such as {@link PublishRequest#withRevision}. */
  public CompletableFuture<Void> setRetained(
      String topic, @Nullable Object value, UnaryOperator<PublishRequest> options) {
    return write(PublishRequest.to(topic).withArgs(Collections.singletonList(value)), options);
  }

  /** Removes a topic's retained value, and completes when the removal is stored like a write. */
  public CompletableFuture<Void> deleteRetained(String topic) {
    return deleteRetained(topic, UnaryOperator.identity());
  }

  /** Removes a retained value with options, such as {@link PublishRequest#withRevision}. */
  public CompletableFuture<Void> deleteRetained(
      String topic, UnaryOperator<PublishRequest> options) {
    return write(
        PublishRequest.to(topic), it -> options.apply(it).retaining(RetainedState.REMOVE, true));
  }

  private CompletableFuture<Void> write(
      PublishRequest bare, UnaryOperator<PublishRequest> options) {
    return publish(options.apply(bare.withStored(true).withPublisherIncluded()))
        .thenAccept(id -> {});
  }

  /** Returns this client's access to tasks, which are calls that outlive their caller. */
  public Tasks tasks() {
    return new Tasks(core);
  }

  /** Returns this client's access to presence rooms. */
  public Presence presence() {
    return presence;
  }

  /** Like {@link #leave(String)}, with the reason {@code wamp.close.close_realm}. */
  public CompletableFuture<@Nullable Void> leave() {
    return leave(WampUris.CLOSE_REALM.text());
  }

  /**
   * Sends all earlier requests, waits for the replies to publications, sends GOODBYE, and closes
   * the client. With a {@linkplain ClientConfig.Builder#drainTimeout drain timeout}, it first
   * unregisters its procedures and waits for their running invocations.
   *
   * @param reason a close URI
   * @return completes when the client is closed
   */
  public CompletableFuture<@Nullable Void> leave(String reason) {
    return core.close(reason).copy();
  }

  /** Completes when the client is permanently closed, for any reason. */
  public CompletableFuture<@Nullable Void> closed() {
    return core.closed().copy();
  }

  /**
   * Leaves and waits until the client is closed, at most 10 seconds longer than the drain and close
   * timeouts. A procedure should call {@link #leave()} instead, or it would wait for itself.
   */
  @Override
  public void close() {
    try {
      leave().get(closeTimeout.plus(CLOSE_GRACE).toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("the client did not close", e);
    }
  }
}
