package io.starling.cluster.link;

import static org.awaitility.Awaitility.await;

import io.netty.channel.EventLoop;
import io.starling.cluster.durable.Replicator;
import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.ClusterSettings;
import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.port.ClusterStatus.Member;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.Correspondent;
import io.starling.cluster.port.Generation;
import io.starling.cluster.port.MemberListener;
import io.starling.cluster.port.MemberMemory;
import io.starling.cluster.port.NodeIdentity;
import io.starling.cluster.port.OwnGeneration;
import io.starling.cluster.port.Workers;
import io.starling.cluster.routes.OwnRoutes;
import io.starling.router.Router;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RemoteNode;
import io.starling.settings.Secret;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.disk.FileDisk;
import io.starling.store.disk.SimulatedDisk;
import io.starling.testing.FreePorts;
import io.starling.transport.NettyTransport;
import io.starling.transport.TransportSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node on loopback: all of it but a router, in whose place there is a {@link FakeCore}. */
final class TestNode implements AutoCloseable {

  private static final AtomicLong STARTS = new AtomicLong();
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** The wait for other nodes. It is measured in virtual time, see {@link #letTimePass}. */
  private static final Duration WAIT = Duration.ofMillis(200);

  private static final Duration TIME_PER_CHECK = Duration.ofMillis(10);

  /** A link ends after twice the silence, so it outlasts a thread that stalls for 5 seconds. */
  static final Limits TOLERANT =
      new Limits(
          Limits.DEFAULT.queueBytes(),
          Duration.ofSeconds(4),
          Duration.ofSeconds(10),
          Limits.DEFAULT.tunnels(),
          Limits.DEFAULT.ringThreshold(),
          Limits.DEFAULT.idleTimeout());

  /** How a node is started. */
  static final class Plan {

    private final String name;
    private final List<String> join = new ArrayList<>();
    private UUID id = UUID.randomUUID();
    private SavedMembers memory = new SavedMembers();
    private String cluster = "test";
    private List<String> secrets = List.of("the secret of all nodes");
    private ClusterSettings.@Nullable Tls tls;
    private Limits limits = TOLERANT;
    private Duration routeCheckInterval = Duration.ofDays(1); // A FakeCore has no tables.
    private int loops = 2;
    private String zone = "";
    private boolean compression;
    private int port;
    private @Nullable String advertised;
    private @Nullable Path directory;
    private SimulatedDisk disk = new SimulatedDisk(RandomGenerator.getDefault());
    private UnaryOperator<Correspondent> durable = UnaryOperator.identity();

    private Plan(String name) {
      this.name = name;
    }

    Plan id(UUID other) {
      id = other;
      return this;
    }

    Plan memory(SavedMembers other) {
      memory = other;
      return this;
    }

    Plan cluster(String other) {
      cluster = other;
      return this;
    }

    Plan secrets(String... others) {
      secrets = List.of(others);
      return this;
    }

    Plan tls(ClusterSettings.Tls files) {
      tls = files;
      return this;
    }

    Plan limits(Limits others) {
      limits = others;
      return this;
    }

    Plan checkRoutesEvery(Duration interval) {
      routeCheckInterval = interval;
      return this;
    }

    Plan zone(String other) {
      zone = other;
      return this;
    }

    Plan compression() {
      compression = true;
      return this;
    }

    Plan loops(int number) {
      loops = number;
      return this;
    }

    Plan port(int number) {
      port = number;
      return this;
    }

    /** Tells others to connect to another port of this host. */
    Plan advertise(int other) {
      advertised = "127.0.0.1:" + other;
      return this;
    }

    Plan disk(SimulatedDisk other) {
      disk = other;
      return this;
    }

    /** Keeps the store in a directory; without it, on a disk in memory. */
    Plan directory(Path path) {
      directory = path;
      return this;
    }

    /** Puts somebody between the links and the replication of the store. */
    Plan replicating(UnaryOperator<Correspondent> through) {
      durable = through;
      return this;
    }

    Plan join(int... ports) {
      for (int each : ports) {
        join.add("127.0.0.1:" + each);
      }
      return this;
    }

    Plan join(TestNode... others) {
      for (TestNode other : others) {
        join(other.port());
      }
      return this;
    }

    TestNode start() throws IOException {
      return new TestNode(this);
    }
  }

  final FakeCore core = new FakeCore();
  final SavedMembers memory;
  final HeardNews news = new HeardNews();
  final IdSource ids;
  final Mesh mesh;
  final OwnRoutes routes = new OwnRoutes(this::tellRoutes);
  final Store store;
  final Replicator replicator;

  /** The number of its sessions, asked with each tick. */
  volatile LongSupplier sessions = () -> 0;

  private final NettyTransport transport;
  private final AtomicLong startupNanos = new AtomicLong();
  private volatile long nanosPerCheck;

  private TestNode(Plan plan) throws IOException {
    memory = plan.memory;
    Router router =
        new Router(
            io.starling.router.port.Limits.DEFAULT,
            Ports.open(RealmDirectory.of(List.of())),
            Router.Randomness.secure(),
            plan.loops,
            System.nanoTime());
    transport =
        NettyTransport.start(
            router, io.starling.router.port.Limits.DEFAULT, TransportSettings.DEFAULT);
    store =
        Store.open(
            plan.directory == null ? plan.disk : FileDisk.open(plan.directory),
            StoreSettings.defaults().withShared(key -> true));
    replicator = new Replicator(store);
    ids = new IdSource(plan.id, new SecureRandom());
    ClusterSettings settings =
        new ClusterSettings(
            plan.cluster,
            plan.secrets.isEmpty() ? null : Secret.of(String.join("\n", plan.secrets)),
            plan.tls,
            plan.join,
            plan.advertised,
            plan.zone.isEmpty() ? null : plan.zone,
            plan.compression,
            WAIT,
            2,
            plan.limits);
    try {
      int port = plan.port == 0 ? FreePorts.next() : plan.port;
      mesh =
          Mesh.open(
              settings,
              new NodeIdentity(plan.name, plan.id, STARTS.incrementAndGet(), "1.0", plan.zone),
              new Mesh.Place(
                  core,
                  transport.loops(),
                  List.of(new InetSocketAddress("127.0.0.1", port)),
                  transport.io(),
                  () -> sessions.getAsLong(),
                  ids,
                  routes,
                  memory,
                  new OwnGeneration(Generation.ORIGINAL, _ -> {}),
                  news,
                  plan.durable.apply(replicator),
                  plan.routeCheckInterval),
              () -> startupNanos.addAndGet(nanosPerCheck));
    } catch (IOException | RuntimeException failed) {
      transport.close(Duration.ZERO);
      throw failed;
    }
  }

  /** What a node keeps of the members from one start to the next. */
  static final class SavedMembers implements MemberMemory {
    private volatile byte[] saved = new byte[0];

    @Override
    public byte[] load() {
      return saved;
    }

    @Override
    public void save(byte[] members) {
      saved = members;
    }
  }

  /** What a node was told of the members, and whether it is the one that tells clients. */
  static final class HeardNews implements MemberListener {
    final Queue<String> forAll = new ConcurrentLinkedQueue<>();
    volatile @Nullable String exclusion;
    volatile @Nullable Workers workers;
    final Queue<String> links = new ConcurrentLinkedQueue<>();

    @Override
    public void linked(String node, int protocol) {
      links.add(node + " speaks " + protocol);
    }

    @Override
    public void workersChanged(Workers changed) {
      workers = changed;
    }

    @Override
    public void changed(Change change, ClusterMember member, boolean isForAll) {
      if (isForAll) {
        forAll.add(member.name() + " " + change);
      }
    }

    @Override
    public void excluded(String reason, boolean isRequested) {
      exclusion = reason;
    }
  }

  private void tellRoutes() {
    mesh.tellRoutes();
  }

  static Plan named(String name) {
    return new Plan(name);
  }

  /** Starts the clock of the wait for other nodes. Until then, this node never gives up. */
  TestNode letTimePass() {
    nanosPerCheck = TIME_PER_CHECK.toNanos();
    return this;
  }

  int port() {
    return mesh.addresses().getFirst().getPort();
  }

  EventLoop loop(int number) {
    return transport.loops().get(number).eventLoop();
  }

  /** Blocks the thread of the links until a latch opens. Returns when the thread is blocked. */
  void standStill(CountDownLatch over) {
    CompletableFuture<Boolean> blocked = new CompletableFuture<>();
    mesh.eventLoop()
        .execute(
            () -> {
              blocked.complete(true);
              try {
                over.await();
              } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
              }
            });
    blocked.join();
  }

