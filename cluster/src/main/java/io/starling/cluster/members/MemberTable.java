package io.starling.cluster.members;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * All members of a cluster, as one node knows them. Tables converge, in whatever order and however
 * often they are merged.
 *
 * <p>Immutable.
 */
public final class MemberTable {

  public static final MemberTable EMPTY = new MemberTable(new TreeMap<>(), new TreeSet<>());

  private final NavigableMap<UUID, Member> members;
  private final SortedSet<UUID> forgotten;
  private final long hash;
  private final long view;

  private MemberTable(NavigableMap<UUID, Member> members, SortedSet<UUID> forgotten) {
    this.members = Collections.unmodifiableNavigableMap(members);
    this.forgotten = Collections.unmodifiableSortedSet(forgotten);
    long ids = 1;
    long all = 1;
    for (Member member : members.values()) {
      ids = mix(ids, member.id());
      all = mix(mix(mix(all, member.id()), member.life().process()), member.life().number());
      all = mix(all, member.revision());
    }
    for (UUID gone : forgotten) {
      all = mix(all, gone);
    }
    this.view = ids;
    this.hash = all;
  }

  /** Returns a table of records and removed nodes. */
  public static MemberTable of(Collection<Member> members, Collection<UUID> forgotten) {
    return EMPTY.merge(members, forgotten);
  }

  /** Returns the union, with the later record of each node. */
  public MemberTable merge(MemberTable other) {
    return other.hash == hash ? this : merge(other.members.values(), other.forgotten);
  }

  /** Returns the table with a record, unless it has a later one or the node was removed. */
  public MemberTable with(Member member) {
    return merge(List.of(member), List.of());
  }

  /**
   * Returns the table without a permanently removed node. Its id is kept as a tombstone, because a
   * copy of its data may turn up at any time.
   */
  public MemberTable without(UUID node) {
    return merge(List.of(), List.of(node));
  }

  private MemberTable merge(Collection<Member> others, Collection<UUID> gone) {
    if (others.isEmpty() && gone.isEmpty()) {
      return this;
    }
    TreeMap<UUID, Member> merged = new TreeMap<>(members);
    TreeSet<UUID> allGone = new TreeSet<>(forgotten);
    boolean hasChanged = allGone.addAll(gone);
    for (Member other : others) {
      Member known = merged.get(other.id());
      if (known == null ? !allGone.contains(other.id()) : other.isLaterThan(known)) {
        merged.put(other.id(), other);
        hasChanged = true;
      }
    }
    gone.forEach(merged::remove);
    return hasChanged ? new MemberTable(merged, allGone) : this;
  }

  /** Returns the records and removals that another table lacks. */
  public MemberTable newerThan(MemberTable other) {
    TreeMap<UUID, Member> newer = new TreeMap<>();
    for (Member own : members.values()) {
      Member theirs = other.members.get(own.id());
      if (theirs == null ? !other.isForgotten(own.id()) : own.isLaterThan(theirs)) {
        newer.put(own.id(), own);
      }
    }
    TreeSet<UUID> gone = new TreeSet<>(forgotten);
    gone.removeAll(other.forgotten);
    return new MemberTable(newer, gone);
  }

  /** Returns the record of a node; null if it is not a member. */
  public @Nullable Member get(UUID node) {
    return members.get(node);
  }

  /** Returns all members, by id. */
  public Collection<Member> members() {
    return members.values();
  }

  /** Returns the next member in the order of ids. The first one follows the last. */
  UUID after(UUID node) {
    UUID next = members.higherKey(node);
    return next != null ? next : members.firstKey();
  }

  /** Returns the ids of permanently removed members. */
  public SortedSet<UUID> forgotten() {
    return forgotten;
  }

  /** Returns whether a member was permanently removed. */
  public boolean isForgotten(UUID node) {
    return forgotten.contains(node);
  }

  /**
   * Returns whether a member is down, and a node with another data directory has taken its name. It
   * stays a member, because its disk may only have been unmounted.
   */
  public boolean isReplaced(Member member, Set<UUID> up) {
    return !up.contains(member.id())
        && members.values().stream()
            .filter(other -> other.name().equals(member.name()))
            .anyMatch(
                other -> up.contains(other.id()) || other.life().isYoungerThan(member.life()));
  }

  public boolean isEmpty() {
    return members.isEmpty() && forgotten.isEmpty();
  }

  /** Returns a hash of all record versions and removals. */
  public long hash() {
    return hash;
  }

  /** Returns a hash of the member ids only. */
  public long view() {
    return view;
  }

  /**
   * Returns the members that a node can reach directly or indirectly, itself included. A link
   * exists unless one of its ends reports it missing, so a dead node is included until all
   * reachable nodes miss it.
   */
  public SortedSet<UUID> reachedFrom(UUID node) {
    SortedSet<UUID> reached = new TreeSet<>();
    Deque<Member> next = new ArrayDeque<>();
    List<Member> unreached = new ArrayList<>();
    for (Member member : members.values()) {
      (member.id().equals(node) ? next : unreached).add(member);
    }
    while (!next.isEmpty()) {
      Member from = next.remove();
      reached.add(from.id());
      unreached = moveLinked(from, unreached, next);
    }
    return reached;
  }

  /**
   * Moves the candidates that a member is linked to into a queue, and returns the rest. After a
   * large failure, every member misses hundreds of candidates. Both are sorted by id, so one pass
   * compares them.
   */
  private static List<Member> moveLinked(Member from, List<Member> candidates, Deque<Member> to) {
    List<Member> rest = new ArrayList<>(candidates.size());
    Iterator<UUID> missing = from.missing().iterator();
    UUID missed = null;
    for (Member candidate : candidates) {
      UUID id = candidate.id();
      while (missing.hasNext() && (missed == null || missed.compareTo(id) < 0)) {
        missed = missing.next();
      }
      (id.equals(missed) || candidate.missing().contains(from.id()) ? rest : to).add(candidate);
    }
    return rest;
  }

  /** Returns whether neither of two members says that the link between them is missing. */
  boolean isLinked(UUID one, UUID other) {
    Member from = members.get(one);
    Member to = members.get(other);
    return from != null
        && to != null
        && !from.missing().contains(other)
        && !to.missing().contains(one);
  }

  private static long mix(long hash, UUID id) {
    return mix(mix(hash, id.getMostSignificantBits()), id.getLeastSignificantBits());
  }

  private static long mix(long hash, long value) {
    long z = (hash ^ value) * 0x9E37_79B9_7F4A_7C15L;
    z = (z ^ (z >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D0_49BB_1331_11EBL;
    return z ^ (z >>> 31);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other == this
        || (other instanceof MemberTable table
            && table.hash == hash
            && table.members.equals(members)
            && table.forgotten.equals(forgotten));
  }

  @Override
  public int hashCode() {
    return Long.hashCode(hash);
  }

  @Override
  public String toString() {
    return members.values() + (forgotten.isEmpty() ? "" : " without " + forgotten);
  }
}
