package io.starling.cluster.link;

import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.MemberListener;
import io.starling.cluster.port.Workers;
import io.starling.cluster.wire.ControlMessage.DiskState;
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

  /** What a member has last reported. */
  private record Condition(boolean isLeaving, boolean hasRoom) {
    static final Condition USUAL = new Condition(false, true);
  }

  /** It outlasts a link, because a broken link alone must not move any work. */
  private final Map<UUID, Condition> conditions = new HashMap<>();

  private @Nullable Workers reported;

  WorkerTracker(LocalNode localNode, MemberListener listener) {
    this.localNode = localNode;
    this.listener = listener;
  }

  void update(List<ClusterMember> members, List<NodeLink> links) {
    conditions
        .keySet()
        .retainAll(members.stream().map(ClusterMember::id).collect(Collectors.toSet()));
    links.forEach(this::note);
    Set<String> all = new HashSet<>();
    Set<String> leaving = new HashSet<>();
    Set<String> full = new HashSet<>();
    for (ClusterMember member : members) {
      if (member.self() || member.up()) {
        Condition condition =
            member.self()
                ? new Condition(localNode.isLeaving(), localNode.hasRoom())
                : conditionOf(member.id());
        all.add(member.name());
        if (condition.isLeaving) {
          leaving.add(member.name());
        }
        if (!condition.hasRoom) {
          full.add(member.name());
        }
      }
    }
    Workers workers = new Workers(all, leaving, full);
    if (!all.isEmpty() && !workers.equals(reported)) {
      reported = workers;
      listener.workersChanged(workers);
    }
  }

  private void note(NodeLink link) {
    UUID id = link.peer().node().id();
    DiskState disk = link.diskState();
    conditions.put(
        id,
        new Condition(
            link.state() == State.LEAVING,
            disk == null ? conditionOf(id).hasRoom : disk.hasRoom()));
  }

  private Condition conditionOf(UUID member) {
    return conditions.getOrDefault(member, Condition.USUAL);
  }
}
