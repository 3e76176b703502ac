package io.starling.cluster.link;

import io.starling.cluster.link.Hello.Versions;
import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.MemberListener;
import io.starling.cluster.port.Workers;
import io.starling.router.port.Capability;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives the {@link Workers} from the members and links, and reports each change.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class WorkerTracker {

  private record Peer(Versions versions, boolean isLeaving) {}

  private final LocalNode localNode;
  private final MemberListener listener;

  /** The last known state of each member. A broken link alone must not move any work. */
  private final Map<UUID, Peer> peers = new HashMap<>();

  private @Nullable Workers reported;

  WorkerTracker(LocalNode localNode, MemberListener listener) {
    this.localNode = localNode;
    this.listener = listener;
  }

  void update(List<ClusterMember> members, List<NodeLink> links) {
    peers.keySet().retainAll(members.stream().map(ClusterMember::id).collect(Collectors.toSet()));
    for (NodeLink link : links) {
      Hello peer = link.peer();
      peers.put(peer.node().id(), new Peer(peer.versions(), link.state() == State.LEAVING));
    }
    Set<String> all = new HashSet<>();
    Set<String> leaving = new HashSet<>();
    Set<String> legacy = new HashSet<>();
    for (ClusterMember member : members) {
      Peer peer =
          peers.getOrDefault(
              member.id(), new Peer(Versions.OURS, member.self() && localNode.isLeaving()));
      if (member.self() || (member.up() && peer.versions().has(Capability.SHARED_WORK))) {
        all.add(member.name());
        if (!peer.versions().has(Capability.BALANCED_WORK)) {
          legacy.add(member.name());
        }
        if (peer.isLeaving()) {
          leaving.add(member.name());
        }
      }
    }
    Workers workers = new Workers(all, leaving, legacy);
    if (!all.isEmpty() && !workers.equals(reported)) {
      reported = workers;
      listener.workersChanged(workers);
    }
  }
}
