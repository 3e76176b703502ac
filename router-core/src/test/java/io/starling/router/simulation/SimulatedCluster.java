package io.starling.router.simulation;

import io.starling.router.Router;
import io.starling.router.port.Counter;
import io.starling.router.port.Ports;
import io.starling.router.port.RemoteRoutes;
import io.starling.wamp.message.SerializerFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Several routers in one thread, joined by a network that can fail: loops, clients and links take
 * turns in an order drawn from a seed, time passes when it is told to, and the same seed gives the
 * same run. A router that is alone is a cluster of one, without a network.
 *
 * <pre>{@code
 * try (SimulatedCluster cluster = SimulatedCluster.of(settings, 3, seed)) {
 *   SimulatedClient client = cluster.connect(0, SerializerFormat.CBOR);
 *   ...
 *   cluster.network().part(0, 1);
 *   cluster.run();
 * } // ends all sessions and checks that nothing is left of them on any node
 * }</pre>
 */
public final class SimulatedCluster implements AutoCloseable {

  /** 2023-11-14T22:13:20Z. */
  static final long WALL_CLOCK_START = 1_700_000_000_000L;

  private static final int STEPS_MAX = 10_000_000;

  private final List<SimulatedRouter.Settings> settings;
  private final RandomGenerator random;
  private final long start;
  private final SimulatedNetwork network;
  private final List<SimulatedRouter> routers = new ArrayList<>();
  private final List<SimulatedRouter> past = new ArrayList<>();
  private long now;
  private long nextSeed;
  private int internalErrorsExpected;

  private SimulatedCluster(List<SimulatedRouter.Settings> settings, long seed) {
    this.settings = new ArrayList<>(settings);
    this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    this.start = random.nextLong();
    this.now = start;
    this.nextSeed = seed;
    this.network = new SimulatedNetwork(random);
    for (int i = 0; i < settings.size(); i++) {
      routers.add(settings.size() == 1 ? newRouter(i, RemoteRoutes.NONE) : join(i));
    }
  }

  /** Makes a cluster of equal nodes, without clients. */
  public static SimulatedCluster of(SimulatedRouter.Settings settings, int nodes, long seed) {
    return of(Collections.nCopies(nodes, settings), seed);
  }

  /** Makes a cluster without clients, of a node for each of the settings. */
  public static SimulatedCluster of(List<SimulatedRouter.Settings> nodes, long seed) {
    return new SimulatedCluster(nodes, seed);
  }

  private SimulatedRouter join(int place) {
    SimulatedNode node = network.add(place);
    SimulatedRouter router = newRouter(place, node);
    node.start(router);
    return router;
  }

  private SimulatedRouter newRouter(int place, RemoteRoutes nodes) {
    SimulatedRouter.Settings of = settings.get(place);
    Ports ports = of.ports();
    return new SimulatedRouter(
        this,
        place,
        new SimulatedRouter.Settings(
            of.loops(),
            of.encoding(),
            of.limits(),
            new Ports(
                ports.realms(),
                ports.authenticator(),
                ports.authorizer(),
                ports.services(),
                nodes,
                ports.outlet(),
                ports.descriptions(),
                ports.values(),
                ports.tracer(),
                ports.policies())),
        nextSeed++);
  }

  // ------------------------------------------------------------------------------- running

  /** Does one piece of work, drawn from what there is to do; false when there is nothing. */
  public boolean step() {
    List<Runnable> work = new ArrayList<>();
    routers.forEach(router -> router.addWork(work, random));
    network.addWork(work);
    if (work.isEmpty()) {
      return false;
    }
    work.get(random.nextInt(work.size())).run();
    return true;
  }

  /** Works until there is nothing to do. */
  public void run() {
    for (int i = 0; step(); i++) {
      if (i > STEPS_MAX) {
        throw new AssertionError("the router does not come to rest");
      }
    }
  }

  /** Lets time pass and timers fire, without doing anything else. */
  public void pass(Duration time) {
    passWithoutTimers(time);
    routers.forEach(SimulatedRouter::advance);
  }

  /** Lets time pass while no loop gets to its timers. */
  public void passWithoutTimers(Duration time) {
    now += time.toNanos();
  }

