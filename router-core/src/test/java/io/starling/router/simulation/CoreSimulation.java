package io.starling.router.simulation;

import io.starling.router.port.Authenticator;
import io.starling.router.port.Authorizer;
import io.starling.router.port.EventLimits;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.Principal;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.Services;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.router.simulation.World.Trouble;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;

/**
 * Many clients that do random things to a router whose loops run in random order; the seed
 * determines all of it. What every client gets is held against a simple model of what it may get
 * (checklist 17), and whenever the router is at rest nobody may wait for it.
 */
final class CoreSimulation {

  private static final int ACTS = 1200;
  private static final Uri REALM = Uri.of("realm1");

  private final RandomGenerator random;
  private final SimulatedCluster cluster;
  private final World world;
  private final List<RandomPeer> peers = new ArrayList<>();
  private final RandomNetwork network;
  private int connected;

  private CoreSimulation(long seed, boolean clustered, boolean tracing) {
    random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    boolean strict = random.nextBoolean();
    Trouble trouble =
        random.nextInt(4) == 0
            ? Trouble.SLOW_RECEIVERS
            : clustered && random.nextBoolean() ? Trouble.BAD_NETWORK : Trouble.NONE;
    RealmSettings realm = strict ? RealmSettings.strict(REALM) : RealmSettings.lenient(REALM);
    boolean encoding = random.nextInt(3) > 0;
    Limits limits = trouble == Trouble.SLOW_RECEIVERS ? tightLimits() : Limits.DEFAULT;
    Ports ports =
        new Ports(
            RealmDirectory.of(List.of(realm)),
            authenticator(),
            Authorizer.ALLOW_ALL,
            Services.NONE);
    cluster =
        SimulatedCluster.of(
            Stream.generate(
                    () ->
                        new SimulatedRouter.Settings(
                            1 + random.nextInt(4), encoding, limits, ports))
                .limit(clustered ? 2 + random.nextInt(3) : 1)
                .toList(),
            random.nextLong());
    world = new World(random, cluster, REALM, strict, trouble, tracing);
    network = new RandomNetwork(world);
  }

  /**
   * Runs the simulation of a seed; a failure shows the last messages.
   *
   * @param clustered whether there are several nodes
   */
  static void run(long seed, boolean clustered) {
    try {
      new CoreSimulation(seed, clustered, false).run();
    } catch (RuntimeException | AssertionError failure) {
      throw new AssertionError(
          "%s%n%s".formatted(failure.getMessage(), traceOf(seed, clustered)), failure);
    }
  }

  private static String traceOf(long seed, boolean clustered) {
    CoreSimulation again = new CoreSimulation(seed, clustered, true);
    try {
      again.run();
    } catch (RuntimeException | AssertionError failure) {
      return again.world.trace();
    }
    return "the same seed did not fail again";
  }

  private Limits tightLimits() {
    SlowReceiverPolicy[] policies = SlowReceiverPolicy.values();
    return new Limits(
            1024,
            4_000,
            20_000,
            policies[random.nextInt(policies.length)],
            Duration.ofSeconds(10),
            Duration.ofSeconds(5),
            Duration.ZERO,
            8_000,
            EventLimits.DEFAULT)
        .with(
            Quotas.of(
                Map.of(
                    Quota.PENDING_CALLS, 50L,
                    Quota.REGISTRATIONS_PER_SESSION, 100L,
                    Quota.SUBSCRIPTIONS_PER_SESSION, 100L)));
  }

  /** Believes what clients claim. */
  static Authenticator authenticator() {
    Principal.Rights rights = new Principal.Rights("all", Set.of("all"));
    return (attempt, next) ->
        next.accept(
            new Authenticator.Accept(
                new Principal(
                    String.valueOf(attempt.hello().authid()),
                    String.valueOf(attempt.hello().authrole()),
                    "test",
                    "test",
                    Map.of(),
                    rights)));
  }

  private void run() {
    begin();
    for (int i = 0; i < ACTS; i++) {
      act();
      for (int steps = random.nextInt(4); steps > 0; steps--) {
        cluster.step();
      }
      if (random.nextInt(20) == 0) {
        cluster.pass(Duration.ofMillis(random.nextInt(40)));
      }
      if (random.nextInt(300) == 0) {
        rest();
      }
    }
    rest();
    end();
  }

  private void begin() {
    for (String procedure : List.of("com.stable.one", "com.stable.two")) {
      RandomPeer peer = connect(true);
      peers.add(peer);
      RegisterOptions options = RegisterOptions.DEFAULT;
      peer.session().callee().register(new Register(1, options, Uri.of(procedure)));
    }
    for (int others = 2 + random.nextInt(6); others > 0; others--) {
      peers.add(connect(false));
    }
    rest();
  }

  private RandomPeer connect(boolean steady) {
    SerializerFormat[] formats = SerializerFormat.values();
    SimulatedRouter router = steady ? cluster.router(0) : world.pick(cluster.running());
    SimulatedClient client =
        router.connect(
            random.nextInt(router.router().loops()), formats[random.nextInt(formats.length)]);
    return new RandomPeer(world, connected++, steady, client);
  }

  private void act() {
    if (cluster.nodes() > 1 && random.nextInt(20) == 0) {
      network.act();
    }
    int place = random.nextInt(peers.size());
    RandomPeer peer = peers.get(place);
    if (peer.isGone()) {
      peers.set(place, connect(false));
    } else if (!peer.isSteady() && random.nextInt(500) == 0) {
      peer.tellToLeave();
    } else if (world.isLossy() && !peer.isSteady() && random.nextInt(20) == 0) {
      stallOrUnstall(peer);
    } else {
      peer.act();
    }
  }

  private void stallOrUnstall(RandomPeer peer) {
    if (random.nextInt(3) == 0) {
      peer.client().stall();
    } else {
      peer.client().unstall();
    }
  }

  /** Lets the router do all it has to do, and checks that nobody waits for it. */
  private void rest() {
    network.repair();
    do {
      cluster.run();
      peers.forEach(peer -> peer.client().unstall());
      cluster.after(Duration.ofSeconds(world.isLossy() ? 3 : 0));
    } while (cluster.step());
    world.sessions().forEach(SessionModel::checkAtRest);
    world.rested();
    if (world.is(Trouble.BAD_NETWORK)) {
      world.checkLosses();
    }
    cluster.checkNodesAgree();
  }

  private void end() {
    for (int rounds = 0; rounds < 3; rounds++) {
      peers.stream()
          .map(RandomPeer::session)
          .filter(SessionModel::isOpen)
          .forEach(session -> session.callee().answerAll());
      rest();
    }
    world.sessions().stream()
        .filter(SessionModel::isOpen)
        .forEach(session -> session.caller().checkAllAnswered());
    cluster.close();
  }
}
