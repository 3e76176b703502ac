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
import io.starling.router.port.RemoteRoutes;
import io.starling.store.Actor;
import io.starling.store.Clock;
import io.starling.store.Delta;
import io.starling.store.Key;
import io.starling.store.Span;
import io.starling.store.Write;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node's copy of the durable state equal to those of all linked nodes.
 *
 * <p>A node sends what it writes to all others, and each tells what it has on its disk. A node that
 * sees another one ahead for longer than a write is under way asks it for what is missing, part by
 * part, from one node at a time. It has nothing to remember but the key at which the next part
 * begins, so any other node can go on where one has left off.
 *
 * <p>Between the parts of what others have written meanwhile it rests for as long as the last one
 * took: a node that serves clients needs its processors for them. It does not rest over what it has
 * missed while it was away.
 *
 * <p>In a large cluster, a node reports a write only to its author, as long as that author is
 * linked. The other nodes learn its clock from the periodic comparison.
 */
public final class Replication implements Plane<DurableMessage> {

  /** How long a write may be under way before it counts as missing. */
  private static final long PATIENCE = Duration.ofMillis(250).toNanos();

  /** How long a part may take. */
  private static final long PART_TIMEOUT = Duration.ofSeconds(5).toNanos();

  /** How often clocks are compared when nothing changes. */
  private static final long COMPARISON = Duration.ofSeconds(10).toNanos();

  /** Another node, as far as this one knows it. */
  private static final class Partner {

    /** What it has; null while it has told nothing. */
    private @Nullable Clock clock;

    /** What it had when it was linked. */
    private Clock first = Clock.EMPTY;

    /** What it had when this node looked last, which should have arrived since. */
    private Clock due = Clock.EMPTY;

    /** What it was told that this node has. */
    private Clock told;

    /** What it had when it was ahead. This node confirms that as soon as it has it too. */
    private Clock announced = Clock.EMPTY;

    /** What this node had when the link opened, and the other node confirms. */
    private final Clock offered;

    Partner(Clock own) {
      this.told = own;
      this.offered = own;
    }

    /** Returns whether it has an author's writes, or was told that this node has them. */
    boolean knowsOf(Actor author, long head) {
      return told.head(author) >= head || (clock != null && clock.head(author) >= head);
    }
  }

  /**
   * What is being asked for.
   *
   * @param from who was asked
   * @param part which part
   * @param replaces whether what others have no more has to go here as well
   * @param common what all nodes had seen that have sent parts; null before the first
   * @param until when somebody else is asked
   */
  private record Catching(
      UUID from, Wanted part, boolean replaces, @Nullable Clock common, long until) {

    Catching with(UUID other, long newUntil) {
      return new Catching(other, part, replaces, common, newUntil);
    }
  }

  private final Actor self;
  private final Replica replica;
  private final NavigableMap<UUID, Partner> partners = new TreeMap<>();

  /** What nodes had that are not linked any more. */
  private final Map<UUID, Clock> gone = new HashMap<>();

  private final Turns clockTurns;
  private final Turns comparisonTurns;
  private final MerkleRepair repair;
  private final CausalStability causalStability = new CausalStability();

  /** What was settled last. */
  private Clock settled = Clock.EMPTY;

  private @Nullable Catching catching;

  /** Who was asked and has not answered since the last part came. */
  private final Set<UUID> mute = new HashSet<>();

  private boolean isMerging;

  /** When the last part came. */
  private long mergingSince;

  /** Whether the next part is to be asked for when the time of {@link #catching} is over. */
  private boolean isResting;

  /** Whether there may be parts whose rest does not come: the last start may have left some. */
  private boolean hasLeftovers = true;

  private long nextLook;
  private long nextComparison;

  /**
   * Makes the replication of a node that has no link yet.
   *
   * @param self who numbers what this node writes
   */
  public Replication(Actor self, Replica replica, long now) {
    this.self = self;
    this.replica = replica;
    this.clockTurns = new Turns(self.node());
    this.comparisonTurns = new Turns(self.node());
    this.repair = new MerkleRepair(replica);
    this.nextLook = now;
    this.nextComparison = now;
  }

  // What others want to know.

  /** Returns how many other nodes have all that this one has written up to a number. */
  public int holders(long written) {
    int holders = 0;
    for (Partner partner : partners.values()) {
      holders += partner.clock != null && partner.clock.head(self) >= written ? 1 : 0;
    }
    return holders;
  }

  /** Returns how many other nodes can be reached. */
  public int linked() {
    return partners.size();
  }

  /** Returns what other nodes had when they were heard of last. */
  private Map<UUID, Clock> clocks() {
    Map<UUID, Clock> clocks = new HashMap<>(gone);
    partners.forEach(
        (node, partner) -> {
          if (partner.clock != null) {
            clocks.put(node, partner.clock);
          }
        });
    return clocks;
  }

