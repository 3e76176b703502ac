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

  /** Whether each member was leaving, as last known. A broken link alone must not move any work. */
  private final Map<UUID, Boolean> isLeaving = new HashMap<>();

  /** The members whose disks had no room at their last report. */
  private final Set<UUID> withoutRoom = new HashSet<>();

  /**
   * The members that ignore disks. While one is up, all must, or they would choose other owners.
   */
  private final Set<UUID> ignoringDisks = new HashSet<>();

  private @Nullable Workers reported;

  WorkerTracker(LocalNode localNode, MemberListener listener) {
    this.localNode = localNode;
    this.listener = listener;
  }

  void update(List<ClusterMember> members, List<NodeLink> links) {
    Set<UUID> ids = members.stream().map(ClusterMember::id).collect(Collectors.toSet());
    isLeaving.keySet().retainAll(ids);
    withoutRoom.retainAll(ids);
    ignoringDisks.retainAll(ids);
    links.forEach(this::note);
    Set<String> full = new HashSet<>();
    boolean ignoresDisks = false;
    Set<String> all = new HashSet<>();
    Set<String> leaving = new HashSet<>();
    for (ClusterMember member : members) {
      if (member.self() || member.up()) {
        all.add(member.name());
        ignoresDisks |= ignoringDisks.contains(member.id());
        if (member.self() ? !localNode.hasRoom() : withoutRoom.contains(member.id())) {
          full.add(member.name());
        }
        if (isLeaving.getOrDefault(member.id(), member.self() && localNode.isLeaving())) {
          leaving.add(member.name());
        }
      }
    }
    Workers workers = new Workers(all, leaving, ignoresDisks ? Set.of() : full);
    if (!all.isEmpty() && !workers.equals(reported)) {
      reported = workers;
      listener.workersChanged(workers);
    }
  }

  private void note(NodeLink link) {
    UUID id = link.peer().node().id();
    isLeaving.put(id, link.state() == State.LEAVING);
    include(ignoringDisks, id, !DiskState.CAPABILITY.isIn(link.peer().versions().max()));
    DiskState disk = link.diskState();
    if (disk != null) {
      include(withoutRoom, id, !disk.hasRoom());
    }
  }

  private static void include(Set<UUID> members, UUID id, boolean isIncluded) {
    if (isIncluded) {
      members.add(id);
    } else {
      members.remove(id);
    }
  }
}
