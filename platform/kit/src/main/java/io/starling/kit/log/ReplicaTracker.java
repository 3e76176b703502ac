package io.starling.kit.log;

import io.starling.kit.log.Replicator.Batch;
import io.starling.router.port.RemoteNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Decides which nodes store the origin's entries, what each one is sent next, and when entries are
 * confirmed. It is a state machine that only computes; the {@link Replicator} reads and sends.
 *
 * <p>Each node answers with the number of its last entry, and gets the entries that follow. So a
 * replica has no gaps, and a node that was offline catches up. The nodes that have the most entries
 * are chosen first.
 *
 * <p>A disk that was restored to an older state gives old numbers to new entries. A node's replica
 * therefore counts only after its last entry has been compared with the origin's.
 *
 * <p>Threads: guarded by its {@link Replicator}.
 */
final class ReplicaTracker {

  /** What is known of the replicas of a sequence that is {@linkplain EarlySends in doubt}. */
  enum Verdict {
    /** Some nodes have yet to answer. */
    PENDING,
    /** No node has an entry that the origin lacks. */
    COMPLETE,
    /** A node has such entries, cannot be asked, or is late. */
    INCOMPLETE
  }

  /** The batches that are written and not confirmed, oldest first. */
  private final Deque<Batch> unconfirmed = new ArrayDeque<>();

  private final List<ReplicaProgress> nodes = new ArrayList<>();
  private FirstEntryNotice notice = new FirstEntryNotice();
  private long sequence;

  /** The number of the origin's last entry, including those that are not synced yet. */
  private long last;

  /** The number of the origin's last synced entry. */
  private long lastSynced;

  /** The number of the first entry that too few nodes have. */
  private long needed;

  /** The number of the first entry that no other zone is known to have. */
  private long neededInOtherZone;

  /** The sequence that {@link #oldUpTo} belongs to. */
  private long oldSequence;

  /** The number of the last entry that was confirmed, or that was on disk at the start. */
  private long oldUpTo;

  /** The number of replicas for which {@link #needed} holds. */
  private int counted;

  /** How many more nodes should store new entries; -1 until it is known. Safe for all threads. */
  private volatile int missing = -1;

  /** Whether confirmations wait for a node in another zone. Safe for all threads. */
  private volatile boolean awaitsOtherZone;

  /** Whether a batch was added for another sequence than the one that the nodes answer for. */
  private boolean hasForeignBatch;

  /** The sequences that ended with unconfirmed entries. Safe for all threads. */
  private final Set<Long> ended = ConcurrentHashMap.newKeySet();

  private final LongSupplier nanoTime;

