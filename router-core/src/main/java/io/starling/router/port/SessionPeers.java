package io.starling.router.port;

import io.starling.wamp.message.Publish;
import io.starling.wamp.uri.Uri;

/**
 * Keeps client sessions that move between nodes, such as MQTT's.
 *
 * <p>Threads: called on any loop, so it must not block.
 */
public interface SessionPeers {

  /** Keeps no sessions. */
  SessionPeers NONE = (_, _, _) -> false;

  /** What the router offers in return. It is safe for all threads. */
  interface Services {

    /** Returns whether all members of the cluster are reachable. */
    boolean isClusterComplete();

    /**
     * Publishes the testament of a client without a session, if its permissions allow that.
     *
     * @param realm one of the {@link ClusterNames}. If this node has another incarnation of the
     *     realm, the testament is discarded
     * @param then runs on any loop, once the testament has reached all nodes
     */
    void publishTestament(Uri realm, Principal client, Publish testament, Runnable then);
  }

  /**
   * Returns whether the client of a dead node's session has returned, which voids its testament.
   */
  boolean isReplaced(Uri realm, long session, Principal client);
}
