package io.starling.node.cluster;

import io.starling.cluster.port.ClusterMember;
import io.starling.kit.member.ConfirmedMembers;
import io.starling.router.port.RemoteRoutes;
import io.starling.security.token.SecretStore;
import io.starling.store.StoreException;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Knows which members joined only after another one was lost, such as its replacement. The two have
 * never shared an item, so it is no double failure if the newer one dies too.
 *
 * <p>Only a node that saw the loss can know that. It records a pair in the replicated store once
 * both members are down, so that later nodes know it too.
 *
 * <p>Threads: one calls {@link #linksChanged}, and one {@link #record}. The rest is safe for all.
 */
final class Successions {

  private final SecretStore store;
  private final ConfirmedMembers recorded;

  /** For each lost member, all members that existed when its link ended. */
  private final Map<UUID, Set<UUID>> contemporaries = new ConcurrentHashMap<>();

  private volatile Supplier<List<ClusterMember>> members = List::of;
  private Set<UUID> linked = Set.of();

  Successions(SecretStore store, Uri masterRealm) {
    this.store = store;
    this.recorded = new ConfirmedMembers(store, masterRealm, "succession");
    recorded.open();
  }

  /** Sets the source of the members, before the first link. */
  void follow(Supplier<List<ClusterMember>> source) {
    members = source;
  }

  /**
   * Notes the links that have ended. In a large cluster, that does not mean that a node is lost.
   *
   * @param isInformed whether this node can know all members that exist now
   */
  void linksChanged(Set<UUID> nowLinked, boolean isInformed) {
    contemporaries.keySet().removeAll(nowLinked);
    if (isInformed && !nowLinked.containsAll(linked)) {
      List<ClusterMember> all = members.get();
      Set<UUID> ids = all.stream().map(ClusterMember::id).collect(Collectors.toSet());
      if (RemoteRoutes.isSmallCluster((int) all.stream().filter(ClusterMember::up).count() - 1)) {
        linked.stream()
            .filter(member -> !nowLinked.contains(member))
            .forEach(lost -> contemporaries.put(lost, ids));
      }
      contemporaries.keySet().retainAll(ids);
    }
    linked = nowLinked;
  }

  /** Returns the members that were lost before one of some others had joined. */
  Set<UUID> lostBefore(Set<UUID> others) {
    return contemporaries.entrySet().stream()
        .filter(lost -> !lost.getValue().containsAll(others))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Returns how many of some members can have been up at the same time, at most. */
  int mostAtOnce(List<ClusterMember> down) {
    return (int)
        down.stream()
            .mapToLong(
                one ->
                    down.stream()
                        .filter(other -> !isSuccession(one, other) && !isSuccession(other, one))
                        .count())
            .max()
            .orElse(0);
  }

  private boolean isSuccession(ClusterMember lost, ClusterMember later) {
    return wasSeen(lost, later) || (!recorded.isEmpty() && recorded.contains(keyOf(lost, later)));
  }

  private boolean wasSeen(ClusterMember lost, ClusterMember later) {
    Set<UUID> earlier = contemporaries.get(lost.id());
    return earlier != null && !earlier.contains(later.id());
  }

  private static String keyOf(ClusterMember lost, ClusterMember later) {
    return lost.id() + " " + later.id();
  }

  /** Records the pairs among the missing members, and deletes all other pairs. It may block. */
  void record(List<ClusterMember> missing) {
    Set<String> pairs = new HashSet<>();
    for (ClusterMember lost : missing) {
      missing.stream()
          .filter(later -> isSuccession(lost, later))
          .forEach(later -> pairs.add(keyOf(lost, later)));
    }
    Set<String> before = recorded.all();
    if (pairs.equals(before)) {
      return;
    }
    try {
      store.change(
          writing -> {
            pairs.stream()
                .filter(it -> !before.contains(it))
                .forEach(it -> recorded.add(writing, it));
            before.stream()
                .filter(it -> !pairs.contains(it))
                .forEach(it -> recorded.remove(writing, it));
            return true;
          });
    } catch (StoreException _) {
      // The store's alarms report the failure, and the next check tries again.
    }
  }
}
