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
@SuppressWarnings("FutureReturnValueIgnored") // What fails closes the channel, and that is seen.
public final class NettyTransport implements AutoCloseable {

  private static final Duration CLOSE_DEFAULT = Duration.ofSeconds(10);
  private static final int WATER_HIGH = 64 << 10;

  /** The connections that may wait to be accepted, per listener. */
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

  /** Where each suspended listener was open. */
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
    // A thread of its own keeps bursts of connections away from the loops. Beside a single loop it
    // would only add a wake-up to each connection.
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
   * Starts a thread for each loop of a router, which from now on belongs to it. No listener is open
   * yet.
   *
   * @param limits the limits that the router has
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
   * @return the addresses it listens on, with the ports that were chosen
   * @throws IOException when an address cannot be listened on; none of the listener's is then open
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

  /** Looks for changed certificates until the listener is closed. */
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
      // Netty throws what went wrong as it is, declared or not.
      server.close();
      throw IoBackend.cannotListen(address, failed);
    }
  }

  /**
   * Reads the certificates of all listeners again, for connections to come. That also happens by
   * itself, at the interval of their settings, when their files have changed.
   *
   * @throws IOException when those of a listener cannot be used; it keeps its old ones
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

  /** Returns the certificates that clients are shown now, by the names of listeners. */
  public Map<String, X509Certificate> certificates() {
    Map<String, X509Certificate> shown = new HashMap<>();
    certificates.forEach((name, context) -> shown.put(name, context.certificate()));
    return shown;
  }

  /** Returns the certificates that listeners use now, by their names. */
  public Map<String, ServedTls> servedTls() {
    Map<String, ServedTls> served = new HashMap<>();
    certificates.forEach((name, context) -> served.put(name, context.served()));
    return served;
  }

  /** Changes which web pages can connect to a listener, if that is open or suspended. */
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

  /** Returns what each loop has counted, and last what the accepting thread has. */
  public List<TransportCounters> counters() {
    List<TransportCounters> all = new ArrayList<>();
    loops.forEach(loop -> all.add(loop.counters()));
    all.add(acceptCounters);
    return all;
  }

  /** Returns how the operating system is asked for I/O. */
  public IoBackend io() {
    return backend;
  }

  /** The loops, in the order of the router's; for connections to other nodes. */
  @SuppressWarnings("exports") // Only the cluster sees them.
  public List<NettyLoop> loops() {
    return List.copyOf(loops);
  }

  /** Returns the memory for what clients have sent of messages that are not whole, in octets. */
  public long unfinishedBytes() {
    return receiving.taken();
  }

  /** Returns the memory that the connections themselves hold. */
  public ConnectionMemory connectionMemory() {
    return memory;
  }

  /** Returns the memory for what is queued for clients that do not keep up, in octets. */
  public long outboundBytes() {
    return sending.taken();
  }

  /**
   * Returns whether every event loop does something within a time; one that hangs serves nobody.
   */
  public boolean isResponsive(Duration most) throws InterruptedException {
    CountDownLatch answers = new CountDownLatch(loops.size());
    loops.forEach(loop -> loop.eventLoop().execute(answers::countDown));
    return answers.await(most.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Returns the threads of the router's loops, in the order of their numbers. */
  public List<Executor> executors() {
    return loops.stream().<Executor>map(NettyLoop::eventLoop).toList();
  }

  /** Returns the number of connections, in whatever state. */
  public int connections() {
    return gate.count();
  }

  /**
   * Closes the sockets of a listener until {@link #resume}, so that new clients are refused. Those
   * that have a session stay. Connections of HTTP open no more sessions, and their next request
   * that is of none is their last.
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
   * Opens a suspended listener at the addresses that it had, and returns them.
   *
   * @throws IOException when one of them is taken; then it stays suspended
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

  /** Sends at most so many clients of all loops away, as {@link RouterLoop#sendAway} does. */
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
   * Ends sessions that are at rest, as {@link RouterLoop#partFromIdle} does, and waits until that
   * is on its way.
   *
   * @param most at most so many of them on each loop
   * @return how many sessions are open then
   */
  public int partFromIdle(int most, DisconnectMode disconnectMode) {
    return sumOfLoops(core -> core.partFromIdle(most, disconnectMode, System.nanoTime()));
  }

  /** Brings the other sessions to rest, as {@link RouterLoop#comeToRest} does. */
  public void comeToRest(boolean evenInCall) {
    loops.forEach(
        loop ->
            loop.eventLoop().execute(() -> loop.core().comeToRest(evenInCall, System.nanoTime())));
  }

  /** Returns the number of sessions that have a call in flight. */
  public int sessionsInCall() {
    return sumOfLoops(RouterLoop::sessionsInCall);
  }

  /** Ends all sessions, and waits until that is on its way; open calls are answered first. */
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
   * Waits until no session is open, at most for a time. New ones may still be opened unless the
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
   * Stops accepting, parts from all clients, waits for them to go and cuts those that do not.
   * Connections of HTTP are closed when their requests have been answered. Who calls it again waits
   * for the first call's end.
   *
   * @param patience how long to wait for clients; zero to cut at once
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
      // Those that are left are cut.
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
