package io.starling.cluster.link;

import io.starling.cluster.port.ClusterStatus.Member;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * How this node stands in its cluster.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class LocalNode {

  private final Hello self;

  /** This node's address, as it listens on it or as another node sees it. */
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

  /** Returns what this node says when it meets another one. */
  Hello self() {
    return self;
  }

  /** Returns where others reach it. */
  Endpoint address() {
    return self.address(host);
  }

  /** Called when there is a link to another node, which sees this one at a host. */
  void linked(String ownHost) {
    wasLinked = true;
    refused = null;
    host = ownHost;
  }

  /** Called when another node does not want this one: that counts until there has been a link. */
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

  /** Returns what people see of this node. */
  Member picture(long sessions) {
    State state = leaving ? State.LEAVING : refused == null ? State.UP : State.REFUSED;
    return Overview.self(self, address(), state, refused, sessions);
  }
}
