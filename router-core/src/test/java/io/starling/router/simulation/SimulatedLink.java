package io.starling.router.simulation;

import io.starling.router.RouterLoop;
import io.starling.router.memory.ValueSize;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route;
import io.starling.router.port.WhenFull;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * One end of a link between two nodes: the other node, as this one sees it.
 *
 * <pre>
 *   changed -> untold ----> learn -> Router.install
 *   send    -> lanes  ----> RouterLoop.receive
 * </pre>
 *
 * <p>There is a lane for each loop of the node that has more of them. Lanes and routes go their own
 * pace.
 */
final class SimulatedLink implements RemoteNode {

  private static final int LANES_MAX = 8;

  private record Change(Uri realm, Route route, boolean there) {}

  /** What the other node has told of its routes in a realm. */
  private static final class Learnt {
    final RouteSet routes = new RouteSet();
    boolean installed;
  }

  private final SimulatedNetwork network;
  private final SimulatedNode here;
  private final SimulatedNode there;
  private final List<Lane> lanes = new ArrayList<>();
  private final Deque<Change> untold = new ArrayDeque<>();
  private final List<Runnable> awaitingRoutes = new ArrayList<>();
  private final Map<Uri, Learnt> learnt = new HashMap<>();
  private final Set<Uri> wanted = new LinkedHashSet<>();
  private SimulatedLink otherEnd;
  private boolean held;
  private boolean cut;
  private boolean ended;

  private SimulatedLink(SimulatedNetwork network, SimulatedNode here, SimulatedNode there) {
    this.network = network;
    this.here = here;
    this.there = there;
    int loops = Math.max(here.router().router().loops(), there.router().router().loops());
    for (int i = 0; i < Math.min(loops, LANES_MAX); i++) {
      lanes.add(new Lane(there.router().buffers()));
    }
    here.routes()
        .forEach((realm, routes) -> routes.all().forEach(route -> tell(realm, route, true)));
  }

  /** Nodes with odd numbers form one zone, and nodes with even numbers another. */
  @Override
  public boolean isInSameZone() {
    return here.tag() % 2 == there.tag() % 2;
  }

  /** Joins two nodes. */
  static void between(SimulatedNetwork network, SimulatedNode one, SimulatedNode other) {
    SimulatedLink link = new SimulatedLink(network, one, other);
    SimulatedLink back = new SimulatedLink(network, other, one);
    link.otherEnd = back;
    back.otherEnd = link;
    one.links().add(link);
    other.links().add(back);
    one.router().router().nodes().linked(link, answered -> {});
    other.router().router().nodes().linked(back, answered -> {});
  }

  SimulatedNode there() {
    return there;
  }

  // --------------------------------------------------------------------------------- routes

  /** Tells the other node of a route of this one, in time. */
  void tell(Uri realm, Route route, boolean isThere) {
    untold.add(new Change(realm, NodeMessageCopy.of(route), isThere));
  }

  /** Runs a task some time after the other node has learnt all that it was told. */
  void whenInstalled(Runnable then) {
    awaitingRoutes.add(then);
  }

  /** Returns whether this node has learnt every route change of the other one. */
  boolean hasAllRoutes() {
    return !cut && wanted.isEmpty() && otherEnd.untold.isEmpty();
  }

  private void confirmRoutes() {
    List<Runnable> confirmed = List.copyOf(awaitingRoutes);
    awaitingRoutes.clear();
    confirmed.forEach(Runnable::run);
  }

  /** This node has a realm now. */
  void opened(Uri realm) {
    wanted.add(realm);
  }

  /** This node has a realm no more, and none of the routes in it. */
  void closed(Uri realm) {
    wanted.remove(realm);
    Learnt of = learnt.get(realm);
    if (of != null) {
      of.installed = false;
    }
  }

  private void learn(Change change) {
    Learnt of = learnt.computeIfAbsent(change.realm, realm -> new Learnt());
    of.routes.change(change.route, change.there);
    if (of.installed) {
      List<Route> changed = List.of(change.route);
      of.installed =
          install(
              change.realm, change.there ? changed : List.of(), change.there ? List.of() : changed);
    } else {
      installAll(change.realm);
    }
  }

