package io.starling.cluster.antientropy;

import io.starling.cluster.antientropy.DurableMessage.Compared;
import io.starling.cluster.antientropy.DurableMessage.Doubted;
import io.starling.cluster.antientropy.DurableMessage.Held;
import io.starling.cluster.antientropy.DurableMessage.Noticed;
import io.starling.cluster.antientropy.DurableMessage.Part;
import io.starling.cluster.antientropy.DurableMessage.Seen;
import io.starling.cluster.antientropy.DurableMessage.Summed;
import io.starling.cluster.antientropy.DurableMessage.Wanted;
import io.starling.cluster.antientropy.DurableMessage.Written;
import io.starling.cluster.plane.Effects;
import io.starling.cluster.plane.Plane;
import io.starling.store.Actor;
import io.starling.store.Clock;
import io.starling.store.Delta;
import io.starling.store.Key;
import io.starling.store.Span;
import io.starling.store.Write;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node's store equal to the stores of all linked nodes. It drives {@link Gossip} and
 * {@link MerkleRepair}, and fetches the writes that gossip shows to be missing.
 *
 * <p>It fetches in parts, from one node at a time. It remembers only the key at which the next part
 * begins, so any other node can continue. After a part of recent writes, it rests for as long as
 * the part took, to leave time for clients. It does not rest over what it missed while offline.
 */
public final class Replication implements Plane<DurableMessage> {

  /** How long a write may be in flight before it counts as missing. */
  private static final long PATIENCE = Duration.ofMillis(250).toNanos();

  private static final long PART_TIMEOUT = Duration.ofSeconds(5).toNanos();

  /** How often clocks are compared when nothing changes. */
  private static final long COMPARISON = Duration.ofSeconds(10).toNanos();

  /**
   * The current request of a catch-up.
   *
   * @param from the node that was asked
   * @param part the requested part
   * @param replaces whether to delete the entries that the other nodes no longer have
   * @param common the intersection of the clocks of all parts so far; null before the first
   * @param until the deadline, after which another node is asked
   */
  private record Catching(
      UUID from, Wanted part, boolean replaces, @Nullable Clock common, long until) {

    Catching with(UUID other, long newUntil) {
      return new Catching(other, part, replaces, common, newUntil);
    }
  }

  private final Replica replica;
  private final Gossip gossip;
  private final MerkleRepair repair;
  private final CausalStability causalStability = new CausalStability();

  /** The last clock passed to {@code Replica.settle}. */
  private Clock settled = Clock.EMPTY;

  private @Nullable Catching catching;

  /** The nodes that have timed out since the last part arrived. */
  private final Set<UUID> mute = new HashSet<>();

  private boolean isMerging;

  /** When the last part arrived. */
  private long mergingSince;

  /** Whether the next part is requested only at the deadline of {@link #catching}. */
  private boolean isResting;

  /** Whether an unfinished catch-up may have left parts, perhaps before a restart. */
  private boolean hasLeftovers = true;

  private long nextLook;
  private long nextComparison;

  /**
   * Starts without links.
   *
   * @param self the author of this node's writes
   */
  public Replication(Actor self, Replica replica, long now) {
    this.replica = replica;
    this.gossip = new Gossip(self, replica);
    this.repair = new MerkleRepair(replica);
    this.nextLook = now;
    this.nextComparison = now;
  }

  public Gossip gossip() {
    return gossip;
  }

  /** Returns whether a catch-up is running with a node that has not timed out. */
  public boolean isCatchingUp() {
    return isMerging || (catching != null && !mute.contains(catching.from));
  }

  // Local events.

  /**
   * Called when new writes are on this node's disk.
   *
   * @param writes of one transaction, without those that stay on this node
   */
  public void written(List<Write> writes, long now, Effects<DurableMessage> out) {
    if (!writes.isEmpty()) {
      gossip.spread(writes, out);
    }
    look(now, out);
  }

  /**
   * Called when {@code Replica.merge} or {@code Replica.renew} has finished.
   *
   * @param isKept false if the disk write failed
   */
  public void merged(boolean isKept, long now, Effects<DurableMessage> out) {
    isMerging = false;
    Catching present = catching;
    if (present != null && isKept) {
      if (now - mergingSince > 0 && gossip.hasCaughtUpWith(present.from)) {
        isResting = true;
        catching = present.with(present.from, now + (now - mergingSince));
        out.wake(catching.until);
      } else {
        askFor(present, now, out);
      }
      return;
    }
    hasLeftovers |= present != null;
    catching = null;
    look(now, out);
  }

  /** Called when {@code Replica.settle} or {@code Replica.adopt} has failed. Both are retried. */
  public void refused() {
    hasLeftovers = true;
    settled = Clock.EMPTY;
  }

  // Links.

  @Override
  public void linked(UUID node, long now, Effects<DurableMessage> out) {
    gossip.add(node, out);
    repair.linked(node);
    look(now, out);
  }

  @Override
  public void unlinked(UUID node, long now, Effects<DurableMessage> out) {
    gossip.remove(node);
    repair.unlinked(node);
    Catching present = catching;
    if (present != null && present.from.equals(node)) {
      askAnother(present, now, out);
    }
    look(now, out); // The lost node's last writes may have reached only this one.
  }

