package io.starling.cluster.link;

import io.netty.channel.EventLoop;
import io.starling.cluster.members.Member;
import io.starling.cluster.members.MemberMessage;
import io.starling.cluster.members.MemberTable;
import io.starling.cluster.members.Membership;
import io.starling.cluster.plane.Effects;
import io.starling.cluster.port.Alarm;
import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.Core;
import io.starling.cluster.port.MemberListener;
import io.starling.cluster.port.MemberListener.Change;
import io.starling.cluster.port.MemberMemory;
import io.starling.cluster.wire.ControlMessage.Members;
import io.starling.router.port.RemoteRoutes;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs this node's {@link Membership} over its links.
 *
 * <p>Threads: confined to the cluster's event loop, except for {@link #members}, {@link #table},
 * {@code outOfReach}, {@code shutDown}, {@code isWhole}, {@code missing} and {@code unrepaired}.
 */
final class MemberLinks implements Effects<MemberMessage> {

  /** A node that has found no other member for this long is a whole cluster by itself. */
  private static final Duration SEARCH = Duration.ofSeconds(5);

  private final String cluster;
  private final UUID self;
  private final MemberMemory memory;
  private final MemberListener listener;
  private final Membership membership;
  private final Map<UUID, NodeLink> links = new HashMap<>();
  private final Alarm alarm;
  private final DeathWatch deaths;
  private final Runnable changed;
  private boolean excluded;
  private Set<UUID> released = Set.of();
  private volatile MemberTable table;
  private volatile List<ClusterMember> members;

  /** Processes that have shut down. They have no routes, even if others still see them as up. */
  private final Set<UUID> stopped = new HashSet<>();

  private volatile Set<UUID> shutDown = Set.of();
  private boolean isLeavingOnRequest;

  private final boolean wasOnlyMember;
  private final long startedNanos = System.nanoTime();
  private volatile List<String> outOfReach = List.of();
  private volatile int missing = Mesh.UNKNOWN_MEMBERS;
  private volatile int unrepaired;

  /**
   * Loads the saved member table; {@link #begin} follows.
   *
   * @param cluster the cluster's name; a table saved in another cluster is ignored
   * @param own the node's first record
   * @param core is notified when another node's sessions are dead
   * @param changed runs after the members have changed
   */
  MemberLinks(
      String cluster,
      Member own,
      EventLoop eventLoop,
      MemberMemory memory,
      MemberListener listener,
      Core core,
      Runnable changed) {
    this.changed = changed;
    this.cluster = cluster;
    this.self = own.id();
    this.memory = memory;
    this.listener = listener;
    this.alarm = new Alarm("cluster-members", eventLoop, this::woken);
    this.deaths = new DeathWatch(core.nodes()::dead);
    MemberTable saved = load();
    this.wasOnlyMember = saved.members().stream().map(Member::id).toList().equals(List.of(self));
    this.membership =
        new Membership(own, saved, new SplittableRandom(new SecureRandom().nextLong()));
    this.table = membership.table();
    this.members = picture();
  }

  private MemberTable load() {
    SavedMembers saved = SavedMembers.read(memory.load());
    return saved.cluster().equals(cluster) ? saved.table() : MemberTable.EMPTY;
  }

  void begin() {
    save();
    woken();
  }

  private void woken() {
    act(() -> membership.woken(System.nanoTime(), this));
  }

  // Queries.

  /** Returns the members as they were moments ago, this node first. */
  List<ClusterMember> members() {
    return members;
  }

  /** Returns the names of members that are up, and whose callees this node may not know. */
  List<String> outOfReach() {
    return outOfReach;
  }

  Set<UUID> shutDown() {
    return shutDown;
  }

  /**
   * Returns whether the table shows that all linked nodes are up. Until then it is older than the
   * links, and {@link #outOfReach} is incomplete.
   */
  boolean reflectsLinks() {
    return membership.up().containsAll(links.keySet());
  }

  /** Returns whether {@code missing} is 0. */
  boolean isWhole() {
    return missing == 0;
  }

  /**
   * Returns how many members' routes this node lacks, except replaced or released ones that are
   * down.
   */
  int missing() {
    return missing;
  }

  /** Returns the number of members that are replaced, but not released. */
  int unrepaired() {
    return unrepaired;
  }

  /** Returns the member table, for a plane that forwards it. */
  MemberTable table() {
    return table;
  }

  /** Returns why this node cannot be in the cluster; null when it can. */
  @Nullable String exclusion() {
    if (membership.isForgotten()) {
      return "this node has left the cluster. After 'cluster forget' or --force, it can hold the"
          + " only copy of some data; to bring that back, start with --set node.rejoin="
          + self
          + ". To join without its data, start with an empty data directory";
    }
    Member.Life twin = membership.twin();
    Member own = table.get(self);
    return twin != null && own != null && own.life().isYoungerThan(twin)
        ? "the data directory is a copy of a running node's directory; start this node with an"
            + " empty data directory"
        : null;
  }

  /** Returns whether the listener has been told that this node cannot be in the cluster. */
  boolean isExcluded() {
    return excluded;
  }

  // Events.

  void linked(NodeLink link) {
    links.put(idOf(link), link);
    act(() -> membership.linked(idOf(link), System.nanoTime(), this));
    lookForUnknown();
  }

  void unlinked(NodeLink link) {
    if (links.remove(idOf(link), link)) {
      act(() -> membership.unlinked(idOf(link), System.nanoTime(), this));
      lookForUnknown();
    }
  }

  void received(NodeLink link, MemberMessage message) {
    act(() -> membership.received(idOf(link), message, System.nanoTime(), this));
  }

