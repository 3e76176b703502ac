package io.starling.transport;

import io.netty.buffer.AdaptiveByteBufAllocator;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.starling.router.Router;
import io.starling.router.RouterLoop;
import io.starling.router.loop.GuardedWork;
import io.starling.router.port.DisconnectMode;
import io.starling.router.port.Limits;
import io.starling.router.port.Origin;
import io.starling.router.session.DrainScope;
import io.starling.transport.http.HttpSettings;
import io.starling.transport.limits.ConnectionLimits;
import io.starling.transport.link.AddressLimit;
import io.starling.transport.link.ConnectionMemory;
import io.starling.transport.link.LinkSettings;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.link.ReceiveBudget;
import io.starling.transport.link.SendBudget;
import io.starling.transport.metrics.TransportCounters;
import io.starling.transport.tls.ServedTls;
import io.starling.transport.tls.TlsContext;
import io.starling.transport.tls.TlsSettings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The network side of a router: its event loops and its listeners.
 *
 * <pre>{@code
 * try (NettyTransport transport = NettyTransport.start(router, limits, TransportSettings.DEFAULT)) {
 *   transport.open(Listener.rawTcp("raw-tcp", new InetSocketAddress("127.0.0.1", 0)));
 *   ...
 *   transport.stopAccepting();
 * }
 * }</pre>
 *
 * <p>Threads: safe for all; {@link #open} and {@link #close(Duration)} block and must not be called
 * from an event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
public final class NettyTransport implements AutoCloseable {

  private static final Duration CLOSE_DEFAULT = Duration.ofSeconds(10);
  private static final int WATER_HIGH = 64 << 10;

  /** The kernel's accept backlog, per listening socket. */
  private static final int BACKLOG = 4096;

  private final TransportSettings settings;
  private final IoBackend backend;
  private final EventLoopGroup workers;
  private final EventLoopGroup acceptors;

  final HandshakeThreads handshakes;

  private final List<NettyLoop> loops = new ArrayList<>();
  private final List<RouterLoop> cores = new ArrayList<>();
  private final ConnectionGate gate;
  private final ConnectionMemory memory;
  private final UnfinishedHandshakes unfinished;
  private final ReceiveBudget receiving;
  private final SendBudget sending;
  private final AddressLimit httpTransports;
  private final TransportCounters acceptCounters = new TransportCounters();
  private final ByteBufAllocator allocator;
  private final @Nullable RecvByteBufAllocator receive;
  private final WriteBufferWaterMark waterMark;
  private final Map<String, List<Channel>> open = new LinkedHashMap<>();

  /** The addresses at which each suspended listener was open. */
  private final Map<String, List<SocketAddress>> suspended = new HashMap<>();

  private final List<ConnectionInitializer> entrances = new CopyOnWriteArrayList<>();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final AtomicInteger nextLocal = new AtomicInteger();
  private final Map<String, TlsContext> certificates = new ConcurrentHashMap<>();

  private NettyTransport(Router router, Limits limits, TransportSettings settings) {
    this.settings = settings;
    this.backend = settings.sockets().io();
    this.gate = new ConnectionGate(settings.connections(), settings.loopbackFree());
    this.httpTransports =
        new AddressLimit(
            settings.connections().httpTransportsPerAddress(), settings.loopbackFree());
    this.allocator =
        switch (settings.sockets().allocator()) {
          case POOLED -> PooledByteBufAllocator.DEFAULT;
          case ADAPTIVE -> new AdaptiveByteBufAllocator();
        };
    this.receive = backend.resolve() == IoBackend.IO_URING ? null : new SharedReceive();
    int high = Math.clamp(limits.outboundSoft() / 2, 2, WATER_HIGH);
    this.waterMark = new WriteBufferWaterMark(high / 2, high);
    this.workers =
        new MultiThreadIoEventLoopGroup(
            router.loops(), new DefaultThreadFactory("starling-loop"), backend.handlers());
    // A separate thread keeps connection bursts away from the loops. With a single loop, it would
    // only add a wake-up per connection.
    this.acceptors =
        router.loops() == 1
            ? workers
            : new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("starling-accept"), backend.handlers());
    this.handshakes = new HandshakeThreads(router.loops());
    this.memory = new ConnectionMemory(router.nodeMemory());
    this.unfinished = new UnfinishedHandshakes(memory::handshakesMax);
    this.receiving = new ReceiveBudget(settings.receiving());
    this.sending = new SendBudget(settings.sending());
    LinkSettings links =
        new LinkSettings(
            allocator,
            settings.messages(),
            settings.silence(),
            settings.closeTimeout(),
            limits.outboundSoft(),
            receiving,
            sending);
    for (EventExecutor executor : workers) {
      RouterLoop core = router.loop(loops.size());
      cores.add(core);
      loops.add(new NettyLoop((EventLoop) executor, core, links));
    }
  }

  /**
   * Starts a thread for each of a router's loops, which is then confined to that thread. No
   * listener is open yet.
   *
   * @param limits the router's limits
   */
  public static NettyTransport start(Router router, Limits limits, TransportSettings settings) {
    NettyTransport transport = new NettyTransport(router, limits, settings);
    transport.loops.forEach(NettyLoop::start);
    return transport;
  }

  /** Changes the limits for new connections and HTTP transports. The open ones stay. */
  public void limitConnections(ConnectionLimits limits) {
    gate.setLimits(limits);
    httpTransports.setMax(limits.httpTransportsPerAddress());
  }

  /** Opens a listener for clients; see {@link #open(Listener, ListenerPurpose)}. */
  public List<SocketAddress> open(Listener listener) throws IOException {
    return open(listener, ListenerPurpose.CLIENTS);
  }

  /**
   * Opens a listener.
   *
   * @return the bound addresses, with the ports that were chosen
   * @throws IOException if an address cannot be bound; the listener's other addresses are then
   *     closed
   */
  public synchronized List<SocketAddress> open(Listener listener, ListenerPurpose purpose)
      throws IOException {
    if (open.containsKey(listener.name())) {
      throw new IllegalStateException("listener " + listener.name() + " is already open");
    }
    TlsSettings encryption = listener.tls();
    TlsContext context =
        encryption == null
            ? null
            : new TlsContext(
                encryption, settings.silence().handshakeTimeout(), listener.protocols());
    ConnectionInitializer entrance =
        new ConnectionInitializer(
            listener,
            purpose,
            context,
            new ConnectionInitializer.Surroundings(
                allocator,
                receive,
                waterMark,
                settings.silence().handshakeTimeout(),
                handshakes,
                unfinished,
                gate,
                memory,
                httpTransports));
    List<SocketAddress> addresses = listen(entrance, listener.addresses());
    entrances.add(entrance);
    return addresses;
  }

  private List<SocketAddress> listen(ConnectionInitializer entrance, List<SocketAddress> at)
      throws IOException {
    List<Channel> channels = new ArrayList<>();
    try {
      for (SocketAddress address : at) {
        channels.add(bind(address, entrance));
      }
    } catch (IOException | RuntimeException failed) {
      channels.forEach(channel -> channel.close().awaitUninterruptibly());
      throw failed;
    }
    open.put(entrance.listener().name(), channels);
    keepFresh(entrance, channels.getFirst());
    return addressesOf(channels);
  }

  /** Polls for changed certificates until the listener is closed. */
  private void keepFresh(ConnectionInitializer entrance, Channel server) {
    TlsContext context = entrance.tls();
    TlsSettings encryption = entrance.listener().tls();
    if (context == null || encryption == null) {
      return;
    }
    String name = entrance.listener().name();
    Duration interval = encryption.reloadInterval();
    certificates.put(name, context);
    server.closeFuture().addListener(_ -> certificates.remove(name, context));
    if (interval.isPositive()) {
      GuardedWork reloads = new GuardedWork("certificate-reload");
      Future<?> looking =
          acceptors.scheduleWithFixedDelay(
              () -> Thread.startVirtualThread(() -> reloads.attempt(context::reloadIfChanged)),
              interval.toNanos(),
              interval.toNanos(),
              TimeUnit.NANOSECONDS);
      server.closeFuture().addListener(_ -> looking.cancel(false));
    }
  }

  private Channel bind(SocketAddress address, ConnectionInitializer entrance) throws IOException {
    UnixSocketFile file =
        address instanceof UnixDomainSocketAddress unix
            ? new UnixSocketFile(unix.getPath(), entrance.listener().socketMode())
            : null;
    if (file != null) {
      file.removeStale();
    }
    ServerChannel server = backend.serverChannel(address);
    server.config().setOption(ChannelOption.SO_BACKLOG, BACKLOG);
    if (file == null) {
      server.config().setOption(ChannelOption.SO_REUSEADDR, true);
    }
    server
        .pipeline()
        .addLast(
            new Acceptor(
                loops,
                gate,
                acceptCounters,
                entrance,
                file == null ? KeepAlive.of(settings.silence()) : null));
    try {
      acceptors.register(server).sync();
      server.bind(backend.bindable(address)).sync();
      if (file != null) {
        file.opened();
        server.closeFuture().addListener(_ -> file.remove());
      }
      return server;
    } catch (InterruptedException interrupted) {
      server.close();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while binding " + address);
    } catch (Exception failed) {
      // Netty rethrows checked exceptions without declaring them.
      server.close();
      throw IoBackend.cannotListen(address, failed);
    }
  }

  /**
   * Reloads all listeners' certificates for new connections. Changed files are also reloaded
   * automatically, at the configured interval.
   *
   * @throws IOException if a listener's files are unusable; it keeps its old certificates
   */
  public void reloadCertificates() throws IOException {
    IOException failure = null;
    for (TlsContext context : certificates.values()) {
      try {
        context.reload();
      } catch (IOException unusable) {
        failure = unusable; // The other listeners may have revocations to apply.
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  /** Returns each listener's current server certificate, by listener name. */
  public Map<String, X509Certificate> certificates() {
    Map<String, X509Certificate> shown = new HashMap<>();
    certificates.forEach((name, context) -> shown.put(name, context.certificate()));
    return shown;
  }

  /** Returns the certificates in use, by listener name. */
  public Map<String, ServedTls> servedTls() {
    Map<String, ServedTls> served = new HashMap<>();
    certificates.forEach((name, context) -> served.put(name, context.served()));
    return served;
  }

  /** Changes the allowed origins of an open or suspended listener. */
  public void allowOrigins(
      String listener, List<String> origins, HttpSettings.Strangers strangers) {
    entrances.stream()
        .filter(entrance -> entrance.listener().name().equals(listener))
        .forEach(entrance -> entrance.http().allowOrigins(origins, strangers));
  }

  /** Returns why listeners use an earlier revocation list instead of their file, by their names. */
  public Map<String, String> revocationProblems() {
    Map<String, String> problems = new HashMap<>();
    certificates.forEach(
        (name, context) -> {
          String problem = context.revocationProblem();
          if (problem != null) {
            problems.put(name, problem);
          }
        });
    return problems;
  }

  /**
   * Connects a client inside this process, on one of the loops.
   *
   * @throws java.util.concurrent.RejectedExecutionException when the transport is closed
   */
  public LocalClient connect(Origin origin, LocalClient.Receiver receiver) {
    return LocalClient.connect(nextLoop(), origin, receiver);
  }

  /** Returns an event loop for a connection to another service: the current one, if any. */
  public EventLoop loop() {
    for (NettyLoop own : loops) {
      if (own.eventLoop().inEventLoop()) {
        return own.eventLoop(); // Work that stays on its loop wakes no other thread.
      }
    }
    return nextLoop().eventLoop();
  }

  private NettyLoop nextLoop() {
    return loops.get(Math.floorMod(nextLocal.getAndIncrement(), loops.size()));
  }

  private static List<SocketAddress> addressesOf(List<Channel> channels) {
    return channels.stream().map(NettyTransport::addressOf).toList();
  }

  private static SocketAddress addressOf(Channel channel) {
    return channel.localAddress() instanceof DomainSocketAddress unix
        ? UnixDomainSocketAddress.of(unix.path())
        : channel.localAddress();
  }

  /** Returns the open listeners with the addresses they listen on. */
  public synchronized Map<String, List<SocketAddress>> addresses() {
    Map<String, List<SocketAddress>> addresses = new LinkedHashMap<>();
    open.forEach((name, channels) -> addresses.put(name, addressesOf(channels)));
    return addresses;
  }

  /** Returns each loop's counters, followed by the accepting thread's. */
  public List<TransportCounters> counters() {
    List<TransportCounters> all = new ArrayList<>();
    loops.forEach(loop -> all.add(loop.counters()));
    all.add(acceptCounters);
    return all;
  }

  public IoBackend io() {
    return backend;
  }

  /** The loops, in the order of the router's; for connections to other nodes. */
  @SuppressWarnings("exports") // Only the cluster sees them.
  public List<NettyLoop> loops() {
    return List.copyOf(loops);
  }

  /** Returns the bytes held for partly received messages. */
  public long unfinishedBytes() {
    return receiving.taken();
  }

  /** Returns the memory that the connections themselves hold. */
  public ConnectionMemory connectionMemory() {
    return memory;
  }

  /** Returns the bytes queued for slow clients. */
  public long outboundBytes() {
    return sending.taken();
  }

  /** Returns whether every event loop runs a task within the timeout, which detects a hung loop. */
  public boolean isResponsive(Duration most) throws InterruptedException {
    CountDownLatch answers = new CountDownLatch(loops.size());
    loops.forEach(loop -> loop.eventLoop().execute(answers::countDown));
    return answers.await(most.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Returns the executors of the router's loops, in loop order. */
  public List<Executor> executors() {
    return loops.stream().<Executor>map(NettyLoop::eventLoop).toList();
  }

  /** Returns the number of connections in any state. */
  public int connections() {
    return gate.count();
  }

  /**
   * Closes a listener's sockets until {@link #resume}, so that new clients are refused. Existing
   * sessions stay. HTTP connections open no more sessions, and close after their next request that
   * belongs to no session.
   */
  public synchronized void suspend(String listener) {
    List<Channel> channels = open.get(listener);
    if (channels == null) {
      throw new IllegalStateException("listener " + listener + " is not open");
    }
    suspended.put(listener, addressesOf(channels));
    entranceOf(listener).suspend(true);
    stopAccepting(listener);
  }

  /**
   * Reopens a suspended listener at its previous addresses, and returns them.
   *
   * @throws IOException if an address is in use; the listener stays suspended
   */
  public synchronized List<SocketAddress> resume(String listener) throws IOException {
    List<SocketAddress> addresses = suspended.get(listener);
    if (addresses == null) {
      throw new IllegalStateException("listener " + listener + " is not suspended");
    }
    ConnectionInitializer entrance = entranceOf(listener);
    TlsContext encryption = entrance.tls();
    if (encryption != null) {
      encryption.reloadIfChanged();
    }
    listen(entrance, addresses);
    entrance.suspend(false);
    suspended.remove(listener);
    return addresses;
  }

  private ConnectionInitializer entranceOf(String listener) {
    return entrances.reversed().stream()
        .filter(entrance -> entrance.listener().name().equals(listener))
        .findFirst()
        .orElseThrow();
  }

  /** Closes one listener, if it is open; connections stay. */
  public synchronized void stopAccepting(String listener) {
    List<Channel> channels = open.remove(listener);
    if (channels != null) {
      channels.forEach(channel -> channel.close().awaitUninterruptibly());
    }
  }

  /** Sets the connections to which the following steps of a drain apply. */
  public void setDrainScope(DrainScope scope) {
    loops.forEach(loop -> loop.eventLoop().execute(() -> loop.core().setDrainScope(scope)));
  }

  /** Returns the sum of {@link RouterLoop#clientsToMove} over all loops. */
  public int clientsToMove() {
    return sumOfLoops(RouterLoop::clientsToMove);
  }

  /** Disconnects up to {@code most} clients across all loops; see {@link RouterLoop#sendAway}. */
  public int sendAway(int most, DisconnectMode disconnectMode) {
    int count = 0;
    for (NettyLoop loop : loops) {
      int left = most - count;
      count +=
          loop.eventLoop()
              .submit(() -> loop.core().sendAway(left, disconnectMode, System.nanoTime()))
              .awaitUninterruptibly()
              .getNow();
    }
    return count;
  }

  /** Asks clients to move, as {@link RouterLoop#handOver} does, and returns how many are left. */
  public int handOver(int most) {
    return sumOfLoops(core -> core.handOver(most, System.nanoTime()));
  }

  /**
   * Ends idle sessions, as {@link RouterLoop#partFromIdle} does, and waits until each loop has
   * started that.
   *
   * @param most the maximum per loop
   * @return the number of sessions that are still open
   */
  public int partFromIdle(int most, DisconnectMode disconnectMode) {
    return sumOfLoops(core -> core.partFromIdle(most, disconnectMode, System.nanoTime()));
  }

  /** Quiesces the remaining sessions, as {@link RouterLoop#comeToRest} does. */
  public void comeToRest(boolean evenInCall) {
    loops.forEach(
        loop ->
            loop.eventLoop().execute(() -> loop.core().comeToRest(evenInCall, System.nanoTime())));
  }

  /** Returns the number of sessions that have a call in flight. */
  public int sessionsInCall() {
    return sumOfLoops(RouterLoop::sessionsInCall);
  }

  /**
   * Ends all sessions, and waits until each loop has started that. Open calls are answered first.
   */
  public void partFromAll(DisconnectMode disconnectMode) {
    sumOfLoops(
        core -> {
          core.partFromAll(disconnectMode, System.nanoTime());
          return core.sessions();
        });
  }

  private int sumOfLoops(ToIntFunction<RouterLoop> work) {
    List<Future<Integer>> results = new ArrayList<>();
    loops.forEach(loop -> results.add(loop.eventLoop().submit(() -> work.applyAsInt(loop.core()))));
    return results.stream().mapToInt(future -> future.awaitUninterruptibly().getNow()).sum();
  }

  /**
   * Waits until no session is open, or until the timeout. New sessions can still open unless the
   * listeners are closed.
   */
  public void awaitNoSessions(Duration most) throws InterruptedException {
    CountDownLatch busy = new CountDownLatch(loops.size());
    for (int i = 0; i < loops.size(); i++) {
      RouterLoop core = cores.get(i);
      loops.get(i).eventLoop().execute(() -> core.whenNoSessions(busy::countDown));
    }
    busy.await(most.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Closes all listeners; connections stay. Idempotent. */
  public synchronized void stopAccepting() {
    open.values().forEach(channels -> channels.forEach(c -> c.close().awaitUninterruptibly()));
    open.clear();
  }

  /** Closes everything as {@link #close(Duration)} does, within ten seconds. */
  @Override
  public void close() {
    close(CLOSE_DEFAULT);
  }

  /**
   * Closes everything as {@link #close(Duration, DisconnectMode)} does, with GOODBYE to all
   * clients.
   */
  public void close(Duration patience) {
    close(patience, DisconnectMode.GOODBYE);
  }

  /**
   * Stops accepting, ends all sessions, and waits for the clients to disconnect. It then closes the
   * remaining connections by force. HTTP connections close after their responses. A second call
   * waits for the first to finish.
   *
   * @param patience how long to wait for clients; zero closes them at once
   */
  public void close(Duration patience, DisconnectMode disconnectMode) {
    if (!closed.compareAndSet(false, true)) {
      workers.terminationFuture().awaitUninterruptibly();
      return;
    }
    stopAccepting();
    for (int i = 0; i < loops.size(); i++) {
      RouterLoop core = cores.get(i);
      NettyLoop loop = loops.get(i);
      loop.eventLoop()
          .execute(
              () -> {
                core.partFromAll(disconnectMode, System.nanoTime());
                loop.leave();
              });
    }
    try {
      gate.whenEmpty().get(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException late) {
      // The shutdown below closes the remaining connections.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    entrances.forEach(ConnectionInitializer::close);
    loops.forEach(NettyLoop::stop);
    workers.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    acceptors.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    handshakes.close();
  }
}