  @Override
  public void received(UUID from, DurableMessage message, long now, Effects<DurableMessage> out) {
    if (!gossip.nodes().contains(from)) {
      return;
    }
    switch (message) {
      case Written(List<Write> writes) -> {
        if (gossip.isCurrent(from)) {
          replica.apply(writes);
        }
      }
      case Noticed _ -> {} // The Replicator handles these; they need no state.
      case Seen(Clock clock) -> {
        boolean isFirst = gossip.seen(from, clock);
        if (isFirst && !replica.clock().covers(clock)) {
          catchUp(now, out);
        }
        look(now, out);
      }
      case Compared(long clock, long contents) -> {
        Clock own = replica.kept();
        gossip.compared(from, clock, own, out);
        if (own.equals(replica.clock())) {
          repair.compared(from, clock, own.hash(), contents, now, out);
        }
      }
      case Doubted(Span span) -> repair.asked(from, span, out);
      case Summed summed -> repair.summed(from, summed, now, out);
      case Held held -> repair.held(from, held, now, out);
      case Wanted(Clock seen, Key after) ->
          out.send(from, new Part(seen.hash(), replica.missing(seen, after)));
      case Part part -> take(from, part, now);
    }
  }

  // Time.

  private void look(long now, Effects<DurableMessage> out) {
    if (nextLook - now <= 0) {
      nextLook = now + PATIENCE;
      out.wake(nextLook);
    }
  }

  @Override
  public void woken(long now, Effects<DurableMessage> out) {
    Clock kept = replica.kept();
    Clock own = replica.clock();
    boolean isKept = kept.equals(own);
    if (catching != null && catching.until - now <= 0 && !isMerging) {
      if (isResting) {
        askFor(catching, now, out);
      } else {
        mute.add(catching.from);
        askAnother(catching, now, out);
      }
    }
    if (hasLeftovers && catching == null && !isMerging) {
      hasLeftovers = false;
      replica.adopt();
    }
    if (nextLook - now <= 0) {
      boolean mayHaveMore = gossip.sendClock(kept, out);
      catchUp(now, out);
      boolean isBehind = gossip.expectAnnounced(own);
      if (isBehind || !isKept || mayHaveMore) {
        look(now, out); // Polls for disk space, and for partners that still wait.
      }
    }
    if (nextComparison - now <= 0) {
      nextComparison = now + COMPARISON;
      if (gossip.linked() > 0 && isKept) {
        gossip.sendHashes(own, out);
        settle(own);
      }
    }
    repair.woken(now, out);
    wakeAgain(now, out);
  }

  /** Requests the later wake-ups again, because the alarm keeps only the earliest. */
  private void wakeAgain(long now, Effects<DurableMessage> out) {
    out.wake(nextComparison);
    if (nextLook - now > 0) {
      out.wake(nextLook);
    }
    if (catching != null && catching.until - now > 0) {
      out.wake(catching.until);
    }
  }

  /** Drops the tombstones that all nodes have seen. */
  private void settle(Clock own) {
    Set<UUID> others = replica.others();
    gossip.retainMembers(others);
    Clock all = causalStability.next(own, others, gossip.clocks());
    if (all != null && !settled.covers(all) && !replica.agreed().covers(all)) {
      settled = all;
      replica.settle(all);
    }
  }

  // Catching up.

  private void catchUp(long now, Effects<DurableMessage> out) {
    if (catching != null || isMerging) {
      return;
    }
    Clock own = replica.clock();
    for (UUID node : gossip.nodes()) {
      if (gossip.hasOverdueWrites(node, own) && gossip.isCurrent(node)) {
        ask(new Catching(node, new Wanted(own, null), false, null, now), now, out);
        return;
      }
    }
  }

  private void ask(Catching next, long now, Effects<DurableMessage> out) {
    isResting = false;
    catching = next.with(next.from, now + PART_TIMEOUT);
    out.send(next.from, next.part);
    out.wake(now + PART_TIMEOUT);
  }

  /** Continues the catch-up with the next node. */
  private void askAnother(Catching last, long now, Effects<DurableMessage> out) {
    if (isMerging) {
      return; // The end of the merge decides the next request.
    }
    hasLeftovers |= last.common != null; // No other node may have those parts.
    catching = null;
    NavigableSet<UUID> nodes = gossip.nodes(); // Taken in turn, because several may hang.
    Stream.concat(nodes.tailSet(last.from, false).stream(), nodes.headSet(last.from, true).stream())
        .filter(gossip::isCurrent)
        .findFirst()
        .ifPresent(node -> ask(last.with(node, now), now, out));
  }

  private void take(UUID from, Part part, long now) {
    Catching present = catching;
    Delta delta = part.delta();
    if (present == null
        || isMerging
        || !present.from.equals(from)
        || present.part.seen().hash() != part.seen()
        || !Objects.equals(present.part.after(), delta.after())) {
      return; // The answer to an outdated request.
    }
    mute.clear();
    if (!present.replaces && !present.part.seen().covers(delta.forgotten())) {
      // The other node has dropped tombstones that this one may have missed.
      catching = new Catching(from, new Wanted(Clock.EMPTY, null), true, null, now);
      isMerging = true;
      mergingSince = now;
      replica.renew(delta.clock(), delta.forgotten());
      return;
    }
    Clock common = present.common == null ? delta.clock() : present.common.meet(delta.clock());
    boolean isLast = delta.last() == null;
    Wanted next = new Wanted(present.part.seen(), delta.last());
    catching = isLast ? null : new Catching(from, next, present.replaces, common, present.until);
    isMerging = true;
    mergingSince = now;
    replica.merge(delta, present.replaces, isLast ? common : Clock.EMPTY);
  }

  private void askFor(Catching next, long now, Effects<DurableMessage> out) {
    if (gossip.nodes().contains(next.from)) {
      ask(next, now, out);
    } else {
      askAnother(next, now, out);
    }
  }
}
