package io.starling.cluster.link;

import io.starling.cluster.port.ClusterStatus.Member;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * This node's own state in the cluster.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class LocalNode {

  private final Hello self;

  /** The listener's host at first, and then the local address of the latest link's socket. */
  private String host;

  private boolean wasLinked;
  private boolean leaving;
  private boolean hasRoom = true;
  private boolean closing;
  private @Nullable String refused;

  LocalNode(Hello self, String host) {
    this.self = self;
    this.host = host;
  }

  /** Returns this node's introduction. */
  Hello self() {
    return self;
  }

  /** Returns the address at which other nodes reach this one. */
  Endpoint address() {
    return self.address(host);
  }

  /** Called when a link is up, with the local address of its connection. */
  void linked(String ownHost) {
    wasLinked = true;
    refused = null;
    host = ownHost;
  }

  /** Records that another node has refused this one. Applies only until the first link. */
  void refused(String reason) {
    if (!wasLinked) {
      refused = reason;
    }
  }

  boolean isRefused() {
    return refused != null;
  }

  void leave() {
    leaving = true;
  }

  boolean isLeaving() {
    return leaving;
  }

  void setHasRoom(boolean isFree) {
    hasRoom = isFree;
  }

  boolean hasRoom() {
    return hasRoom;
  }

  void close() {
    closing = true;
  }

  boolean isClosing() {
    return closing;
  }

  /** Returns this node's status. */
  Member picture(long sessions) {
    State state = leaving ? State.LEAVING : refused == null ? State.UP : State.REFUSED;
    return Overview.self(self, address(), state, refused, sessions);
  }
}
