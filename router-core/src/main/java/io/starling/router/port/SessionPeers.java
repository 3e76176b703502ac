package io.starling.router.port;

import io.starling.wamp.message.Publish;
import io.starling.wamp.uri.Uri;
import java.time.Duration;

/**
 * Keeps client sessions that move between nodes, such as MQTT's, and talks to its counterparts on
 * the other nodes.
 *
 * <p>Threads: called on any loop, so it must not block.
 */
public interface SessionPeers {

  /** Keeps no sessions. */
  SessionPeers NONE =
      new SessionPeers() {
        @Override
        public void received(String node, byte[] message) {}

        @Override
        public boolean isReplaced(Uri realm, long session, Principal client) {
          return false;
        }
      };

  /** What the router offers in return. It is safe for all threads. */
  interface Services {

    /** Sends bytes to a node. They can be lost, but are not reordered. */
    void send(String node, byte[] message);

    /** Like {@link NodeChannel#whenOverdue}. */
    void whenOverdue(String node, Duration replyTime, Runnable then);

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

  /** Handles bytes from another node. */
  void received(String node, byte[] message);

  /**
   * Returns whether the client of a dead node's session has returned, which voids its testament.
   */
  boolean isReplaced(Uri realm, long session, Principal client);
}
