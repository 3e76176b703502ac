package io.starling.cluster.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.cluster.port.Core;
import io.starling.cluster.wire.ControlCodec;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.ControlMessage.ListedRoutes;
import io.starling.cluster.wire.ControlMessage.RealmWanted;
import io.starling.cluster.wire.ControlMessage.RouteDigest;
import io.starling.cluster.wire.ControlMessage.RouteDigestWanted;
import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.cluster.wire.ControlMessage.RoutesTold;
import io.starling.router.port.NodeListener;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route;
import io.starling.router.port.Route.Offering;
import io.starling.router.port.RouteTable;
import io.starling.router.port.WhenFull;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Nodes whose routes and realms come and go, with links that are slow and break at any moment. When
 * all has come to rest, each node's tables have what the others offer in the realms that it uses.
 * Route checks run at any moment too, and must repair nothing unless the test does damage.
 */
@FullTier
class RoutesSimulationTest {

  private static final int REALMS = 4;
  private static final int ROUTES = 60;

  @Test
  void tablesEqualWhatTheirOwnersHaveWhenAllRests() {
    Seeds.check(
        random -> {
          for (int i = 0; i < 300; i++) {
            Cluster cluster = new Cluster(random, false);
            cluster.run(random.nextInt(1, 3_000));
            cluster.assertTablesAgree();
            cluster.checkAll();
            assertThat(cluster.nodes).allSatisfy(node -> assertThat(node.repaired).isZero());
          }
        });
  }

  @Test
  void oneRoundOfChecksRepairsLostChangesAndDamagedTables() {
    Seeds.check(
        random -> {
          long repaired = 0;
          for (int i = 0; i < 100; i++) {
            Cluster cluster = new Cluster(random, true);
            cluster.run(random.nextInt(1, 3_000));
            cluster.checkAll();
            cluster.assertTablesAgree();
            repaired += cluster.nodes.stream().mapToLong(node -> node.repaired).sum();
          }
          assertThat(repaired).isGreaterThan(100);
        });
  }

  private static final class Cluster {

    private final RandomGenerator random;
    private final SomeRoutes routes;
    private final List<Node> nodes = new ArrayList<>();
    private final List<End> ends = new ArrayList<>();

    private final boolean doesDamage;

    Cluster(RandomGenerator random, boolean doesDamage) {
      this.random = random;
      this.doesDamage = doesDamage;
      this.routes = new SomeRoutes(random, ROUTES);
      for (int i = random.nextInt(2, 5); i > 0; i--) {
        nodes.add(new Node(random, doesDamage));
      }
    }

    void run(int steps) {
      // Some clusters change much faster than their links carry.
      int changes = random.nextInt(1, 80);
      for (int i = 0; i < steps; i++) {
        if (random.nextInt(100) < changes) {
          one(nodes).change(realm(), routes.next());
        } else {
          step();
        }
      }
      rest();
    }

    /** Runs every check once, without further damage. */
    void checkAll() {
      nodes.forEach(node -> node.doesDamage = false);
      nodes.forEach(Node::checkOwnRoutes);
      rest();
      for (End end : ends) {
        // The first check can find routes of a realm that this node has yet to refuse or request.
        for (int tries = 0; !end.check(this::rest); tries++) {
          assertThat(tries).as("abandoned checks").isZero();
        }
        assertThat(end.intake.someRefused()).allMatch(end.other().node::hasRoutesIn);
      }
    }

    void assertTablesAgree() {
      for (Node node : nodes) {
        for (End end : node.ends) {
          assertThat(end.told).isTrue();
          assertThat(comparable(node.table(end.owner), doesDamage))
              .isEqualTo(comparable(end.other().node.offers(node.used), doesDamage));
        }
        assertThat(node.own.size())
            .isEqualTo(node.routes.values().stream().mapToLong(Map::size).sum());
      }
    }

