package io.starling.cluster.link;

import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.port.Endpoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes this one links to: one link per node, and no duplicate ids or names.
 *
 * <p>If two nodes dial each other at once, both keep the connection dialled by the lower id. Of two
 * nodes with the same id or name, the one that started later is refused while the other is alive.
 * It takes a few heartbeats to distinguish that from a restart.
 *
 * <p>Times are nanoseconds of an arbitrary origin.
 */
final class Admission {

  /** An existing link. */
  interface Present {

    Hello peer();

    Endpoint address();

    /** Returns when the other node was last heard. */
    long heardAt();

    /** Ends the link, because an older node has the same id or name. */
    void giveWay();
  }

  private static final int RIVALS_MAX = 1024;

  private final Hello self;
  private final long patience;
  private final Map<UUID, Present> links = new HashMap<>();

  /** Processes that this node has dialled, and that have introduced themselves. */
  private final Set<UUID> dialled = new HashSet<>();

  /** Processes that have dialled and were admitted, but have not agreed yet. */
  private final Set<UUID> accepted = new HashSet<>();

  /** When each process with a duplicate id or name was first seen. */
  private final Map<UUID, Long> rivals = new HashMap<>();

  /**
   * Starts without links.
   *
   * @param patience how long a live node may be silent, in nanoseconds
   */
  Admission(Hello self, long patience) {
    this.self = self;
    this.patience = patience;
  }

  /** Checks a dialled node's introduction. Null continues, and {@link #gone} must follow. */
  @Nullable Refusal greet(Hello peer) {
    if (peer.isSameProcess(self) || isLinked(peer) || !dialled.add(peer.process())) {
      return Refusal.linked();
    }
    return null;
  }

  /** Checks an authenticated node. Null admits it, and {@link #gone} must follow. */
  @Nullable Refusal admit(Hello peer, Side side, Endpoint own, long now) {
    if (isLinked(peer) || isOtherBetter(peer, side)) {
      return Refusal.linked();
    }
    Refusal refusal = compare(peer, self, own);
    if (refusal == null) {
      refusal = compareWithOthers(peer, now);
    }
    if (refusal == null && side == Side.ACCEPTOR) {
      accepted.add(peer.process());
    }
    return refusal;
  }

  private boolean isLinked(Hello peer) {
    Present present = links.get(peer.node().id());
    return present != null && present.peer().isSameProcess(peer);
  }

  /** Returns whether this connection loses against a simultaneous one in the other direction. */
  private boolean isOtherBetter(Hello peer, Side side) {
    boolean ownStays = self.node().id().compareTo(peer.node().id()) < 0;
    return side == Side.ACCEPTOR
        ? ownStays && dialled.contains(peer.process())
        : !ownStays && accepted.contains(peer.process());
  }

  /** Refuses a younger duplicate. If the peer is the older one, it does the refusing. */
  private static @Nullable Refusal compare(Hello peer, Hello present, Endpoint address) {
    if (!peer.isYoungerThan(present)) {
      return null;
    }
    if (peer.isSameNode(present)) {
      return Refusal.copyOf(present, address);
    }
    return peer.node().name().equals(present.node().name())
        ? Refusal.nameOf(present, address)
        : null;
  }

  private @Nullable Refusal compareWithOthers(Hello peer, long now) {
    for (Present present : links.values()) {
      Hello other = present.peer();
      if (peer.isSameNode(other) || peer.node().name().equals(other.node().name())) {
        Refusal refusal = compare(peer, other, present.address());
        if (refusal == null) {
          present.giveWay();
          return Refusal.later();
        }
        return isThere(present, peer, now) ? refusal : Refusal.later();
      }
    }
    rivals.remove(peer.process());
    return null;
  }

  /**
   * Returns whether a node was heard long enough after its rival appeared to rule out a restart.
   */
  private boolean isThere(Present present, Hello rival, long now) {
    if (rivals.size() >= RIVALS_MAX) {
      rivals.clear();
    }
    long came = rivals.computeIfAbsent(rival.process(), _ -> now);
    return present.heardAt() - came > patience;
  }

  /** Called when a handshake has ended, with any outcome. */
  void gone(Hello peer, Side side) {
    (side == Side.DIALER ? dialled : accepted).remove(peer.process());
  }

  /**
   * Adds an agreed link. Returns false if the node is already linked; the new link must then end.
   */
  boolean link(Present link) {
    return links.putIfAbsent(link.peer().node().id(), link) == null;
  }

  void unlink(Present link) {
    links.remove(link.peer().node().id(), link);
  }
}
