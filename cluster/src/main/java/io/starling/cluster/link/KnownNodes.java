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
 * All other nodes that this one has heard of, until they have been away for a day, or another one
 * has come in their place.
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
   * Knows nobody yet.
   *
   * @param counts makes the counts of a node
   * @param forgotten is told which node is not remembered any more
   */
  KnownNodes(Supplier<Counts> counts, Consumer<UUID> forgotten) {
    this.counts = counts;
    this.forgotten = forgotten;
  }

  /** Returns a node whose identity is proven. */
  KnownNode introduced(Hello peer, Endpoint address) {
    return nodes.computeIfAbsent(
        peer.node().id(), id -> new KnownNode(id, peer.node().name(), address, counts.get()));
  }

  /** Another node has told of one; null when it tells of too many. */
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

  /** Returns whether one of them is at an address, or was there last. */
  boolean isAt(Endpoint address) {
    return nodes.values().stream().anyMatch(node -> node.address().equals(address));
  }

  /** Returns whether one of them is on a host, or was there last. */
  boolean isOn(String host) {
    return nodes.values().stream().anyMatch(node -> node.address().host().equals(host));
  }

  /** Forgets who has been away for long, or whose name or address a node that is here has now. */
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

  /** Forgets a node that is not linked. */
  void forget(UUID node) {
    KnownNode gone = nodes.get(node);
    if (gone != null && gone.link() == null) {
      nodes.remove(node);
      forgotten.accept(node);
    }
  }

  /** Returns those that are linked, for others. */
  List<Peer> linked() {
    return nodes.values().stream()
        .filter(node -> node.link() != null)
        .map(KnownNode::told)
        .toList();
  }

  /**
   * Returns all of them, for people.
   *
   * @param complaints why there is no link, by address; those that belong to a node are taken out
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