  /** Lets time pass and works until there is nothing to do. */
  public void after(Duration time) {
    run();
    pass(time);
    run();
  }

  // --------------------------------------------------------------------------------- nodes

  /** The number of nodes. */
  public int nodes() {
    return routers.size();
  }

  /** The router of a node, as it is since its last start. */
  public SimulatedRouter router(int node) {
    return routers.get(node);
  }

  /** The routers of the nodes that run. */
  public List<SimulatedRouter> running() {
    return routers.stream().filter(SimulatedRouter::isRunning).toList();
  }

  /** Does something at the router of each node, as what is around routers does on its node. */
  public void forEachRouter(Consumer<Router> action) {
    routers.forEach(router -> action.accept(router.router()));
  }

  /** The loops of all nodes, those of a node together. */
  public List<SimulatedLoop> loops() {
    return routers.stream().flatMap(router -> router.loops().stream()).toList();
  }

  /** Connects a client to a loop; the next place is on the next node. */
  public SimulatedClient connect(int place, SerializerFormat format) {
    SimulatedRouter router = router(place % nodes());
    return router.connect(place / nodes() % router.loops().size(), format);
  }

  /** What joins the nodes. */
  public SimulatedNetwork network() {
    return network;
  }

  /** Ends the process of a node without a word. */
  public void kill(int node) {
    network.cutAll(node);
    router(node).die();
  }

  /** Starts a node that was killed; it remembers nothing. */
  public void restart(int node) {
    past.add(routers.set(node, join(node)));
  }

  /** Starts a node that was killed, with other settings. */
  void restart(int node, SimulatedRouter.Settings fresh) {
    settings.set(node, fresh);
    restart(node);
  }

  /** Has all that run learn that a node is dead, whether it is or not. */
  public void mourn(int node) {
    running().stream()
        .filter(router -> router.node() != node)
        .forEach(router -> router.router().nodes().dead(network.process(node)));
  }

  /** Stops the process of a node for a while: its connections stay. */
  public void freeze(int node) {
    router(node).freeze();
  }

  /** Lets the process of a node go on. */
  public void thaw(int node) {
    router(node).thaw();
  }

  /** Sets the clocks of the nodes apart, by up to a second. */
  void setClocksApart() {
    routers.forEach(router -> router.setClock(random.nextInt(1000)));
  }

  // --------------------------------------------------------------------------------- state

  /** The present time in nanoseconds. */
  public long now() {
    return now;
  }

  /** The time since the beginning. */
  Duration passed() {
    return Duration.ofNanos(now - start);
  }

  /** A count, summed over all nodes that there have been. */
  public long count(Counter counter) {
    return Stream.concat(past.stream(), routers.stream())
        .mapToLong(router -> router.count(counter))
        .sum();
  }

  /** Says how many messages fail inside of the routers in this test. */
  public void expectInternalErrors(int number) {
    internalErrorsExpected = number;
  }

  /** Checks, when all is at rest, that all nodes know of the same registrations and topics. */
  void checkNodesAgree() {
    Set<String> tables =
        running().stream().map(SimulatedRouter::tables).collect(Collectors.toSet());
    if (tables.size() > 1) {
      throw new AssertionError("the tables of the nodes differ: " + tables);
    }
    network.checkRoutes();
  }

  // ----------------------------------------------------------------------------- the end

  /** Cuts all transports and checks that nothing is left of any session. */
  @Override
  public void close() {
    run();
    network.checkRoutes();
    routers.forEach(SimulatedRouter::loseClients);
    after(Duration.ofMinutes(20));
    after(Duration.ofMinutes(10)); // A late reply starts a deadline of its own.
    List<String> left = new ArrayList<>();
    expect(left, "internal errors", internalErrorsExpected, count(Counter.INTERNAL_ERRORS));
    running().forEach(router -> router.addLeftovers(left));
    if (!left.isEmpty()) {
      throw new AssertionError("after all sessions ended: " + String.join("; ", left));
    }
  }

  static void expect(List<String> left, String what, long expected, long found) {
    if (expected != found) {
      left.add(found + " " + what + ", expected " + expected);
    }
  }

  /** Returns the time of day. */
  public Instant instant() {
    return Instant.ofEpochMilli(WALL_CLOCK_START).plus(passed());
  }
}
