package io.starling.cluster.members;

import io.starling.cluster.members.Member.Life;
import io.starling.cluster.members.MemberMessage.Compared;
import io.starling.cluster.members.MemberMessage.Told;
import io.starling.cluster.plane.Effects;
import io.starling.cluster.plane.Plane;
import io.starling.router.port.RemoteRoutes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the member table: sends this node's record, merges those of others, and derives which
 * members are up.
 *
 * <p>If a lost link is not back within {@link #PATIENCE}, the node's record lists it as missing. A
 * member is down when all reachable nodes miss it ({@link MemberTable#reachedFrom}). One broken
 * link therefore marks no node as down, no vote is needed, and a returning node is up as soon as
 * one other reports a link to it.
 *
 * <p>Each node sends its record to all linked nodes. A few nodes relay it to the members that its
 * origin has no link to. Lost records are found by comparing tables with one node at a time.
 *
 * <p>One failure changes the record of every node. Records are therefore merged and sent in rounds,
 * with a pause that grows with the cluster. The first change after a quiet period is not delayed. A
 * {@linkplain #stop planned stop} and the next start change only that node's record.
 */
public final class Membership implements Plane<MemberMessage> {

  /** How long a lost link may take to come back before it counts as missing. */
  static final long PATIENCE = Duration.ofMillis(350).toNanos();

  /** How long the first link to a newly reported node may take. */
  private static final long PATIENCE_AT_FIRST = Duration.ofSeconds(5).toNanos();

  /** How often a node compares its table with that of one other. */
  private static final long COMPARISON = Duration.ofSeconds(5).toNanos();

  /** How many comparisons in a row a node may skip. */
  private static final int SKIPPED_MAX = 3;

  /**
   * A starting node fetches the table over this many links. On later ones, it would be the same.
   */
  private static final int TABLE_SOURCES = 3;

  /** This many nodes linked to a record's origin relay it, and as many of the rest. */
  private static final int RELAYS = 3;

  /** The records of a node that is opening more links than this are not relayed. */
  private static final int FEW_LINKS = 8;

  /** The pause between rounds, for each pair of members: 10 ms with 10, and 160 ms with 40. */
  private static final long PAUSE_PER_PAIR = Duration.ofMillis(1).toNanos() / 10;

  private static final long PAUSE_MAX = Duration.ofMillis(200).toNanos();

  private final UUID self;
  private final UUID process;
  private final RandomGenerator random;
  private final Set<UUID> linked = new TreeSet<>();

  /** When a member without a link counts as missing. */
  private final Map<UUID, Long> patience = new HashMap<>();

  /** The links that are missing now. The next round writes them to this node's record. */
  private final SortedSet<UUID> missing = new TreeSet<>();

  /** The latest records that have arrived since the last round. */
  private final Map<UUID, Member> inbox = new HashMap<>();

  /** The last records of stopping nodes. Each takes effect when its node's link is overdue. */
  private final Map<UUID, Member> stopping = new HashMap<>();

  private boolean isRoundWanted = true;
  private @Nullable Long nextRound;
  private MemberTable table;
  private Set<UUID> reached = Set.of();

  /** The last life of another process with this node's id, which this node has superseded. */
  private @Nullable Life surpassed;

  private @Nullable Life twin;

  /** The record of this node that was sent last. */
  private @Nullable Member announced;

  private long nextComparison;
  private int skipped;

  /**
   * Starts the membership of a node.
   *
   * @param own the first record of this life
   * @param kept the table saved by the previous life, or an empty one
   * @param random chooses the partners of comparisons
   */
  public Membership(Member own, MemberTable kept, RandomGenerator random) {
    this.self = own.id();
    this.process = own.life().process();
    this.random = random;
    Member last = kept.get(self);
    Life life = own.life();
    kept.members().forEach(member -> missing.add(member.id()));
    missing.remove(self);
    table = kept;
    show(
        kept.with(
            own.withLife(last == null ? life : life.after(last.life())).withMissing(missing)));
  }

  // Queries.

  /** Returns the members as this node knows them now. */
  public MemberTable table() {
    return table;
  }

  /** Returns the members that are up, as far as this node can tell, itself included. */
  public Set<UUID> up() {
    return reached;
  }

  /** Returns whether this node was removed. It must then restart with an empty data directory. */
  public boolean isForgotten() {
    return table.isForgotten(self);
  }

  /**
   * Returns another process that has a copy of this node's data and runs now; null when there is
   * none. The {@linkplain Life#isYoungerThan younger} of the two has to stop.
   */
  public @Nullable Life twin() {
    return twin;
  }

  // Local events.

  /** Changes this node's address. */
  public void movedTo(String address) {
    if (!isForgotten() && !own().address().equals(address)) {
      change(own().withAddress(address));
    }
  }

  /** Removes a node permanently, and informs all others. */
  public void forget(UUID node, Effects<MemberMessage> out) {
    MemberTable before = table;
    take(before.without(node));
    tell(table.newerThan(before), out);
  }

  /**
   * Reports all links of this node as missing, because it is about to end them. Otherwise, each
   * other node would report its end of a link to all members.
   */
  public void stop(Effects<MemberMessage> out) {
    if (!isForgotten()) {
      SortedSet<UUID> others = new TreeSet<>();
      table.members().forEach(member -> others.add(member.id()));
      others.remove(self);
      tell(MemberTable.of(List.of(own().asLast(others)), List.of()), out);
    }
  }

  @Override
  public void linked(UUID node, long now, Effects<MemberMessage> out) {
    linked.add(node);
    patience.remove(node);
    miss(node, false);
    if (!isForgotten()) {
      // A record that still misses the link would make this node look down. A round replaces it.
      List<Member> current = own().missing().contains(node) ? List.of() : List.of(own());
      out.send(node, new Told(MemberTable.of(current, table.forgotten()), false));
    }
    if (linked.size() <= TABLE_SOURCES) {
      out.send(node, new Compared(table.hash()));
    }
    roundWhenDue(now, out);
  }

  @Override
  public void unlinked(UUID node, long now, Effects<MemberMessage> out) {
    linked.remove(node);
    expect(node, now + PATIENCE, out);
  }

  private void expect(UUID node, long until, Effects<MemberMessage> out) {
    patience.put(node, until);
    out.wake(until);
  }

  @Override
  public void woken(long now, Effects<MemberMessage> out) {
    patience.entrySet().stream()
        .filter(deadline -> deadline.getValue() - now <= 0)
        .map(Map.Entry::getKey)
        .toList()
        .forEach(this::giveUp);
    roundWhenDue(now, out);
    if (nextComparison - now <= 0) {
      nextComparison = now + COMPARISON / 2 + random.nextLong(COMPARISON);
      compare(now, out);
    }
    out.wake(nextComparison);
    patience.values().forEach(out::wake);
  }

  /** Reports an overdue link, unless its other end has done so when it stopped. */
  private void giveUp(UUID node) {
    patience.remove(node);
    Member last = stopping.remove(node);
    if (last != null) {
      enqueue(last);
    }
    if (!hasStopped(node)) {
      miss(node, true);
    }
  }

  private boolean hasStopped(UUID node) {
    Member known = latest(node);
    return known != null && known.isLast() && known.missing().contains(self);
  }

  private @Nullable Member latest(UUID node) {
    return inbox.getOrDefault(node, table.get(node));
  }

  /** Returns whether a node is linked, or still has time to link. */
  private boolean isExpected(UUID node) {
    return linked.contains(node) || patience.containsKey(node);
  }

  /**
   * Tables differ while records are on their way, and each difference costs a whole table. A large
   * cluster therefore skips a few comparisons while records change.
   */
  private void compare(long now, Effects<MemberMessage> out) {
    boolean isChanging = nextRound != null && now - nextRound < COMPARISON / 2;
    if (isChanging && !RemoteRoutes.isSmallCluster(linked.size()) && skipped < SKIPPED_MAX) {
      skipped++;
    } else if (!linked.isEmpty()) {
      skipped = 0;
      List<UUID> all = new ArrayList<>(linked);
      out.send(all.get(random.nextInt(all.size())), new Compared(table.hash()));
    }
  }

  private void miss(UUID node, boolean isMissing) {
    boolean isMember = latest(node) != null;
    isRoundWanted |= (isMissing && isMember) ? missing.add(node) : missing.remove(node);
  }

  // Messages.

  @Override
  public void received(UUID from, MemberMessage message, long now, Effects<MemberMessage> out) {
    switch (message) {
      case Compared(long hash) -> {
        if (hash != table.hash()) {
          out.send(from, new Told(table, true));
        }
      }
      case Told(MemberTable theirs, boolean isAll) -> {
        theirs.members().forEach(this::enqueue);
        if (isAll || !table.forgotten().containsAll(theirs.forgotten())) {
          round(theirs.forgotten(), now, out);
        } else {
          roundWhenDue(now, out);
        }
        MemberTable more = isAll ? table.newerThan(theirs) : MemberTable.EMPTY;
        if (!more.isEmpty()) {
          out.send(from, new Told(more, false));
        }
      }
    }
  }

  private void enqueue(Member record) {
    Member known = latest(record.id());
    if (record.life().process().equals(process) || (known != null && !record.isLaterThan(known))) {
      return;
    }
    if (record.isLast() && isExpected(record.id())) {
      stopping.put(record.id(), record);
    } else {
      inbox.put(record.id(), record);
      isRoundWanted = true;
    }
  }

  // Rounds.

  private void roundWhenDue(long now, Effects<MemberMessage> out) {
    if (!isRoundWanted) {
      return;
    }
    if (nextRound == null || nextRound - now <= 0) {
      round(Set.of(), now, out);
    } else {
      out.wake(nextRound);
    }
  }

  /** Merges the records that have arrived, and sends what other nodes need to know. */
  private void round(Set<UUID> forgotten, long now, Effects<MemberMessage> out) {
    MemberTable before = table;
    take(MemberTable.of(inbox.values(), forgotten));
    inbox.clear();
    MemberTable news = table.newerThan(before);
    for (Member member : news.members()) {
      UUID id = member.id();
      if (id.equals(self) || linked.contains(id)) {
        continue;
      }
      if (before.get(id) == null) {
        expectFirstLink(id, now, out);
      } else if (!isExpected(id) && !missing.contains(id) && !hasStopped(id)) {
        expect(id, now + PATIENCE_AT_FIRST, out); // The member has restarted.
      }
    }
    recordMissing();
    tellOwn(out);
    relay(news, before, out);
    long members = table.members().size();
    nextRound = now + Math.min(members * members * PAUSE_PER_PAIR, PAUSE_MAX);
    isRoundWanted = false;
  }

  /**
   * Waits for the first link to a member, unless all linked nodes miss that member. While this node
   * waits, the link counts as present, so every node would take a dead member to be up.
   */
  private void expectFirstLink(UUID node, long now, Effects<MemberMessage> out) {
    List<Member> witnesses = linked.stream().map(table::get).filter(Objects::nonNull).toList();
    if (!witnesses.isEmpty() && witnesses.stream().noneMatch(it -> table.isLinked(it.id(), node))) {
      missing.add(node);
    } else {
      expect(node, now + PATIENCE_AT_FIRST, out);
    }
  }

  /** Sends records to the nodes that their origins cannot reach, and removals to all nodes. */
  private void relay(MemberTable news, MemberTable before, Effects<MemberMessage> out) {
    List<Member> relayed =
        news.members().stream()
            .filter(it -> isRelayOf(it) && !isOpeningManyLinks(it, before.get(it.id())))
            .toList();
    if (relayed.isEmpty() && news.forgotten().isEmpty()) {
      return;
    }
    for (UUID to : linked) {
      List<Member> unheard = relayed.stream().filter(it -> it.missing().contains(to)).toList();
      if (!unheard.isEmpty() || !news.forgotten().isEmpty()) {
        out.send(to, new Told(MemberTable.of(unheard, news.forgotten()), false));
      }
    }
  }

  /**
   * Returns whether a node is starting or rejoining. Its record then changes in every round, and
   * the nodes that it misses will soon get the record directly.
   */
  private boolean isOpeningManyLinks(Member record, @Nullable Member last) {
    boolean isGaining =
        last == null
            || !last.life().equals(record.life())
            || last.missing().size() > record.missing().size();
    return isGaining && record.missing().stream().filter(linked::contains).count() > FEW_LINKS;
  }

  /** Returns whether this node is one of the first after a record's origin, in id order. */
  private boolean isRelayOf(Member origin) {
    if (origin.id().equals(self) || origin.missing().isEmpty()) {
      return false;
    }
    boolean isSecondHand = origin.missing().contains(self);
    UUID node = origin.id();
    for (int before = 0; before < RELAYS; ) {
      node = table.after(node);
      if (node.equals(self) || node.equals(origin.id())) {
        return true;
      }
      if (reached.contains(node) && origin.missing().contains(node) == isSecondHand) {
        before++;
      }
    }
    return false;
  }

  /** While this node is opening many links, only the other end of a new link gets its record. */
  private void tellOwn(Effects<MemberMessage> out) {
    Member last = announced;
    if (isForgotten() || own().equals(last)) {
      return;
    }
    Member own = own();
    announced = own;
    Set<UUID> receivers = new TreeSet<>(linked);
    if (last != null
        && own.hasOnlyGainedLinksSince(last)
        && own.missing().stream().filter(reached::contains).count() > FEW_LINKS) {
      receivers.retainAll(last.missing());
    }
    Told told = new Told(MemberTable.of(List.of(own), List.of()), false);
    receivers.forEach(to -> out.send(to, told));
  }

  private void tell(MemberTable news, Effects<MemberMessage> out) {
    Told told = new Told(news, false);
    linked.forEach(to -> out.send(to, told));
  }

  // The table.

  private Member own() {
    Member own = table.get(self);
    if (own == null) {
      throw new IllegalStateException("this node was removed from the cluster");
    }
    return own;
  }

  private void change(Member own) {
    isRoundWanted = true;
    show(table.with(own));
  }

  private void take(MemberTable theirs) {
    Member before = table.get(self);
    show(table.merge(theirs));
    Member own = table.get(self);
    if (own == null || before == null) {
      return;
    }
    if (!own.life().process().equals(process)) {
      surpass(before, own.life());
    }
    missing.removeAll(table.forgotten());
    recordMissing();
  }

  private void recordMissing() {
    if (!isForgotten() && !missing.equals(own().missing())) {
      change(own().withMissing(missing));
    }
  }

  /** Supersedes a later life of this id, which exists if the data was restored or copied. */
  private void surpass(Member own, Life other) {
    if (surpassed != null
        && surpassed.process().equals(other.process())
        && other.number() > surpassed.number()) {
      twin = other; // It has superseded this node in turn, so it is running.
    }
    surpassed = other;
    change(own.withLife(own.life().after(other)));
  }

  private void show(MemberTable now) {
    if (!now.equals(table) || reached.isEmpty()) {
      table = now;
      reached = now.reachedFrom(self);
    }
  }
}