  /** The row of the status for a node; null while there is none. */
  @Nullable Member member(String name) {
    return mesh.status().members().stream()
        .filter(member -> member.name().equals(name))
        .findFirst()
        .orElse(null);
  }

  Member self() {
    return mesh.status().members().getFirst();
  }

  /**
   * Waits until this node has links to exactly these nodes, which may not be ready yet. They may
   * not know the link yet either: a test that uses the other end must wait there too.
   */
  TestNode awaitLinks(String... names) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> mesh.nodes().stream().map(RemoteNode::name).sorted().toList(),
            List.of(names)::equals);
    // The status is a snapshot that follows the links.
    await().atMost(PATIENCE).until(() -> Stream.of(names).allMatch(name -> member(name) != null));
    return this;
  }

  void awaitState(String name, State state) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              Member member = member(name);
              return member != null && member.state() == state;
            });
  }

  /** Waits for a link that may end and come back at any time, and returns its other end. */
  RemoteNode awaitNode(String name) {
    return await().ignoreException(NoSuchElementException.class).until(() -> node(name), _ -> true);
  }

  RemoteNode node(String name) {
    return mesh.nodes().stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
  }

  @Override
  public void close() {
    mesh.close();
    replicator.close();
    transport.close(Duration.ZERO);
    try {
      store.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