    /** A repair leaves the time of a subscription as it is. */
    private static Object comparable(Map<Uri, Map<Object, Route>> table, boolean ignoresTimes) {
      Set<Long> hashes = new HashSet<>();
      table.forEach(
          (realm, all) -> all.values().forEach(it -> hashes.add(RouteHash.of(realm, it))));
      return ignoresTimes ? hashes : table;
    }

    private void step() {
      switch (random.nextInt(40)) {
        case 0 -> connect(one(nodes), one(nodes));
        case 1 -> {
          if (!ends.isEmpty()) {
            disconnect(one(ends));
          }
        }
        case 2 -> one(nodes).toggle(realm());
        case 3, 4, 5 -> one(nodes).runTask();
        case 6 -> one(nodes).checkOwnRoutes();
        case 7, 8 -> {
          if (!ends.isEmpty()) {
            one(ends).check(() -> {});
          }
        }
        default -> {
          if (!ends.isEmpty()) {
            End end = one(ends);
            if (random.nextBoolean()) {
              end.send();
            } else {
              end.receive();
            }
          }
        }
      }
    }

    private void rest() {
      for (Node node : nodes) {
        nodes.forEach(other -> connect(node, other));
        node.directory.forEach(node::use);
      }
      boolean moved = true;
      while (moved) {
        moved = false;
        for (Node node : nodes) {
          moved |= node.runTask();
        }
        for (End end : ends) {
          moved |= end.send() | end.receive();
        }
      }
    }

    private void connect(Node a, Node b) {
      if (!a.equals(b) && a.ends.stream().noneMatch(end -> end.other().node.equals(b))) {
        End first = new End(a);
        End second = new End(b);
        first.other = second;
        second.other = first;
        ends.add(first);
        ends.add(second);
      }
    }

    private void disconnect(End end) {
      for (End each : List.of(end, end.other())) {
        each.node.ends.remove(each);
        each.node.tables.remove(each.owner);
        ends.remove(each);
      }
    }

    private Uri realm() {
      return Uri.of("realm" + random.nextInt(REALMS));
    }

    private <T> T one(List<T> of) {
      return of.get(random.nextInt(of.size()));
    }
  }

  /** A node: its realms, its own routes, and the tables of its router. */
  private static final class Node implements Core {

    final OwnRoutes own = new OwnRoutes(this::wake);
    final Set<Uri> directory = new HashSet<>();
    final Set<Uri> used = new HashSet<>();
    final Map<Uri, Map<Object, Route>> routes = new HashMap<>();
    final Map<RemoteNode, Map<Uri, Map<Object, Route>>> tables = new HashMap<>();
    final List<End> ends = new ArrayList<>();

    /** What others have handed to the thread of the links. */
    final Deque<Runnable> tasks = new ArrayDeque<>();

    /** The same for realms that were given up: somebody else may have used them anew by then. */
    final Deque<Runnable> late = new ArrayDeque<>();

    private final RandomGenerator random;
    private final boolean mayBeDamaged;

    boolean doesDamage;
    long repaired;

    Node(RandomGenerator random, boolean doesDamage) {
      this.random = random;
      this.doesDamage = doesDamage;
      this.mayBeDamaged = doesDamage;
    }

    private boolean fails() {
      return doesDamage && random.nextInt(30) == 0;
    }

    boolean hasRoutesIn(Uri realm) {
      return !routes.getOrDefault(realm, Map.of()).isEmpty();
    }

    void checkOwnRoutes() {
      count(OwnRouteCheck.run(this, own));
    }

    void count(List<RouteCorrection> corrections) {
      repaired += corrections.stream().mapToInt(RouteCorrection::size).sum();
    }

    @Override
    public void forEachRouteTable(Consumer<RouteTable> visitor) {
      for (Uri realm : used) {
        Map<RemoteNode, List<Route>> remote = new HashMap<>();
        tables.forEach((owner, table) -> remote.put(owner, copy(table, realm)));
        visitor.accept(new Table(this, realm, copy(routes, realm), remote));
      }
    }

