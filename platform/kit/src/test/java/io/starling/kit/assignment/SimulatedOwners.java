package io.starling.kit.assignment;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Nodes that own counters, in virtual time. An owner increments its counters, and saves them as
 * checkpoints. Claims and membership changes reach each node in order, after a random delay.
 */
final class SimulatedOwners {

  static final List<String> KEYS = IntStream.range(0, 12).mapToObj(n -> "key-" + n).toList();
  private static final long STEP_NANOS = 100_000_000;

  /** One process. */
  final class Node {
    final String name;
    final Assignments<String, Integer> assignments;
    final Map<String, Integer> counters = new TreeMap<>();
    final Map<String, Long> epochs = new HashMap<>();
    final Queue<Runnable> inbox = new ArrayDeque<>();
    boolean isLeaving;
    boolean isDiskFull;
    int side;

    Node(String name) {
      this.name = name;
      this.assignments = new Assignments<>(name);
      KEYS.forEach(assignments::add);
    }

    boolean worksOn(String key) {
      return counters.containsKey(key);
    }

    private void receive(int messages) {
      for (int i = 0; i < messages && !inbox.isEmpty(); i++) {
        inbox.remove().run();
      }
    }

    private void step() {
      receive(random.nextInt(40));
      for (String key : assignments.reconcile(now)) {
        if (counters.containsKey(key)) {
          save(key, true);
          counters.remove(key);
        }
        Lease<Integer> lease = assignments.lease(key);
        if (lease != null) {
          epochs.put(key, lease.epoch());
          counters.put(key, lease.checkpoint() == null ? 0 : lease.checkpoint());
          save(key, false);
        }
      }
      counters.replaceAll((_, count) -> count + 1);
      counters.keySet().forEach(key -> increments.merge(key, 1, Integer::sum));
    }

    private void save(String key, boolean isReleased) {
      if (isDiskFull) {
        return;
      }
      Claim<Integer> claim = new Claim<>(name, epochs.get(key), isReleased, counters.get(key));
      store.computeIfAbsent(key, _ -> new TreeMap<>()).put(name, claim);
      reachable().forEach(node -> node.inbox.add(() -> node.assignments.putClaim(key, claim)));
    }

    private List<Node> reachable() {
      return nodes.values().stream().filter(node -> node.side == side).toList();
    }

    private void announceMembership() {
      Set<String> all = new TreeSet<>();
      Set<String> leaving = new TreeSet<>();
      reachable().forEach(node -> all.add(node.name));
      reachable().stream().filter(node -> node.isLeaving).forEach(node -> leaving.add(node.name));
      LiveNodes live = new LiveNodes(all, leaving, Set.of());
      inbox.add(() -> assignments.setNodes(live));
    }

    private void catchUp() {
      store.forEach(
          (key, claims) ->
              claims.values().forEach(claim -> inbox.add(() -> assignments.putClaim(key, claim))));
    }
  }

  final Random random;
  final Map<String, Node> nodes = new TreeMap<>();

  /** How often each counter was incremented, by all nodes together. */
  final Map<String, Integer> increments = new HashMap<>();

  /** The latest claim of each node, by key. */
  final Map<String, Map<String, Claim<Integer>>> store = new TreeMap<>();

  private long now;

  SimulatedOwners(long seed) {
    this.random = new Random(seed);
    this.now = random.nextLong();
  }

  /** Starts a node, which reads the membership and the store before it takes any key. */
  void start(String name) {
    Node node = new Node(name);
    nodes.put(name, node);
    announce();
    node.catchUp();
    node.receive(Integer.MAX_VALUE);
  }

  void kill(String name) {
    nodes.remove(name);
    announce();
  }

  void beginShutdown(String name) {
    nodes.get(name).isLeaving = true;
    announce();
  }

  void partition() {
    nodes.values().forEach(node -> node.side = random.nextInt(2));
    announce();
  }

  void heal() {
    nodes.values().forEach(node -> node.side = 0);
    announce();
    nodes.values().forEach(Node::catchUp);
  }

  private void announce() {
    nodes.values().forEach(Node::announceMembership);
  }

  /** Advances the time by 100 ms for each step. */
  void run(int steps) {
    for (int i = 0; i < steps; i++) {
      now += STEP_NANOS;
      nodes.values().forEach(Node::step);
    }
  }

  List<Node> workingOn(String key) {
    return nodes.values().stream().filter(node -> node.worksOn(key)).toList();
  }
}
