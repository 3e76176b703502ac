package io.starling.node.cluster;

import io.starling.cluster.port.ClusterMember;
import io.starling.kit.data.DataReport;
import io.starling.kit.member.ConfirmedMembers;
import io.starling.kit.report.Subject;
import io.starling.node.data.UnseenHistories;
import io.starling.router.port.TopicPattern;
import io.starling.security.token.SecretStore;
import io.starling.store.StoreException;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides how long the cluster waits for a member that is down. No member is ever removed
 * automatically, because it may be running behind a network partition.
 *
 * <pre>
 *   down --5 minutes, or replaced--> overdue --repair--> rebuilt --a day--> released
 * </pre>
 *
 * <p>The replicated store lists the rebuilt members, so that later nodes know them too. A member
 * that returns starts over.
 *
 * <p>Threads: {@link #update} is for the {@link DataMonitor}. The rest is safe for all.
 */
public final class DownMembers {

  /** A restart causes no copying. */
  static final Duration GRACE = Duration.ofMinutes(5);

  /** Each node notices a failure and collects its own report within this time. */
  private static final Duration NOTICE = Duration.ofSeconds(5);

  /** Longer than a network partition, after which a member could bring missing events. */
  static final Duration RELEASE = Duration.ofDays(1);

  /** So many nodes record a failure, because each record is sent to all nodes. */
  private static final int RECORDERS = 3;

  private final Supplier<List<ClusterMember>> members;
  private final Predicate<UUID> isLinked;
  private final Predicate<UUID> wasFollowed;
  private final Successions successions;
  private final SecretStore store;
  private final LongSupplier nanoTime;
  private final ConfirmedMembers rebuilt;
  private final ConfirmedMembers covered;
  private final ConfirmedMembers handingOver;
  private final ConfirmedMembers handedOver;
  private final ConfirmedMembers gaveUp;
  private final ConfirmedMembers lastHolders;
  private final ConfirmedMembers outlived;
  private final UnseenHistories unseen;
  private final Map<UUID, Long> downSince = new ConcurrentHashMap<>();
  private volatile boolean isStopping;
  private volatile Set<String> excusedNames = Set.of();

  DownMembers(
      Supplier<List<ClusterMember>> members,
      Predicate<UUID> isLinked,
      Predicate<UUID> wasFollowed,
      Successions successions,
      SecretStore store,
      Uri masterRealm,
      LongSupplier nanoTime) {
    this.members = members;
    this.isLinked = isLinked;
    this.wasFollowed = wasFollowed;
    this.successions = successions;
    this.store = store;
    this.nanoTime = nanoTime;
    this.rebuilt = new ConfirmedMembers(store, masterRealm, "rebuilt_member");
    rebuilt.open();
    this.covered = new ConfirmedMembers(store, masterRealm, "covered_member");
    covered.open();
    this.handingOver = new ConfirmedMembers(store, masterRealm, "handing_over_member");
    handingOver.open();
    this.handedOver = new ConfirmedMembers(store, masterRealm, "handed_over_member");
    handedOver.open();
    this.gaveUp = new ConfirmedMembers(store, masterRealm, "gave_up_member");
    gaveUp.open();
    this.lastHolders = new ConfirmedMembers(store, masterRealm, "last_holder");
    lastHolders.open();
    this.outlived = new ConfirmedMembers(store, masterRealm, "outlived_member");
    outlived.open();
    this.unseen = new UnseenHistories(store);
  }

  /**
   * Returns all members. One that was down, or whose name another node has taken, is down until
   * this node is linked to it, because the member table shows a dead node as up while a new node
   * makes its first attempt to reach it.
   */
  public List<ClusterMember> all() {
    List<ClusterMember> all = members.get();
    return all.stream()
        .map(it -> onlySeemsUp(it, all) ? it.asDown(hasSuccessor(it, all)) : it)
        .toList();
  }

  private boolean onlySeemsUp(ClusterMember member, List<ClusterMember> all) {
    return member.up()
        && !member.self()
        && !isLinked.test(member.id())
        && (downSince.containsKey(member.id())
            || isRebuilt(member)
            || isCovered(member)
            || isLastHolder(member)
            || isOutlived(member)
            || hasSuccessor(member, all));
  }

  private static boolean hasSuccessor(ClusterMember member, List<ClusterMember> all) {
    for (ClusterMember it : all) {
      if ((it.self() || it.startedMillis() > member.startedMillis())
          && it.name().equals(member.name())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether other nodes have got replicas of everything that a member shared with them. */
  public boolean isRebuilt(ClusterMember member) {
    return rebuilt.contains(member.id().toString()) || (!member.up() && hasHandedOver(member));
  }

  /** Like {@link #isRebuilt}, but found by too few nodes to release the member. */
  boolean isCovered(ClusterMember member) {
    return covered.contains(member.id().toString());
  }

  /** Returns whether a {@link Witness} has recorded that a member went down. */
  private boolean isOutlived(ClusterMember member) {
    return outlived.contains(member.id().toString());
  }

  /** Returns whether a member that is down may have run for longer than the nodes that are up. */
  public boolean mayBeAhead(ClusterMember member) {
    return !(wasFollowed.test(member.id())
        || isOutlived(member)
        || isCovered(member)
        || isRebuilt(member));
  }

  /** Returns how many of some members that are down can hold replicas of the same item. */
  int mostAtOnce(List<ClusterMember> down) {
    return successions.mostAtOnce(down);
  }

  /** Notes the members that miss a new history. One that may be ahead could have it already. */
  void recordCreation(Uri realm, TopicPattern history, SecretStore.Writing writing) {
    List<ClusterMember> down = all().stream().filter(it -> !it.up() && !mayBeAhead(it)).toList();
    unseen.record(Subject.ofHistory(realm, history), down, writing);
  }

  /** Returns whether a member that is down can hold items of a subject. */
  boolean mayHold(ClusterMember member, Subject subject) {
    return !unseen.isUnseenBy(subject, member) || mayBeAhead(member);
  }

  /** Returns whether a member has copied all its data to other nodes, and not started since. */
  public boolean hasHandedOver(ClusterMember member) {
    return handedOver.contains(member.id().toString());
  }

  /** Returns whether a member is down, and nothing shows that it has stopped accepting data. */
  public boolean mayHaveRunAlone(String name) {
    return all().stream()
        .anyMatch(it -> it.name().equals(name) && !it.up() && !it.replaced() && !hasHandedOver(it));
  }

  /** Tells the cluster that it needs this node's disk, in case the hand-over fails or is killed. */
  public void beginHandOver() {
    isStopping = true;
    change(self(), handingOver::add);
  }

  /**
   * Ends a successful hand-over. If no member is missing, the cluster needs nothing from this node.
   */
  void finishHandOver() {
    if (missing().isEmpty() && all().stream().anyMatch(it -> it.up() && !it.self())) {
      change(self(), handedOver::add);
    }
    change(self(), handingOver::remove);
  }

  /** Ends a failed hand-over after which some items may be only on this node's disk. */
  void giveUpWithOnlyCopy() {
    change(self(), gaveUp::add);
  }

  /** Returns the members that are down after {@link #giveUpWithOnlyCopy}. */
  List<String> downWithOnlyCopy() {
    return all().stream()
        .filter(it -> !it.up() && hasGivenUp(it))
        .map(ClusterMember::name)
        .toList();
  }

  private boolean hasGivenUp(ClusterMember member) {
    return gaveUp.contains(member.id().toString());
  }

  private List<ClusterMember> self() {
    return all().stream().filter(ClusterMember::self).toList();
  }

  boolean hasUnfinishedHandOver(ClusterMember member) {
    return handingOver.contains(member.id().toString());
  }

  /**
   * Returns whether a member's hand-over is unfinished, or its items' other holders were removed.
   */
  boolean isLastHolder(ClusterMember member) {
    return hasUnfinishedHandOver(member) || lastHolders.contains(member.id().toString());
  }

  public void markLastHolders(ClusterMember removed) {
    change(
        missing().stream().filter(it -> !it.id().equals(removed.id())).toList(), lastHolders::add);
  }

  /** Notes the members that have failed or returned. */
  void update() {
    List<ClusterMember> all = all();
    List<ClusterMember> self = all.stream().filter(ClusterMember::self).toList();
    for (ClusterMember member : all) {
      if (!member.up()) {
        downSince.putIfAbsent(member.id(), nanoTime.getAsLong());
      } else {
        downSince.remove(member.id());
      }
    }
    change(all.stream().filter(it -> it.up() && isRebuilt(it)).toList(), rebuilt::remove);
    change(all.stream().filter(it -> it.up() && isCovered(it)).toList(), covered::remove);
    change(
        self.stream().filter(it -> hasHandedOver(it) && !isStopping).toList(), handedOver::remove);
    change(
        self.stream().filter(it -> hasUnfinishedHandOver(it) && !isStopping).toList(),
        handingOver::remove);
    change(self.stream().filter(it -> hasGivenUp(it) && !isStopping).toList(), gaveUp::remove);
    change(
        all.stream().filter(it -> it.up() && lastHolders.contains(it.id().toString())).toList(),
        lastHolders::remove);
    recordOutlived(all);
    successions.record(missing());
    unseen.retain(all.stream().filter(it -> !it.up()).toList());
    excusedNames = namesToExcuse(all);
  }

  private void recordOutlived(List<ClusterMember> all) {
    boolean isRecorder =
        all.stream()
            .filter(ClusterMember::up)
            .sorted(Comparator.comparingLong(ClusterMember::startedMillis))
            .limit(RECORDERS)
            .anyMatch(ClusterMember::self);
    List<ClusterMember> ours = all.stream().filter(it -> isRecorder || it.self()).toList();
    change(ours.stream().filter(it -> it.up() && isOutlived(it)).toList(), outlived::remove);
    change(
        ours.stream()
            .filter(it -> !it.up() && !isOutlived(it) && wasFollowed.test(it.id()))
            .toList(),
        outlived::add);
  }

  private Set<String> namesToExcuse(List<ClusterMember> all) {
    Set<String> names =
        all.stream().map(ClusterMember::name).collect(Collectors.toCollection(HashSet::new));
    all.stream()
        .filter(it -> it.up() || !(hasHandedOver(it) || isReleased(it)))
        .forEach(it -> names.remove(it.name()));
    return names;
  }

  /** Returns the names of the members that are released, or have stopped after a hand-over. */
  public Set<String> excusedNames() {
    return excusedNames;
  }

  /** Returns the members that are down, and whose replicas have not been rebuilt. */
  List<ClusterMember> missing() {
    return all().stream().filter(it -> !it.up() && !isRebuilt(it)).toList();
  }

  /**
   * Returns the members that have failed only a few seconds ago. That includes rebuilt ones,
   * because a node that loses a further link so soon can take itself for a minority.
   */
  public List<ClusterMember> justFailed() {
    return all().stream()
        .filter(it -> !it.up() && !isDownFor(it, NOTICE) && !hasHandedOver(it))
        .filter(it -> !isRebuilt(it) || (!it.replaced() && wasFollowed.test(it.id())))
        .toList();
  }

  /** Returns false while all missing members may only be restarting. */
  boolean allowRepair() {
    List<ClusterMember> missing = missing();
    return missing.isEmpty()
        || missing.stream().anyMatch(it -> it.replaced() || isDownFor(it, GRACE));
  }

  /**
   * Marks members as rebuilt if a report shows that nothing needs them. Only the larger side of a
   * network partition does that, so that the two sides do not release each other. A smaller side
   * marks them as covered, so that it raises no false alarm after a restart.
   *
   * @param missing the members that were missing before the report was collected
   * @return whether it has marked any as rebuilt
   */
  boolean markRebuilt(List<ClusterMember> missing, DataReport report) {
    long mayRun = missing.stream().filter(member -> !member.replaced()).count();
    boolean isCovered =
        !missing.isEmpty()
            && missing.equals(missing())
            && report.answered().size() > 1
            && report.reachesAllReplicatedItems()
            && report.underReplicated().isEmpty();
    boolean isRebuilt = isCovered && report.answered().size() > mayRun;
    if (isRebuilt) {
      change(missing, rebuilt::add);
    } else if (isCovered && report.hasPartialReplicas()) {
      change(missing.stream().filter(it -> !isCovered(it)).toList(), covered::add);
    }
    return isRebuilt;
  }

  /** Returns the members that clean-up and readers no longer wait for. */
  Set<UUID> released() {
    return all().stream()
        .filter(this::isReleased)
        .map(ClusterMember::id)
        .collect(Collectors.toSet());
  }

  private boolean isReleased(ClusterMember member) {
    return isRebuilt(member) && (member.replaced() || isDownFor(member, RELEASE));
  }

  private boolean isDownFor(ClusterMember member, Duration time) {
    Long since = downSince.get(member.id());
    return since != null && nanoTime.getAsLong() - since >= time.toNanos();
  }

  private void change(List<ClusterMember> which, BiConsumer<SecretStore.Writing, String> how) {
    if (which.isEmpty()) {
      return;
    }
    try {
      store.change(
          writing -> {
            which.forEach(member -> how.accept(writing, member.id().toString()));
            return true;
          });
    } catch (StoreException _) {
      // The store's alarms report the failure, and the next check tries again.
    }
  }
}