    private static List<Route> copy(Map<Uri, Map<Object, Route>> table, Uri realm) {
      return List.copyOf(table.getOrDefault(realm, Map.of()).values());
    }

    private void wake() {
      tasks.add(() -> ends.forEach(end -> end.hasNews = true));
    }

    @Override
    public BooleanSupplier takeAwaitedRoom(int loop) {
      return null;
    }

    @Override
    public void shed(int loop, RemoteNode from, NodeMessage message, Predicate<NodeMessage> queue) {
      throw new AssertionError("this simulation has no data connections");
    }

    @Override
    public boolean keepsUp() {
      return true;
    }

    @Override
    public NodeListener nodes() {
      throw new AssertionError("links begin and end in the simulation itself");
    }

    boolean runTask() {
      boolean isLate = tasks.isEmpty() || random.nextInt(10) == 0;
      Runnable task = isLate && !late.isEmpty() ? late.poll() : tasks.poll();
      if (task != null) {
        task.run();
      }
      return task != null;
    }

    /** The directory gets a realm, or loses it with all that is in it. */
    void toggle(Uri realm) {
      if (directory.add(realm)) {
        return;
      }
      directory.remove(realm);
      if (used.remove(realm)) {
        tables.values().forEach(table -> table.remove(realm));
        late.add(() -> ends.forEach(end -> end.say(end.intake.closed(realm))));
        Map<Object, Route> lost = routes.remove(realm);
        if (lost != null) {
          lost.values().forEach(route -> own.changed(realm, route, false));
        }
        // The check of own routes covers only realms that exist.
        for (Route stale : RouteSet.in(own.copyOf(realm))) {
          own.changed(realm, stale, false);
        }
      }
    }

    void use(Uri realm) {
      if (used.add(realm)) {
        tasks.add(() -> ends.forEach(end -> end.say(end.intake.opened(realm))));
      }
    }

    void change(Uri realm, Route route) {
      if (!directory.contains(realm)) {
        return;
      }
      use(realm);
      Map<Object, Route> present = routes.computeIfAbsent(realm, key -> new HashMap<>());
      if (present.get(SomeRoutes.key(route)) instanceof Offering callee && random.nextBoolean()) {
        own.changed(realm, callee, true); // An update, as for a new description.
        return;
      }
      Route gone = present.remove(SomeRoutes.key(route));
      if (gone == null) {
        present.put(SomeRoutes.key(route), route);
      }
      if (!fails()) {
        own.changed(realm, route, gone == null);
      }
    }

    @Override
    public boolean install(RemoteNode owner, Uri realm, List<Route> come, List<Route> gone) {
      assertThat(come.size() + gone.size()).isBetween(1, 256);
      if (!directory.contains(realm)) {
        return false;
      }
      use(realm);
      if (fails()) {
        return true;
      }
      Map<Object, Route> table =
          tables
              .computeIfAbsent(owner, key -> new HashMap<>())
              .computeIfAbsent(realm, key -> new HashMap<>());
      gone.forEach(route -> table.remove(SomeRoutes.key(route)));
      for (Route route : come) {
        Route before = table.put(SomeRoutes.key(route), route);
        if (before != null && !mayBeDamaged) {
          assertThat(route).as("an update").isInstanceOf(Offering.class).isEqualTo(before);
        }
      }
      return true;
    }

    Map<Uri, Map<Object, Route>> table(RemoteNode owner) {
      return withoutEmpty(tables.getOrDefault(owner, Map.of()));
    }

    /** This node's routes in the realms that another one uses. */
    Map<Uri, Map<Object, Route>> offers(Set<Uri> realms) {
      Map<Uri, Map<Object, Route>> offers = new HashMap<>(routes);
      offers.keySet().retainAll(realms);
      return withoutEmpty(offers);
    }

    private static Map<Uri, Map<Object, Route>> withoutEmpty(Map<Uri, Map<Object, Route>> table) {
      Map<Uri, Map<Object, Route>> copy = new HashMap<>(table);
      copy.values().removeIf(Map::isEmpty);
      return copy;
    }

