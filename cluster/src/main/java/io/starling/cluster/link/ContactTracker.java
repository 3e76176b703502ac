package io.starling.cluster.link;

import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.Contact;
import io.starling.cluster.port.Correspondent;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the {@link Contact} from the links.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class ContactTracker {

  private final MemberLinks members;
  private final Correspondent durable;
  private final Set<UUID> lost = new HashSet<>();
  private List<NodeLink> linked = List.of();

  ContactTracker(MemberLinks members, Correspondent durable) {
    this.members = members;
    this.durable = durable;
  }

  Contact check(List<NodeLink> links) {
    Set<UUID> stopped =
        new HashSet<>(
            idsOf(linked.stream().filter(link -> !link.isUp() && link.state() == State.LEAVING)));
    lost.addAll(idsOf(linked.stream().filter(link -> !link.isUp())));
    linked = links.stream().filter(NodeLink::isUp).toList();
    Set<UUID> present = idsOf(linked.stream());
    lost.removeAll(present);
    lost.stream().filter(this::isRemovedOrReplaced).forEach(stopped::add);
    lost.removeAll(stopped);
    return new Contact(present, stopped, currentAsOf());
  }

  private boolean isRemovedOrReplaced(UUID node) {
    return members.members().stream().noneMatch(it -> it.id().equals(node) && !it.replaced());
  }

  /**
   * A link can seem to be up long after the other node has ended it, and can still deliver old
   * frames. Only an echo proves otherwise. Quiet links have none, so the monitored ones decide.
   */
  private OptionalLong currentAsOf() {
    if (!members.reflectsLinks()
        || !members.outOfReach().isEmpty()
        || !linked.stream().allMatch(link -> link.hasDelivered(durable))) {
      return OptionalLong.empty();
    }
    return linked.stream()
        .map(NodeLink::heartbeats)
        .filter(heartbeats -> !heartbeats.liveness().needsReply())
        .mapToLong(Heartbeats::confirmedAt)
        .reduce((one, other) -> one - other < 0 ? one : other);
  }

  private static Set<UUID> idsOf(Stream<NodeLink> links) {
    return links.map(link -> link.peer().node().id()).collect(Collectors.toUnmodifiableSet());
  }
}
