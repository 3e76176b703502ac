package io.starling.cluster.link;

import io.starling.cluster.port.ClusterStatus.Member;
import io.starling.cluster.port.Counts;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.wire.ControlMessage.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All other nodes that this one knows of. An entry expires after a day offline, or when another
 * node replaces it.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class KnownNodes {

  private static final long FORGOTTEN_MILLIS = Duration.ofDays(1).toMillis();
  private static final int NODES_MAX = 1024;

  private final Map<UUID, KnownNode> nodes = new HashMap<>();
  private final Supplier<Counts> counts;
  private final Consumer<UUID> forgotten;

  /**
   * Starts empty.
   *
   * @param counts creates the counters of a node
   * @param forgotten receives each node that is removed
   */
  KnownNodes(Supplier<Counts> counts, Consumer<UUID> forgotten) {
    this.counts = counts;
    this.forgotten = forgotten;
  }

  /** Returns the record of an authenticated node, and adds it if needed. */
  KnownNode introduced(Hello peer, Endpoint address) {
    return nodes.computeIfAbsent(
        peer.node().id(), id -> new KnownNode(id, peer.node().name(), address, counts.get()));
  }

  /** Records a node that another has reported. Returns null if the table is full. */
  @Nullable KnownNode told(Peer peer, Endpoint address, long nowMillis) {
    KnownNode known = nodes.get(peer.id());
    if (known == null && nodes.size() < NODES_MAX) {
      known = new KnownNode(peer.id(), peer.name(), address, counts.get());
      known.heardOf(nowMillis);
      nodes.put(peer.id(), known);
    }
    return known;
  }

  @Nullable KnownNode get(UUID id) {
    return nodes.get(id);
  }

  /** Returns whether an address is the last known address of a node. */
  boolean isAt(Endpoint address) {
    return nodes.values().stream().anyMatch(node -> node.address().equals(address));
  }

  /** Returns whether a host is the last known host of a node. */
  boolean isOn(String host) {
    return nodes.values().stream().anyMatch(node -> node.address().host().equals(host));
  }

  /** Removes expired nodes, and those whose name or address a linked node has taken. */
  void expire(long nowMillis) {
    List<KnownNode> here = nodes.values().stream().filter(node -> node.link() != null).toList();
    nodes
        .values()
        .removeIf(
            node -> {
              boolean gone =
                  node.link() == null
                      && (nowMillis - node.lastMillis() > FORGOTTEN_MILLIS
                          || here.stream().anyMatch(node::isReplacedBy));
              if (gone) {
                forgotten.accept(node.id());
              }
              return gone;
            });
  }

  /** Removes a node, unless it is linked. */
  void forget(UUID node) {
    KnownNode gone = nodes.get(node);
    if (gone != null && gone.link() == null) {
      nodes.remove(node);
      forgotten.accept(node);
    }
  }

  /** Returns the linked nodes, to be sent to other nodes. */
  List<Peer> linked() {
    return nodes.values().stream()
        .filter(node -> node.link() != null)
        .map(KnownNode::told)
        .toList();
  }

  /**
   * Returns the status of each node.
   *
   * @param complaints refusals by address; those of known nodes are removed from the map
   */
  List<Member> pictures(Map<Endpoint, String> complaints, long nowMillis, long nowNanos) {
    List<Member> members = new ArrayList<>();
    for (KnownNode node : nodes.values()) {
      members.add(node.picture(complaints.remove(node.address()), nowMillis, nowNanos));
    }
    members.sort(Comparator.comparing(Member::name));
    return members;
  }
}
