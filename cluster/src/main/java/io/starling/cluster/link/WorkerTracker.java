package io.starling.cluster.link;

import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.MemberListener;
import io.starling.cluster.port.Workers;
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

  private final LocalNode localNode;
  private final MemberListener listener;

  /** Whether each member was leaving, as last known. A broken link alone must not move any work. */
  private final Map<UUID, Boolean> isLeaving = new HashMap<>();

  private @Nullable Workers reported;

  WorkerTracker(LocalNode localNode, MemberListener listener) {
    this.localNode = localNode;
    this.listener = listener;
  }

  void update(List<ClusterMember> members, List<NodeLink> links) {
    isLeaving
        .keySet()
        .retainAll(members.stream().map(ClusterMember::id).collect(Collectors.toSet()));
    for (NodeLink link : links) {
      isLeaving.put(link.peer().node().id(), link.state() == State.LEAVING);
    }
    Set<String> all = new HashSet<>();
    Set<String> leaving = new HashSet<>();
    for (ClusterMember member : members) {
      if (member.self() || member.up()) {
        all.add(member.name());
        if (isLeaving.getOrDefault(member.id(), member.self() && localNode.isLeaving())) {
          leaving.add(member.name());
        }
      }
    }
    Workers workers = new Workers(all, leaving);
    if (!all.isEmpty() && !workers.equals(reported)) {
      reported = workers;
      listener.workersChanged(workers);
    }
  }
}
