package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.util.function.Consumer;

/**
 * The routing tables of one realm at one moment, for comparing them with what nodes have announced.
 * Its routes have their identity and their order, but no description or other changing detail.
 *
 * <p>Threads: safe for all.
 */
public interface RouteTable {

  /** Returns one of the {@link ClusterNames}. */
  Uri realm();

  /** Visits the routes that this node must have announced. It reads the whole table. */
  void forEachOwn(Consumer<Route> visitor);

  /** Visits the routes that another node has announced. It reads the whole table. */
  void forEachOf(RemoteNode owner, Consumer<Route> visitor);

  /**
   * Announces whether this node has a route now, which can differ from the moment of this table.
   */
  void announceAgain(Route route);
}
