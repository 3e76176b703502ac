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

/** The router, as the cluster sees it. Tests use a recording fake. */
public interface Core {

  /**
   * Applies another node's route changes; from any thread.
   *
   * @param come the added routes, in the order of their creation
   * @param gone the removed routes
   * @return false, without any change, if this node lacks the realm or does not use it. {@link
   *     io.starling.router.port.RemoteRoutes#opened} signals when to retry
   */
  boolean install(RemoteNode owner, Uri realm, List<Route> come, List<Route> gone);

  /** See {@link io.starling.router.Router#forEachRouteTable}. */
  void forEachRouteTable(Consumer<RouteTable> visitor);

  /** Returns the listener for state changes of other nodes. */
  NodeListener nodes();

  /**
   * Handles a message from another node.
   *
   * @param loop the index of the calling loop
   * @param message borrowed: its payload may be released after the call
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
