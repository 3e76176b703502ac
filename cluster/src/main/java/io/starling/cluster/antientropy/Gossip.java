package io.starling.cluster.antientropy;

import io.starling.cluster.antientropy.DurableMessage.Compared;
import io.starling.cluster.antientropy.DurableMessage.Seen;
import io.starling.cluster.antientropy.DurableMessage.Written;
import io.starling.cluster.plane.Effects;
import io.starling.router.port.RemoteRoutes;
import io.starling.store.Actor;
import io.starling.store.Clock;
import io.starling.store.Span;
import io.starling.store.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Spreads this node's writes and its vector clock, and remembers the clocks of the other nodes.
 * Writes go to all nodes at once. Clocks and hashes go to a few nodes at a time, in {@link Turns}.
 *
 * <p>In a large cluster, a node reports a write only to its author, as long as that author is
 * linked. The other nodes learn its clock from the periodic comparison.
 */
public final class Gossip {

  /** The gossip state of one linked node. */
  private static final class Partner {

    /** Its clock; null until it has reported one. */
    private @Nullable Clock clock;

    /** Its clock when the link opened. */
    private Clock first = Clock.EMPTY;

    /** Its clock at the last check. Those writes should have arrived by now. */
    private Clock due = Clock.EMPTY;

    /** This node's clock, as last sent to it. */
    private Clock told;

    /** Its clock when it was ahead. This node confirms that clock once it has caught up. */
    private Clock announced = Clock.EMPTY;

    /** This node's clock when the link opened. The other node confirms it. */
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

  private final Actor self;
  private final Replica replica;
  private final NavigableMap<UUID, Partner> partners = new TreeMap<>();

  /** The last clocks of nodes whose links have ended. */
  private final Map<UUID, Clock> gone = new HashMap<>();

  private final Turns clockTurns;
  private final Turns comparisonTurns;

  Gossip(Actor self, Replica replica) {
    this.self = self;
    this.replica = replica;
    this.clockTurns = new Turns(self.node());
    this.comparisonTurns = new Turns(self.node());
  }

  /** Returns how many linked nodes have this node's writes up to a sequence number. */
  public int holders(long written) {
    int holders = 0;
    for (Partner partner : partners.values()) {
      holders += partner.clock != null && partner.clock.head(self) >= written ? 1 : 0;
    }
    return holders;
  }

  /** Returns the number of linked nodes. */
  public int linked() {
    return partners.size();
  }

  /** Returns the last reported clock of each node. */
  Map<UUID, Clock> clocks() {
    Map<UUID, Clock> clocks = new HashMap<>(gone);
    partners.forEach(
        (node, partner) -> {
          if (partner.clock != null) {
            clocks.put(node, partner.clock);
          }
        });
    return clocks;
  }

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

  /** Returns whether this node has all writes that another had when their link opened. */
  public boolean hasCaughtUpWith(UUID node) {
    Partner partner = partners.get(node);
    return partner != null && partner.clock != null && replica.clock().covers(partner.first);
  }

  NavigableSet<UUID> nodes() {
    return partners.navigableKeySet();
  }

  private Partner partner(UUID node) {
    return Objects.requireNonNull(partners.get(node));
  }

  void add(UUID node, Effects<DurableMessage> out) {
    Clock own = replica.kept();
    partners.put(node, new Partner(own));
    gone.remove(node);
    out.send(node, new Seen(own));
  }

  void remove(UUID node) {
    Partner partner = partners.remove(node);
    if (partner != null && partner.clock != null) {
      gone.put(node, partner.clock);
    }
  }

  void retainMembers(Set<UUID> members) {
    gone.keySet().retainAll(members);
  }

  /** Sends this node's writes to all others, or confirms another node's writes to their author. */
  void spread(List<Write> writes, Effects<DurableMessage> out) {
    Actor author = writes.getFirst().dot().actor();
    if (author.equals(self)) {
      Written written = new Written(writes);
      nodes().stream().filter(this::isCurrent).forEach(to -> out.send(to, written));
    } else if (partners.containsKey(author.node())) {
      tell(author.node(), replica.kept(), out);
    }
  }

  /** Records a node's clock, and returns whether it is the first one on this link. */
  boolean seen(UUID from, Clock clock) {
    Partner partner = partner(from);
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
    }
    return isFirst;
  }

  void compared(UUID from, long clock, Clock own, Effects<DurableMessage> out) {
    if (own.hash() != clock) {
      out.send(from, new Seen(own));
    } else if (partner(from).clock != null) {
      partner(from).clock = own; // Its clock updates may have been lost.
    }
  }

  void sendHashes(Clock own, Effects<DurableMessage> out) {
    Compared compared = new Compared(own.hash(), replica.contents().hash(Span.ALL));
    comparisonTurns.next(partners, _ -> true).forEach(to -> out.send(to, compared));
  }

  /** Sends the clock to the next nodes that need it, and returns whether more may be waiting. */
  boolean sendClock(Clock kept, Effects<DurableMessage> out) {
    List<UUID> untold = clockTurns.next(partners, needsClock(kept));
    untold.forEach(to -> tell(to, kept, out));
    return untold.size() == Turns.SIZE;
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

  /** Sends a node the part of this node's clock that it has not been sent yet. */
  private void tell(UUID to, Clock own, Effects<DurableMessage> out) {
    Partner partner = partner(to);
    if (!partner.told.covers(own)) {
      out.send(to, new Seen(own.beyond(partner.told)));
      partner.told = own;
    }
  }

  /** Makes all reported writes due at the next check, and returns whether any are missing. */
  boolean expectAnnounced(Clock own) {
    boolean isBehind = false;
    for (Partner partner : partners.values()) {
      if (partner.clock != null) {
        partner.due = partner.clock;
        isBehind |= !own.covers(partner.clock);
      }
    }
    return isBehind;
  }

  boolean hasOverdueWrites(UUID node, Clock own) {
    return !own.covers(partner(node).due);
  }

  /**
   * Returns whether a node has seen all deletions whose tombstones may have been dropped. If not,
   * it must catch up first, because its changes to deleted entries would look like new entries. If
   * all nodes that saw those deletions are lost, every node counts as current.
   */
  boolean isCurrent(UUID node) {
    Clock forgotten = replica.agreed();
    return forgotten.equals(Clock.EMPTY)
        || knows(partner(node).clock, forgotten)
        || (!knows(replica.clock(), forgotten)
            && partners.values().stream()
                .allMatch(it -> it.clock != null && !knows(it.clock, forgotten)));
  }

  private static boolean knows(@Nullable Clock clock, Clock forgotten) {
    return clock != null && clock.covers(forgotten);
  }
}