  private void installAll(Uri realm) {
    Learnt of = learnt.get(realm);
    if (of != null && !of.installed) {
      of.installed = install(realm, of.routes.all(), List.of());
    }
  }

  private boolean install(Uri realm, List<Route> come, List<Route> gone) {
    return here.router().router().install(this, realm, come, gone, here.router().now());
  }

  // ---------------------------------------------------------------------------------- lanes

  private Lane laneOf(int loop) {
    return lanes.get(loop % lanes.size());
  }

  @Override
  public boolean hasRoom(int loop, Uri realm, long bytes) {
    return laneOf(loop).bytes() + bytes <= network.laneBytes();
  }

  private boolean hasRoom(Lane lane, long bytes, WhenFull whenFull) {
    return switch (whenFull) {
      case WAIT -> lane.bytes() <= network.laneBytes() / 2;
      case SHED -> lane.bytes() + bytes <= network.laneBytes();
      case FAIL_CALL -> bytes <= network.inCallBytes();
      case SHED_LATE, FAIL_LAST, PAUSE ->
          whenFull.exempts(bytes) || lane.bytes() + bytes <= network.memoryBytes();
    };
  }

  @Override
  public boolean keepsUp() {
    return lanes.stream().allMatch(lane -> lane.bytes() <= network.laneBytes() / 2);
  }

  @Override
  public boolean send(int loop, NodeMessage message, WhenFull whenFull) {
    if (!hasRoom(laneOf(loop), ValueSize.of(message.payload()), whenFull)) {
      return false;
    }
    if (cut || ended) {
      network.lost(there, message);
    } else {
      laneOf(loop).add(here.distorted(message));
    }
    return true;
  }

  /** Has the other node take the next message of a lane. */
  private void deliver(int number) {
    SimulatedRouter receiver = there.router();
    RouterLoop loop = receiver.loop(number % receiver.router().loops()).loop();
    Predicate<NodeMessage> overloaded = network.overloaded();
    lanes
        .get(number)
        .deliver(
            message -> {
              if (overloaded != null && LinkOrder.mayBeRefused(message)) {
                loop.shed(otherEnd, message, overloaded, receiver.now());
              } else {
                loop.receive(otherEnd, message, receiver.now());
              }
            });
  }

  /** Lets nothing through for now. */
  void setHeld(boolean held) {
    this.held = held;
  }

  // ---------------------------------------------------------------------------------- state

  @Override
  public String name() {
    return there.toString();
  }

  @Override
  public UUID process() {
    return there.process();
  }

  @Override
  public int tag() {
    return there.tag();
  }

  @Override
  public boolean isReachable() {
    return !ended;
  }

  @Override
  public boolean takesCalls() {
    return !ended && !there.isDraining() && !there.router().isSilent();
  }

  /** Cuts the connections. What has arrived is still handled; the ends find out in time. */
  void cut() {
    cut = true;
    otherEnd.cut = true;
  }

  private void end() {
    ended = true;
    confirmRoutes();
    here.links().remove(this);
    here.router().router().nodes().lost(this);
    for (int i = 0; i < otherEnd.lanes.size(); i++) {
      Lane lane = otherEnd.lanes.get(i);
      if (!lane.isEmpty() && network.random().nextBoolean()) {
        otherEnd.deliver(i); // A loop had read it when another thread found out.
      }
      lane.discard(message -> network.lost(here, message));
    }
  }

  /** Adds what could happen next at this end. */
  void addWork(List<Runnable> work) {
    if (!here.router().isRunning()) {
      return;
    }
    if (cut) {
      work.add(this::end);
    }
    if (!wanted.isEmpty()) {
      work.add(
          () -> {
            Uri realm = wanted.iterator().next();
            wanted.remove(realm);
            installAll(realm);
          });
    }
    if (untold.isEmpty() && !awaitingRoutes.isEmpty()) {
      work.add(this::confirmRoutes);
    }
    if (!otherEnd.untold.isEmpty()) {
      work.add(() -> learn(otherEnd.untold.remove()));
    }
    for (int i = 0; i < otherEnd.lanes.size() && !otherEnd.held; i++) {
      int number = i;
      if (!otherEnd.lanes.get(i).isEmpty()) {
        work.add(() -> otherEnd.deliver(number));
      }
    }
  }

  @Override
  public String toString() {
    return here + " to " + there;
  }
}
