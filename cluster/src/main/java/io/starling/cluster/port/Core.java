package io.starling.cluster.port;

import io.starling.router.port.NodeListener;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route;
import io.starling.router.port.RouteTable;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The router, as the cluster sees it; tests have one that only remembers. */
public interface Core {

  /**
   * Takes up what another node has to offer; from any thread.
   *
   * @param come the routes that are new, in the order in which they came
   * @param gone those that are no more
   * @return false when this node has no such realm, or does not use it: nothing was taken up, and
   *     {@link io.starling.router.port.RemoteRoutes#opened} tells when it is worth another try
   */
  boolean install(RemoteNode owner, Uri realm, List<Route> come, List<Route> gone);

  /** See {@link io.starling.router.Router#forEachRouteTable}. */
  void forEachRouteTable(Consumer<RouteTable> visitor);

  /** Takes what becomes of other nodes. */
  NodeListener nodes();

  /**
   * Handles what another node sends.
   *
   * @param loop the number of the loop on whose thread this is called
   * @param message borrowed: its payload may be released when the method has returned
   * @return false if the message has caused so much output that the next one must wait for a flush
   */
  boolean receive(int loop, RemoteNode from, NodeMessage message);

  /** See {@link io.starling.router.RouterLoop#takeAwaitedRoom}. */
  @Nullable BooleanSupplier takeAwaitedRoom(int loop);

  /** See {@link io.starling.router.RouterLoop#shed}. */
  void shed(int loop, RemoteNode from, NodeMessage message, Predicate<NodeMessage> queue);

  /** Returns whether the loops have room for more messages; from any thread. */
  boolean keepsUp();
}
