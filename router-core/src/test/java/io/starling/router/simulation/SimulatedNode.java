package io.starling.router.simulation;

import io.starling.router.port.NodeMessage;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** One start of a node of a cluster: what its router has to offer, and its links to the others. */
final class SimulatedNode implements RemoteRoutes {

  private final SimulatedNetwork network;
  private final int place;
  private int tag;
  private byte[] key;
  private final Map<Uri, RouteSet> routes = new LinkedHashMap<>();
  private final List<SimulatedLink> links = new ArrayList<>();
  private SimulatedRouter router;
  private final UUID process;
  private UnaryOperator<NodeMessage> distortion = UnaryOperator.identity();
  private boolean draining;

  SimulatedNode(SimulatedNetwork network, int place, int tag, byte[] key, UUID process) {
    this.network = network;
    this.process = process;
    this.place = place;
    this.tag = tag;
    this.key = key;
  }

  /** Says whose node this is. */
  void start(SimulatedRouter router) {
    this.router = router;
  }

  SimulatedRouter router() {
    return Objects.requireNonNull(router);
  }

  UUID process() {
    return process;
  }

  int place() {
    return place;
  }

  /** The links that this node believes in. */
  List<SimulatedLink> links() {
    return links;
  }

  boolean isLinkedTo(SimulatedNode other) {
    return links.stream().anyMatch(link -> link.there() == other);
  }

  Map<Uri, RouteSet> routes() {
    return routes;
  }

  void setTag(int tag) {
    this.tag = tag;
  }

  void setKey(byte[] key) {
    this.key = key;
  }

  void distort(UnaryOperator<NodeMessage> change) {
    distortion = change;
  }

  /** What leaves this node in place of a message. */
  NodeMessage distorted(NodeMessage message) {
    return distortion.apply(message);
  }

  void drain() {
    draining = true;
  }

  boolean isDraining() {
    return draining;
  }

  @Override
  public int tag() {
    return tag;
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public void changed(Uri realm, Route route, boolean there) {
    routes.computeIfAbsent(realm, uri -> new RouteSet()).change(route, there);
    links.forEach(link -> link.tell(realm, route, there));
  }

  @Override
  public void opened(Uri realm) {
    links.forEach(link -> link.opened(realm));
  }

  @Override
  public void closed(Uri realm) {
    links.forEach(link -> link.closed(realm));
  }

  @Override
  public void whenInstalled(Runnable then) {
    List<SimulatedLink> awaited = network.confirmsRoutes() ? List.copyOf(links) : List.of();
    AtomicInteger left = new AtomicInteger(awaited.size() + 1);
    Runnable installed =
        () -> {
          if (left.decrementAndGet() == 0) {
            then.run();
          }
        };
    awaited.forEach(link -> link.whenInstalled(installed));
    installed.run();
  }

  @Override
  public List<RemoteNode> nodes() {
    return List.copyOf(links);
  }

  @Override
  public List<String> outOfReach() {
    return network.outOfReach(this);
  }

  @Override
  public boolean isWhole() {
    return network.isWhole(this);
  }

  @Override
  public String toString() {
    return "N" + (place + 1);
  }
}
