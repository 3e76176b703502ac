package io.starling.cluster;

import io.starling.cluster.port.Core;
import io.starling.router.Router;
import io.starling.router.port.NodeListener;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route;
import io.starling.router.port.RouteTable;
import io.starling.transport.link.NettyLoop;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The router that this node runs. */
record RouterCore(Router router, List<NettyLoop> loops) implements Core {

  @Override
  public boolean install(RemoteNode owner, Uri realm, List<Route> come, List<Route> gone) {
    return router.install(owner, realm, come, gone, System.nanoTime());
  }

  @Override
  public void forEachRouteTable(Consumer<RouteTable> visitor) {
    router.forEachRouteTable(visitor);
  }

  @Override
  public NodeListener nodes() {
    return router.nodes();
  }

  @Override
  public boolean receive(int loop, RemoteNode from, NodeMessage message) {
    NettyLoop here = loops.get(loop);
    long excess = here.excessOutput();
    here.core().receive(from, message, here.now());
    return here.excessOutput() == excess;
  }

  @Override
  public @Nullable BooleanSupplier takeAwaitedRoom(int loop) {
    return loops.get(loop).core().takeAwaitedRoom();
  }

  @Override
  public void shed(int loop, RemoteNode from, NodeMessage message, Predicate<NodeMessage> queue) {
    NettyLoop here = loops.get(loop);
    here.core().shed(from, message, queue, here.now());
  }

  @Override
  public boolean keepsUp() {
    return router.keepsUp();
  }

  /** Returns the open sessions of all loops. */
  long sessions() {
    return loops.stream().mapToLong(loop -> loop.core().sessions()).sum();
  }
}