  /** Returns how far other nodes have got. */
  public Map<UUID, Progress> progress() {
    boolean isLarge = !RemoteRoutes.isSmallCluster(partners.size());
    Map<UUID, Progress> progress = new HashMap<>();
    clocks()
        .forEach(
            (node, clock) -> {
              Partner partner = partners.get(node);
              boolean isPartial = isLarge && partner != null && clock.covers(partner.offered);
              progress.put(node, new Progress(clock, isPartial ? self : null));
            });
    return progress;
  }

  /** Returns whether this copy has all that another one had when their nodes were linked. */
  public boolean hasCaughtUpWith(UUID node) {
    Partner partner = partners.get(node);
    return partner != null && partner.clock != null && replica.clock().covers(partner.first);
  }

  /** Returns whether a node is asked for what is missing here that may still answer. */
  public boolean isCatchingUp() {
    return isMerging || (catching != null && !mute.contains(catching.from));
  }

  // What happens at this node.

  /**
   * Something new is on the disk of this node. Its own writes go to all others; who has sent those
   * of another node learns at once that they are here.
   *
   * @param writes of one transaction, without those that stay on this node
   */
  public void written(List<Write> writes, long now, Effects<DurableMessage> out) {
    if (!writes.isEmpty()) {
      Actor author = writes.getFirst().dot().actor();
      Partner partner = partners.get(author.node());
      if (author.equals(self)) {
        Written written = new Written(writes);
        partners.forEach(
            (to, each) -> {
              if (isCurrent(each)) {
                out.send(to, written);
              }
            });
      } else if (partner != null) {
        tell(author.node(), partner, replica.kept(), out);
      }
    }
    look(now, out);
  }

