package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the other nodes of the cluster, and announces this node's routes to them. Their routes
 * arrive through {@code Router.install}, their messages through {@code RouterLoop.receive}, and
 * their state changes through a {@link NodeListener}.
 *
 * <pre>
 *   a session registers    -> changed(realm, route, true)  -> cluster -> other nodes
 *   another node's routes  -> Router.install               -> the realm's tables
 *   a call to such a route -> RemoteNode.send              -> RouterLoop.receive there
 * </pre>
 *
 * <p>Realms are identified by their {@link ClusterNames}.
 *
 * <p>Threads: called on any loop; never blocks.
 */
public interface RemoteRoutes {

  /** The number of possible node tags. */
  int TAGS = 1 << 12;

  /** For a node without a cluster. */
  RemoteRoutes NONE =
      new RemoteRoutes() {
        @Override
        public int tag() {
          return -1;
        }

        @Override
        public byte[] key() {
          return new byte[0];
        }

        @Override
        public void changed(Uri realm, Route route, boolean there) {}

        @Override
        public void opened(Uri realm) {}

        @Override
        public void closed(Uri realm) {}

        @Override
        public List<RemoteNode> nodes() {
          return List.of();
        }
      };

  /**
   * Returns whether a cluster is so small that messages to all nodes are cheap. By default, its
   * links never close their connections.
   */
  static boolean isSmallCluster(int otherNodes) {
    return otherNodes <= 16;
  }

  /**
   * Returns this node's number in session ids, from 0 to 4095; -1 without a cluster. It does not
   * change while the node has sessions. Two nodes can temporarily have the same tag.
   */
  int tag();

  /**
   * Returns the cluster-wide secret from which subscription and registration ids are derived. If it
   * is empty, the router uses a secret of its own, and asks again for each new id.
   */
  byte[] key();

  /**
   * Called when a route of this node is added or removed. A realm's changes are reported one at a
   * time, in the order in which they took effect.
   */
  void changed(Uri realm, Route route, boolean there);

  /**
   * Called when a realm is first used, or reopened after {@link #closed}. {@code Router.install}
   * now accepts the remote routes that it had refused.
   */
  void opened(Uri realm);

  /** Called when a realm is closed, which drops its remote routes. */
  void closed(Uri realm);

  /**
   * Waits until every linked node has installed the route changes that were made so far. It does
   * not wait for a node whose link ends, or whose version cannot confirm routes.
   *
   * <p>It has no time limit, because a node without the changes would misroute calls. The answers
   * take the control connection, so no backlog of messages delays them, and a silent link ends.
   *
   * @param then is called once, on any thread
   */
  default void whenInstalled(Runnable then) {
    then.run();
  }

  /** Returns the nodes that can be reached now. */
  List<RemoteNode> nodes();

  /** Returns whether no other node is reachable, unless this node has closed its links to stop. */
  default boolean isAlone() {
    return nodes().stream().noneMatch(RemoteNode::isReachable);
  }

  /**
   * Returns the names of running nodes that this node has lost or not yet reached. Their routes are
   * unknown here.
   */
  default List<String> outOfReach() {
    return List.of();
  }

  /** Returns whether all members of the cluster can be reached, so that none is down or lost. */
  default boolean isWhole() {
    return true;
  }

  /** Returns how many members keep the cluster from being {@linkplain #isWhole whole}. */
  default int missingMembers() {
    return isWhole() ? 0 : 1;
  }

  /**
   * Returns how many members were replaced, and may have had replicas that are not rebuilt yet.
   * They are not among the {@link #missingMembers}.
   */
  default int unrepairedMembers() {
    return 0;
  }

  /** Returns this node's name in the cluster, or {@code local} without a cluster. */
  default String ownName() {
    return "local";
  }

  /**
   * Returns the names of the other members, including those that seem to be down but may only be
   * partitioned.
   */
  default List<String> otherMembers() {
    return Stream.concat(nodes().stream().map(RemoteNode::name), outOfReach().stream()).toList();
  }
}