  ReplicaTracker(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  List<ReplicaProgress> nodes() {
    return nodes;
  }

  boolean hasEnoughNodes() {
    return missing == 0;
  }

  /** Returns whether the nodes that can store new entries would be enough to confirm them. */
  boolean canConfirm(Quorum quorum) {
    return (hasEnoughNodes() || !quorum.isStrict())
        && (awaitsOtherZone || quorum.zones() != ZoneRule.STRICT)
        && (ended.isEmpty() || !quorum.isRequired());
  }

  /** Returns the ended sequences that {@link Repair} must replicate before any confirmation. */
  Set<Long> endedSequences() {
    return Set.copyOf(ended);
  }

  /** Returns whether a node that was reachable no longer is. */
  boolean hasLostNode(List<RemoteNode> reachable) {
    Set<RemoteNode> present = Set.copyOf(reachable);
    return !nodes.stream().allMatch(known -> present.contains(known.node));
  }

  boolean lacksReplicas(Quorum quorum) {
    boolean isOtherZoneCurrent = bestInOtherZone().filter(node -> node.isAwaited).isPresent();
    return (missing > 0 && needed <= last)
        || (owesOtherZone(quorum) && !isOtherZoneCurrent)
        || (missing >= 0 && !canConfirm(quorum));
  }

  /** Returns whether entries have yet to reach their asynchronous replica. */
  boolean owesOtherZone(Quorum quorum) {
    return quorum.zones() == ZoneRule.ASYNC && Math.max(neededInOtherZone, 1) <= last;
  }

  // ---------------------------------------------------------------------------------- inputs

  void add(Batch batch) {
    unconfirmed.add(batch);
    hasForeignBatch |= batch.sequence() != sequence;
    if (batch.bytes() == 0) {
      markOld(batch);
    }
  }

  private void markOld(Batch batch) {
    oldSequence = batch.sequence();
    oldUpTo = batch.last();
  }

  /** Notes that the entries of ended sequences are on enough nodes. */
  void repaired(Set<Long> sequences) {
    ended.removeAll(sequences);
  }

  /** Takes the origin's sequence, its last synced number, and its last number that was sent. */
  void setOrigin(long current, long synced, long sent, Quorum quorum) {
    if (current != sequence || hasForeignBatch) {
      moveUnconfirmed(current, synced, quorum);
    }
    if (current != sequence) {
      sequence = current;
      needed = 0;
      neededInOtherZone = 0;
      nodes.clear();
      notice = new FirstEntryNotice();
    }
    lastSynced = synced;
    last = Math.max(synced, sent);
  }

  /** The entries of earlier batches are now in the current sequence, or in an ended one. */
  private void moveUnconfirmed(long current, long synced, Quorum quorum) {
    for (int left = unconfirmed.size(); left > 0; left--) {
      Batch batch = unconfirmed.remove();
      if (batch.sequence() != current && quorum.isRequired()) {
        ended.add(batch.sequence());
      }
      long end = Math.min(batch.last(), synced);
      unconfirmed.add(new Batch(batch.count(), batch.bytes(), current, end, List.of()));
    }
    hasForeignBatch = false;
  }

  /** Starts over with a node whose link is new, and drops those that are unreachable. */
  void setReachable(List<RemoteNode> reachable) {
    Set<RemoteNode> unmet = new LinkedHashSet<>(reachable);
    nodes.removeIf(known -> !unmet.remove(known.node));
    unmet.forEach(node -> nodes.add(new ReplicaProgress(node)));
    notice.retain(nodes);
  }

  /** Takes a node's answer, and returns whether the node needs no further message. */
  boolean answered(ReplicaProgress node, long reached, boolean hasStored) {
    node.answered(reached, hasStored, nanoTime.getAsLong());
    notice.answered(node);
    if (node.isInOtherZone() && node.last <= last && nodes.contains(node)) {
      neededInOtherZone = Math.max(neededInOtherZone, node.last + 1);
    }
    return hasStored && node.sent == last && reached <= last && node.isAwaited && !node.isToBeAsked;
  }

  /** Takes the answer that a node knows of entries after a number, which was the latest then. */
  void answeredAhead(ReplicaProgress node, long latest) {
    boolean wasOvertaken = latest < last; // A repair may have brought later entries first.
    answered(node, wasOvertaken ? ReplicaProgress.UNKNOWN : ReplicationBatch.DIVERGED, false);
    node.isToBeAsked |= wasOvertaken;
  }

  // --------------------------------------------------------------------------------- outputs

  /** Returns whether a node has entries that the origin has lost. */
  boolean isOriginOutdated() {
    return nodes.stream()
        .anyMatch(
            node ->
                node.last == ReplicationBatch.DIVERGED || Math.max(node.last, node.claimed) > last);
  }

  /** Returns whether this process has written an entry, and has not confirmed it yet. */
  boolean isNew(long ofSequence, long number) {
    return ofSequence != oldSequence || number > oldUpTo;
  }

  boolean hasUnconfirmed() {
    return !unconfirmed.isEmpty();
  }

  /** Returns whether a node that confirmations wait for lacks the last entry, and can store it. */
  boolean awaitsLastEntry(Quorum quorum) {
    return chosen(quorum).stream()
        .anyMatch(node -> node.isAwaited && node.last < last && canStore(node, needed));
  }

  /** A replica cannot start with an {@linkplain ReplicationBatch#isEarly early} batch. */
  private boolean canStore(ReplicaProgress node, long first) {
    return node.last != 0 || first <= lastSynced;
  }

  Verdict verdict() {
    if (isOriginOutdated()) {
      return Verdict.INCOMPLETE;
    }
    List<ReplicaProgress> silent =
        nodes.stream().filter(it -> it.last == ReplicaProgress.UNKNOWN || it.owesAnswer()).toList();
    if (!silent.isEmpty()) {
      boolean hasOther = silent.size() < nodes.size();
      return hasOther && silent.stream().allMatch(ReplicaProgress::isLate)
          ? Verdict.INCOMPLETE
          : Verdict.PENDING;
    }
    return nodes.stream().allMatch(node -> node.last >= 0) ? Verdict.COMPLETE : Verdict.INCOMPLETE;
  }

  /** Returns the nodes that get a new batch now, before the origin has synced it. */
  List<ReplicaProgress> takeStreaming(
      long first, int count, Quorum quorum, Predicate<RemoteNode> keepsUp) {
    last = first + count - 1;
    List<ReplicaProgress> ready =
        chosen(quorum).stream()
            .filter(node -> node.isReadyFor(first) && keepsUp.test(node.node))
            .toList();
    ready.forEach(node -> node.sending(last, nanoTime.getAsLong()));
    return ready;
  }

  /** Returns the nodes that are due for a message. Each is returned once until it has answered. */
  List<ReplicaProgress> takeDue(long oldest, Quorum quorum) {
    if (quorum.replicas() > counted) {
      needed = 0; // What was on enough nodes no longer is.
    }
    counted = quorum.replicas();
    needed = Math.max(needed, oldest); // Evicted entries need no replicas.
    neededInOtherZone = Math.max(neededInOtherZone, oldest);
    long now = nanoTime.getAsLong();
    nodes.forEach(node -> node.checkDelay(now));
    List<ReplicaProgress> chosen = new ArrayList<>(chosen(quorum));
    assignStandbys(chosen, quorum, now);
    // A lagging node in a better zone catches up.
    chosen.addAll(ReplicaPlacement.choose(byProgress(), node -> node.node, quorum));
    if (quorum.zones() == ZoneRule.ASYNC) {
      bestInOtherZone().ifPresent(chosen::add);
    }
    if (last > 0) {
      notice.start(nodes);
    }
    List<ReplicaProgress> due = new ArrayList<>();
    for (ReplicaProgress node : nodes) {
      long first = firstFor(node, oldest, quorum);
      boolean lacksEntries = first <= last;
      node.isAwaited |= !lacksEntries;
      boolean getsEntries =
          lacksEntries && (chosen.contains(node) || node.standsBy()) && canStore(node, first);
      node.isToBeAsked |= notice.isDue(node) && !getsEntries;
      boolean isAsked = node.isToBeAsked || node.claimed > 0;
      if (!node.owesAnswer() && (isAsked || getsEntries)) {
        notice.sending(node);
        node.sending(ReplicaProgress.UNKNOWN, now);
        due.add(node);
      }
    }
    return due;
  }

  private void assignStandbys(List<ReplicaProgress> chosen, Quorum quorum, long now) {
    List<ReplicaProgress> standbys =
        isDelayedByLateNode(chosen)
            ? LateReplicas.standbys(chosen, byProgress(), quorum, now)
            : List.of();
    nodes.forEach(node -> node.setStandby(standbys.contains(node)));
  }

  private boolean isDelayedByLateNode(List<ReplicaProgress> chosen) {
    return chosen.stream().anyMatch(node -> node.isLate() && node.last < last);
  }

  /** Asks the refusing nodes again if a standby is needed. */
  void askRefusingIfDelayed(Quorum quorum) {
    if (isDelayedByLateNode(chosen(quorum))) {
      nodes.forEach(node -> node.isToBeAsked |= node.isRefusing());
    }
  }

  /** Returns the time until the next answer becomes overdue. */
  long nanosUntilLate() {
    long now = nanoTime.getAsLong();
    return nodes.stream()
        .mapToLong(node -> node.nanosLeft(now))
        .filter(left -> left > 0)
        .reduce(Long.MAX_VALUE, Math::min);
  }

  /** Returns the number of the first entry that a node gets next. */
  long firstFor(ReplicaProgress node, long oldest, Quorum quorum) {
    if (node.last != 0 && node.last + 1 >= oldest) {
      return node.last + 1;
    }
    // No replica starts after an unconfirmed entry, because confirmations may wait for it later.
    boolean isAsync = quorum.zones() == ZoneRule.ASYNC && node.isInOtherZone();
    long first = isAsync ? Math.min(needed, neededInOtherZone) : needed;
    return Math.max(node.standsBy() ? Math.min(first, lastSynced) : first, oldest);
  }

  /**
   * Notes which entries a due node is sent, of which the origin had synced those up to a number.
   */
  void sending(ReplicaProgress node, long first, int count, long synced) {
    node.sent = first + count - 1;
    Batch next = unconfirmed.peek();
    long awaited = next == null ? last + 1 : next.last() - next.count() + 1;
    // A standby can overtake the late node while it catches up, and must then be waited for.
    node.isAwaited = first >= awaited || first + count > synced || node.standsBy();
  }

  /** Removes the batches that are on enough nodes, or on all that can store them, in order. */
  List<Batch> takeConfirmed(Quorum quorum) {
    List<ReplicaProgress> awaited = chosen(quorum).stream().filter(node -> node.isAwaited).toList();
    int absent = quorum.replicas() - awaited.size();
    boolean skipsLate = quorum.skipsLateNodes() && !awaited.isEmpty();
    if (absent > 0
        && nodes.stream().anyMatch(node -> node.isUnsettled() && !(skipsLate && node.isLate()))) {
      return List.of();
    }
    missing = absent;
    awaitsOtherZone = awaited.stream().anyMatch(ReplicaProgress::isInOtherZone);
    if (!canConfirm(quorum) || hasForeignBatch) {
      return List.of();
    }
    long stored = LateReplicas.storedByAll(awaited);
    if (absent == 0) {
      needed = Math.max(needed, Math.min(stored, last) + 1);
    }
    long upTo = Math.max(stored, needed - 1); // The rest was on enough nodes, or is evicted.
    if (skipsLate) {
      upTo = Math.max(upTo, LateReplicas.storedByPrompt(awaited));
    }
    if (!notice.isComplete() && !Announcements.isSmallCluster(nodes)) {
      upTo = 0; // Readers may still skip this node.
    }
    List<Batch> confirmed = new ArrayList<>();
    while (!unconfirmed.isEmpty() && unconfirmed.getFirst().last() <= upTo) {
      confirmed.add(unconfirmed.remove());
      markOld(confirmed.getLast());
    }
    return confirmed;
  }

  /** Removes all batches, when the log is closed. */
  List<Batch> takeAll() {
    List<Batch> all = List.copyOf(unconfirmed);
    unconfirmed.clear();
    return all;
  }

  /** Returns up to which number the entries of a sequence will not be sent again. */
  long finishedUpTo(long ofSequence, Quorum quorum) {
    long reached = chosen(quorum).stream().mapToLong(node -> node.last).min().orElse(0);
    return ofSequence == sequence ? Math.max(needed - 1, reached) : 0;
  }

  /** Like {@link #finishedUpTo}, for the nodes in other zones. */
  long finishedInOtherZoneUpTo(long ofSequence, Quorum quorum) {
    if (quorum.zones() != ZoneRule.ASYNC) {
      return finishedUpTo(ofSequence, quorum);
    }
    return ofSequence == sequence ? neededInOtherZone - 1 : 0;
  }

  // ------------------------------------------------------------------------------- placement

  /**
   * Returns the nodes that get new entries. A lagging node is not chosen for its zone, because
   * confirmations could not wait for it, unless they must.
   */
  private List<ReplicaProgress> chosen(Quorum quorum) {
    ReplicaProgress required =
        quorum.zones() == ZoneRule.STRICT ? bestInOtherZone().orElse(null) : null;
    List<ReplicaProgress> candidates = new ArrayList<>();
    for (ReplicaProgress node : byProgress()) {
      boolean isCurrent = node.isAwaited && (node.last == 0 || node.last + 1 >= needed);
      if (isCurrent || node.equals(required) || candidates.size() < quorum.replicas()) {
        candidates.add(node);
      }
    }
    return LateReplicas.choose(candidates, quorum);
  }

  private Optional<ReplicaProgress> bestInOtherZone() {
    return byProgress().stream().filter(ReplicaProgress::isInOtherZone).findFirst();
  }

  private List<ReplicaProgress> byProgress() {
    return nodes.stream()
        .filter(node -> node.last >= 0)
        .sorted(
            Comparator.comparingLong((ReplicaProgress node) -> node.last)
                .reversed()
                .thenComparing(node -> node.isLate() && node.last > 0)
                .thenComparingInt(node -> ReplicaPlacement.rank(node.node, sequence)))
        .toList();
  }
}
