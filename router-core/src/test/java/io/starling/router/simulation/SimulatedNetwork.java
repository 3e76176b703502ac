package io.starling.router.simulation;

import io.starling.router.port.NodeMessage;
import io.starling.router.port.RemoteNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What joins the nodes of a simulated cluster. Nodes that can reach each other are linked in time,
 * and again when their link was cut; {@link SimulatedCluster} has them take turns.
 */
public final class SimulatedNetwork {

  /** The same on all nodes, as the port wants it. */
  private static final byte[] KEY =
      "a key for the ids of all nodes..".getBytes(StandardCharsets.US_ASCII);

  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final Set<Set<Integer>> parted = new HashSet<>();
  private final Set<LostEvent> lostEvents = new HashSet<>();
  private final RandomGenerator random;
  private long starts;
  private boolean confirmsRoutes;
  private long laneBytes = Long.MAX_VALUE;
  private @Nullable Predicate<NodeMessage> overloaded;
  private long inCallBytes = Long.MAX_VALUE;
  private long memoryBytes = Long.MAX_VALUE;

  SimulatedNetwork(RandomGenerator random) {
    this.random = random;
  }

  /**
   * An event that was sent and did not arrive.
   *
   * @param node the node that it was for
   * @param publication its id
   */
  record LostEvent(int node, long publication) {}

  /** Adds a node, in place of what was there before. */
  SimulatedNode add(int place) {
    SimulatedNode node = new SimulatedNode(this, place, place, KEY, new UUID(place, ++starts));
    if (place == nodes.size()) {
      nodes.add(node);
    } else {
      nodes.set(place, node);
    }
    return node;
  }

  /** Adds what could happen next. */
  void addWork(List<Runnable> work) {
    for (int i = 0; i < nodes.size(); i++) {
      nodes.get(i).links().forEach(link -> link.addWork(work));
      for (int j = i + 1; j < nodes.size(); j++) {
        if (canLink(i, j)) {
          SimulatedNode one = nodes.get(i);
          SimulatedNode other = nodes.get(j);
          work.add(() -> SimulatedLink.between(this, one, other));
        }
      }
    }
  }

  /** Compares the tables of the running nodes with the announced routes. */
  void checkRoutes() {
    if (nodes.size() > 1) {
      nodes.stream().filter(node -> node.router().isRunning()).forEach(RouteTableCheck::verify);
    }
  }

  private boolean canLink(int i, int j) {
    SimulatedNode one = nodes.get(i);
    SimulatedNode other = nodes.get(j);
    return one.router().isRunning()
        && other.router().isRunning()
        && !parted.contains(Set.of(i, j))
        && !one.isLinkedTo(other)
        && !other.isLinkedTo(one);
  }

  /** The nodes that a node is not linked to, but that another one that it is linked to is. */
  List<String> outOfReach(SimulatedNode node) {
    return nodes.stream()
        .filter(other -> other != node && !node.isLinkedTo(other))
        .filter(other -> nodes.stream().anyMatch(by -> node.isLinkedTo(by) && by.isLinkedTo(other)))
        .map(other -> "node " + other.place())
        .toList();
  }

  /** Whether a node is linked to all others. */
  boolean isWhole(SimulatedNode node) {
    return nodes.stream().allMatch(other -> other == node || node.isLinkedTo(other));
  }

  // ------------------------------------------------------------------------------ failures

  /** Cuts the link of two nodes, and lets them make no other. */
  public void part(int one, int other) {
    parted.add(Set.of(one, other));
    cut(one, other);
  }

  /** Lets two nodes reach each other again. */
  public void rejoin(int one, int other) {
    parted.remove(Set.of(one, other));
  }

  /** Cuts the link of two nodes, which will make another. */
  public void cut(int one, int other) {
    linksOf(one, other).forEach(SimulatedLink::cut);
  }

  /** Cuts all links of a node that has died. */
  void cutAll(int node) {
    nodes.get(node).links().forEach(SimulatedLink::cut);
  }

  /** Holds back what one node sends to another. */
  public void hold(int from, int to) {
    linksOf(from, to).forEach(link -> link.setHeld(true));
  }

  /** Lets through what one node sends to another. */
  public void release(int from, int to) {
    linksOf(from, to).forEach(link -> link.setHeld(false));
  }

  /** Changes what a node sends from now on; whoever gets it cannot tell. */
  public void distort(int node, UnaryOperator<NodeMessage> change) {
    nodes.get(node).distort(change);
  }

  /** Has a node take no new calls of others. */
  public void drain(int node) {
    nodes.get(node).drain();
  }

  /** Ends what holds messages back or keeps nodes apart; what was cut is made again in time. */
  public void repair() {
    parted.clear();
    nodes.forEach(node -> node.links().forEach(link -> link.setHeld(false)));
  }

  /** Has each node take over what the others remember, which a mesh does every ten seconds. */
  public void compare() {
    for (SimulatedNode node : nodes) {
      node.links().forEach(link -> node.router().router().nodes().linked(link, answered -> {}));
    }
  }

  /** Gives a node another key than the others have, for realms that nobody has used yet. */
  public void setKey(int node, byte[] key) {
    nodes.get(node).setKey(key);
  }

  /** Gives a node the number that another one has, for sessions to come. */
  public void setTag(int node, int tag) {
    nodes.get(node).setTag(tag);
  }

  /** Sets how many bytes of payloads a lane holds. */
  public void setLaneBytes(long bytes) {
    laneBytes = bytes;
  }

  /** Makes nodes wait until the others have installed their routes, where the router asks to. */
  public void confirmRoutes() {
    confirmsRoutes = true;
  }

  boolean confirmsRoutes() {
    return confirmsRoutes;
  }

  /** Lets all nodes refuse what they may, and pass their reports to a queue; null ends that. */
  public void setOverloaded(@Nullable Predicate<NodeMessage> queue) {
    overloaded = queue;
  }

  @Nullable Predicate<NodeMessage> overloaded() {
    return overloaded;
  }

  /** Limits the payload of the messages within an open call. */
  public void setInCallBytes(long bytes) {
    inCallBytes = bytes;
  }

  /** Sets how many bytes of payloads a lane holds before it refuses even requests. */
  public void setMemoryBytes(long bytes) {
    memoryBytes = bytes;
  }

  long memoryBytes() {
    return memoryBytes;
  }

  long inCallBytes() {
    return inCallBytes;
  }

  long laneBytes() {
    return laneBytes;
  }

  RandomGenerator random() {
    return random;
  }

  /** The last start of a node. */
  UUID process(int node) {
    return nodes.get(node).process();
  }

  /** Another node, as a node sees it now. */
  public RemoteNode seenFrom(int node, int other) {
    return linksOf(node, other).getFirst();
  }

  private List<SimulatedLink> linksOf(int from, int to) {
    return nodes.get(from).links().stream().filter(link -> link.there() == nodes.get(to)).toList();
  }

  /** Notes a message that was sent to a node and did not arrive. */
  void lost(SimulatedNode node, NodeMessage message) {
    if (message instanceof NodeMessage.Published event) {
      lostEvents.add(new LostEvent(node.place(), event.id()));
    }
  }

  /** The events that did not arrive. */
  Set<LostEvent> lostEvents() {
    return lostEvents;
  }
}