  /**
   * Called when a part of another copy was taken over, or what has to be safe before that.
   *
   * @param isKept false when it could not be kept
   */
  public void merged(boolean isKept, long now, Effects<DurableMessage> out) {
    isMerging = false;
    Catching present = catching;
    if (present != null && isKept) {
      if (now - mergingSince > 0 && hasCaughtUpWith(present.from)) {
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

  /** Something that this node wanted to do by itself was not kept: it is due once more. */
  public void refused() {
    hasLeftovers = true;
    settled = Clock.EMPTY;
  }

  // Links.

  @Override
  public void linked(UUID node, long now, Effects<DurableMessage> out) {
    Clock own = replica.kept();
    partners.put(node, new Partner(own));
    gone.remove(node);
    repair.linked(node);
    out.send(node, new Seen(own));
    look(now, out);
  }

  @Override
  public void unlinked(UUID node, long now, Effects<DurableMessage> out) {
    Partner partner = partners.remove(node);
    if (partner != null && partner.clock != null) {
      gone.put(node, partner.clock);
    }
    repair.unlinked(node);
    Catching present = catching;
    if (present != null && present.from.equals(node)) {
      askAnother(present, now, out);
    }
    look(now, out); // The lost node's last writes may have reached only this one.
  }

  @Override
  public void received(UUID from, DurableMessage message, long now, Effects<DurableMessage> out) {
    Partner partner = partners.get(from);
    if (partner == null) {
      return;
    }
    switch (message) {
      case Written(List<Write> writes) -> {
        if (isCurrent(partner)) {
          replica.apply(writes);
        }
      }
      case Noticed _ -> {} // The Replicator handles these; they need no state.
      case Seen(Clock clock) -> {
        boolean isFirst = partner.clock == null;
        Clock theirs = isFirst ? clock : Objects.requireNonNull(partner.clock).join(clock);
        Clock kept = replica.kept();
        partner.clock = theirs.equals(kept) ? kept : theirs; // Equal clocks share their memory.
        if (isFirst || !kept.covers(clock)) {
          partner.announced = partner.clock;
        }
        if (isFirst) {
          partner.first = clock;
          partner.due = clock;
          if (!replica.clock().covers(clock)) {
            catchUp(now, out);
          }
        }
        look(now, out);
      }
      case Compared(long clock, long contents) -> {
        Clock own = replica.kept();
        if (own.hash() != clock) {
          out.send(from, new Seen(own));
        } else if (partner.clock != null) {
          partner.clock = own; // What it has told meanwhile may be lost.
        }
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
      List<UUID> untold = clockTurns.next(partners, needsClock(kept));
      untold.forEach(to -> tell(to, Objects.requireNonNull(partners.get(to)), kept, out));
      catchUp(now, out);
      expectWhatIsKnown(own, now, out);
      if (!isKept || untold.size() == Turns.SIZE) {
        look(now, out); // Nobody says when the disk has room, and more partners may be waiting.
      }
    }
    if (nextComparison - now <= 0) {
      nextComparison = now + COMPARISON;
      if (!partners.isEmpty() && isKept) {
        Compared compared = new Compared(own.hash(), replica.contents().hash(Span.ALL));
        comparisonTurns.next(partners, _ -> true).forEach(to -> out.send(to, compared));
        settle(own);
      }
    }
    repair.woken(now, out);
    wakeAgain(now, out);
  }

  /**
   * Selects the nodes that need this node's clock before the next comparison. Each author announces
   * its writes to the nodes that have not confirmed them. All nodes do that for a missing member,
   * because any of them can be the only one that has its last writes. All nodes must also learn who
   * has the agreed writes, because they accept changes only from {@linkplain #isCurrent those
   * nodes}.
   */
  private Predicate<Partner> needsClock(Clock kept) {
    if (RemoteRoutes.isSmallCluster(partners.size())) {
      return partner -> !partner.told.covers(kept);
    }
    Clock agreed = kept.meet(replica.agreed());
    boolean isWhole = partners.keySet().containsAll(replica.others());
    List<Actor> authors =
        kept.actors().stream()
            .filter(actor -> isWhole ? actor.equals(self) : !partners.containsKey(actor.node()))
            .toList();
    return partner ->
        !authors.stream().allMatch(author -> partner.knowsOf(author, kept.head(author)))
            || !partner.told.covers(agreed)
            || !partner.told.covers(kept.meet(partner.announced));
  }

  /** What is due later was perhaps asked for while something else was due before. */
  private void wakeAgain(long now, Effects<DurableMessage> out) {
    out.wake(nextComparison);
    if (nextLook - now > 0) {
      out.wake(nextLook);
    }
    if (catching != null && catching.until - now > 0) {
      out.wake(catching.until);
    }
  }

  /** Forgets removals that all nodes know of. */
  private void settle(Clock own) {
    Set<UUID> others = replica.others();
    gone.keySet().retainAll(others); // Nobody waits for who was forgotten.
    Clock all = causalStability.next(own, others, clocks());
    if (all != null && !settled.covers(all) && !replica.agreed().covers(all)) {
      settled = all;
      replica.settle(all);
    }
  }

  /** Tells another node what has come to this one's disk. */
  private static void tell(UUID to, Partner partner, Clock own, Effects<DurableMessage> out) {
    if (!partner.told.covers(own)) {
      out.send(to, new Seen(own.beyond(partner.told)));
      partner.told = own;
    }
  }

  /** What others have now is to be here at the next look. */
  private void expectWhatIsKnown(Clock own, long now, Effects<DurableMessage> out) {
    boolean isBehind = false;
    for (Partner partner : partners.values()) {
      if (partner.clock != null) {
        partner.due = partner.clock;
        isBehind |= !own.covers(partner.clock);
      }
    }
    if (isBehind) {
      look(now, out);
    }
  }

  // Catching up.

  private void catchUp(long now, Effects<DurableMessage> out) {
    if (catching != null || isMerging) {
      return;
    }
    Clock own = replica.clock();
    for (var partner : partners.entrySet()) {
      if (!own.covers(partner.getValue().due) && isCurrent(partner.getValue())) {
        ask(new Catching(partner.getKey(), new Wanted(own, null), false, null, now), now, out);
        return;
      }
    }
  }

  /**
   * Returns whether another node knows of all removals that nodes have agreed to forget. Who does
   * not has to get what this node has first: changes of what was removed could not be told from new
   * ones. When nobody knows of them, since those who did are lost, all go on with what they have.
   */
  private boolean isCurrent(Partner partner) {
    Clock forgotten = replica.agreed();
    return forgotten.equals(Clock.EMPTY)
        || knows(partner.clock, forgotten)
        || (!knows(replica.clock(), forgotten)
            && partners.values().stream()
                .allMatch(it -> it.clock != null && !knows(it.clock, forgotten)));
  }

  private static boolean knows(@Nullable Clock clock, Clock forgotten) {
    return clock != null && clock.covers(forgotten);
  }

  private void ask(Catching next, long now, Effects<DurableMessage> out) {
    isResting = false;
    catching = next.with(next.from, now + PART_TIMEOUT);
    out.send(next.from, next.part);
    out.wake(now + PART_TIMEOUT);
  }

  /** Goes on with another node where one has left off. */
  private void askAnother(Catching last, long now, Effects<DurableMessage> out) {
    if (isMerging) {
      return; // It is known then what to ask for next.
    }
    hasLeftovers |= last.common != null; // Perhaps nobody else has what came.
    catching = null;
    inTurn(last.from)
        .filter(node -> isCurrent(Objects.requireNonNull(partners.get(node))))
        .findFirst()
        .ifPresent(node -> ask(last.with(node, now), now, out));
  }

  /** Returns all partners, beginning behind one of them: several may hang. */
  private Stream<UUID> inTurn(UUID last) {
    return Stream.concat(
        partners.keySet().stream().filter(node -> node.compareTo(last) > 0),
        partners.keySet().stream().filter(node -> node.compareTo(last) <= 0));
  }

  private void take(UUID from, Part part, long now) {
    Catching present = catching;
    Delta delta = part.delta();
    if (present == null
        || isMerging
        || !present.from.equals(from)
        || present.part.seen().hash() != part.seen()
        || !Objects.equals(present.part.after(), delta.after())) {
      return; // Something else was asked for meanwhile.
    }
    mute.clear();
    if (!present.replaces && !present.part.seen().covers(delta.forgotten())) {
      // The other node has forgotten removals that this one may have missed.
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
    if (partners.containsKey(next.from)) {
      ask(next, now, out);
    } else {
      askAnother(next, now, out);
    }
  }
}