    @Override
    public boolean receive(int loop, RemoteNode from, NodeMessage message) {
      throw new AssertionError("there are no calls");
    }
  }

  /** A copy of a node's tables for one realm. */
  private record Table(Node node, Uri realm, List<Route> own, Map<RemoteNode, List<Route>> remote)
      implements RouteTable {

    @Override
    public void forEachOwn(Consumer<Route> visitor) {
      own.forEach(visitor);
    }

    @Override
    public void forEachOf(RemoteNode owner, Consumer<Route> visitor) {
      remote.getOrDefault(owner, List.of()).forEach(visitor);
    }

    @Override
    public void announceAgain(Route route) {
      Route present = node.routes.getOrDefault(realm, Map.of()).get(SomeRoutes.key(route));
      node.own.changed(realm, present == null ? route : present, present != null);
    }
  }

  /** One end of a link, with what is under way to the other one. */
  private static final class End implements RemoteRouteCheck.Surroundings {

    final Node node;
    final RemoteNode owner = new Remote();
    final RouteFeed feed;
    final RouteIntake intake;
    final Deque<ByteBuf> underway = new ArrayDeque<>();
    End other;
    boolean hasNews = true;
    boolean told;
    RemoteRouteCheck check;
    boolean isCompared;

    End(Node node) {
      this.node = node;
      this.feed = node.own.feed();
      this.intake = new RouteIntake(node, owner);
      node.ends.add(this);
    }

    End other() {
      return Objects.requireNonNull(other);
    }

    /** Starts a check if it can, and returns whether the check is complete after an action. */
    boolean check(Runnable then) {
      if (told && check == null) {
        isCompared = false;
        check = new RemoteRouteCheck(node, owner, intake, this);
        check.start();
      }
      then.run();
      return isCompared;
    }

    @Override
    public void send(ControlMessage message) {
      say(message);
    }

    @Override
    public <T> void compute(Supplier<T> work, Consumer<T> then) {
      node.late.add(() -> then.accept(work.get()));
    }

    @Override
    public void compared(List<RouteCorrection> repaired) {
      isCompared = true;
      node.count(repaired);
    }

    @Override
    public void ended() {
      check = null;
    }

    /** Asks for what is next, as long as there may be something. */
    boolean send() {
      boolean asked = hasNews;
      if (hasNews) {
        ControlMessage next = feed.next();
        hasNews = next != null;
        say(next);
      }
      return asked;
    }

    void say(ControlMessage message) {
      if (message != null) {
        ByteBuf out = Unpooled.buffer();
        ControlCodec.write(message, out);
        underway.add(out);
      }
    }

    boolean receive() {
      ByteBuf in = other().underway.poll();
      if (in == null) {
        return false;
      }
      switch (Objects.requireNonNull(ControlCodec.read(in, 4, in.getInt(0)))) {
        case Routes routes -> intake.take(routes);
        case RoutesTold _ -> told = true;
        case RealmWanted wanted -> {
          feed.wanted(wanted.realm());
          hasNews = true;
        }
        case RouteDigestWanted request -> {
          feed.wanted(request);
          hasNews = true;
        }
        case ListedRoutes listed -> check.take(listed);
        case RouteDigest digest -> check.take(digest);
        case ControlMessage unexpected -> throw new AssertionError(unexpected);
      }
      return true;
    }
  }

  /** A link's other node; it differs from all others. */
  private static final class Remote implements RemoteNode {

    @Override
    public String name() {
      return "other";
    }

    @Override
    public int tag() {
      return 0;
    }

    @Override
    public boolean isReachable() {
      return true;
    }

    @Override
    public boolean takesCalls() {
      return true;
    }

    @Override
    public UUID process() {
      return new UUID(0, 1);
    }

    @Override
    public boolean keepsUp() {
      return true;
    }

    @Override
    public boolean send(int loop, NodeMessage message, WhenFull whenFull) {
      throw new AssertionError("there are no calls");
    }
  }
}