  /** Sets the address at which other nodes reach this one. */
  void movedTo(String address) {
    act(() -> membership.movedTo(address));
  }

  /** Removes a member permanently. */
  void forget(UUID node) {
    isLeavingOnRequest |= node.equals(self);
    act(() -> membership.forget(node, this));
  }

  private static boolean isKnown(@Nullable NodeLink link) {
    return link != null && link.routes().isComplete();
  }

  private static UUID idOf(NodeLink link) {
    return link.peer().node().id();
  }

  @Override
  public void send(UUID node, MemberMessage message) {
    NodeLink link = links.get(node);
    if (link != null && link.isUp()) {
      link.send(new Members(message));
    }
  }

  @Override
  public void wake(long at) {
    alarm.set(at);
  }

  /** Called when a member has stopped, and has ended its sessions itself. */
  void left(NodeLink link) {
    deaths.left(idOf(link));
    stopped.add(link.peer().process());
    lookForUnknown();
  }

  /** Recomputes the members whose routes this node lacks. */
  void lookForUnknown() {
    stopped.retainAll(table.members().stream().map(member -> member.life().process()).toList());
    shutDown =
        table.members().stream()
            .filter(member -> stopped.contains(member.life().process()))
            .map(Member::id)
            .collect(Collectors.toUnmodifiableSet());
    List<Member> unknown =
        table.members().stream()
            .filter(member -> !member.id().equals(self) && !isKnown(links.get(member.id())))
            .toList();
    unrepaired =
        (int) unknown.stream().filter(it -> !isAwaited(it) && !released.contains(it.id())).count();
    missing = (int) unknown.stream().filter(this::isAwaited).count();
    outOfReach =
        unknown.stream()
            .filter(member -> membership.up().contains(member.id()))
            .filter(member -> !stopped.contains(member.life().process()))
            .map(Member::name)
            .toList();
  }

  private boolean isAwaited(Member member) {
    Set<UUID> up = membership.up();
    return up.contains(member.id())
        || !(released.contains(member.id()) || table.isReplaced(member, up));
  }

  /** Sets the members that the cluster is whole without, while they are down. */
  void release(Set<UUID> nodes) {
    released = nodes;
    lookForUnknown();
  }

  /**
   * Ends the search of a member that was alone before its restart, because {@code join} leads to no
   * other node. An empty node keeps searching, because its cluster may be about to dial it.
   */
  void foundNoOthers() {
    if (wasOnlyMember && !isWhole()) {
      lookForUnknown();
    }
  }

  void tick(long now) {
    deaths.tick(now);
    if (!isWhole() && table.members().size() == 1 && now - startedNanos >= SEARCH.toNanos()) {
      lookForUnknown();
    }
  }

  /** See {@link Membership#stop}. It saves little in a small cluster. */
  void announceStop() {
    if (!RemoteRoutes.isSmallCluster(links.size())) {
      membership.stop(this);
    }
  }

  void close() {
    alarm.cancel();
  }

  /** Passes an input to the membership, and publishes any changes. */
  private void act(Runnable input) {
    input.run();
    MemberTable before = table;
    if (membership.table().equals(before)) {
      return;
    }
    table = membership.table();
    List<ClusterMember> membersBefore = members;
    members = picture();
    lookForUnknown();
    if (before.view() != table.view() || !before.forgotten().equals(table.forgotten())) {
      save();
    }
    tell(membersBefore);
    changed.run();
    deaths.changed(table, membership.up(), System.nanoTime());
    String reason = exclusion();
    if (reason != null && !excluded) {
      excluded = true;
      listener.excluded(reason, isLeavingOnRequest);
    }
  }

  private void save() {
    memory.save(new SavedMembers(cluster, table).toBytes());
  }

  private void tell(List<ClusterMember> before) {
    Map<UUID, ClusterMember> rest = new HashMap<>();
    before.forEach(member -> rest.put(member.id(), member));
    for (ClusterMember member : members) {
      ClusterMember last = rest.remove(member.id());
      boolean wasUp = last != null && last.up();
      if (member.up() != wasUp && !member.self()) {
        listener.changed(member.up() ? Change.UP : Change.DOWN, member, isTeller(member));
      }
    }
    rest.values().stream()
        .filter(gone -> !gone.self())
        .forEach(gone -> listener.changed(Change.GONE, gone, isTeller(gone)));
  }

  /**
   * Returns whether this node notifies clients of a member's change. The live node with the lowest
   * id does, other than that member.
   */
  private boolean isTeller(ClusterMember member) {
    return membership.up().stream()
        .filter(node -> !node.equals(member.id()))
        .min(UUID::compareTo)
        .filter(self::equals)
        .isPresent();
  }

  private List<ClusterMember> picture() {
    MemberTable all = membership.table();
    Set<UUID> up = membership.up();
    return all.members().stream()
        .map(
            member ->
                new ClusterMember(
                    member.name(),
                    member.id(),
                    member.address(),
                    member.id().equals(self),
                    up.contains(member.id()),
                    all.isReplaced(member, up),
                    member.life().startedMillis(),
                    up.contains(member.id()) ? namesOf(all, member, up) : List.of()))
        .sorted(
            java.util.Comparator.comparing(ClusterMember::self)
                .reversed()
                .thenComparing(ClusterMember::name)
                .thenComparing(ClusterMember::id))
        .toList();
  }

  private static List<String> namesOf(MemberTable all, Member member, Set<UUID> up) {
    return member.missing().stream()
        .filter(up::contains)
        .map(all::get)
        .filter(Objects::nonNull)
        .map(Member::name)
        .toList();
  }
}
