package io.starling.cluster.members;

import java.util.Collections;
import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * A node's membership record. Only that node writes it, and the later of two records wins.
 *
 * @param id generated once and stored with the node's data
 * @param life the node's incarnation
 * @param revision increases with each change during a life
 * @param name its display name
 * @param address its cluster address: {@code HOST:PORT}
 * @param missing the members that it should have a link to, but does not
 */
public record Member(
    UUID id, Life life, long revision, String name, String address, SortedSet<UUID> missing) {

  private static final long LAST_REVISION = Long.MAX_VALUE;

  private static final Comparator<Member> AGE =
      Comparator.comparing(Member::life).thenComparingLong(Member::revision);

  /**
   * One incarnation of a node.
   *
   * @param number increases with each start
   * @param process unique to each process, which reveals a copied data directory
   * @param startedMillis when it started by its own clock, in milliseconds since 1970
   */
  public record Life(long number, UUID process, long startedMillis) implements Comparable<Life> {

    private static final Comparator<Life> ORDER =
        Comparator.comparingLong(Life::number).thenComparing(Life::process);

    @Override
    public int compareTo(Life other) {
      return ORDER.compare(this, other);
    }

    /** Returns this life, renumbered if necessary to be later than another. */
    Life after(Life other) {
      return number > other.number ? this : new Life(other.number + 1, process, startedMillis);
    }

    /** Of two conflicting processes, the younger one must stop. */
    public boolean isYoungerThan(Life other) {
      return startedMillis == other.startedMillis
          ? process.compareTo(other.process) > 0
          : startedMillis > other.startedMillis;
    }
  }

  public Member {
    missing = Collections.unmodifiableSortedSet(new TreeSet<>(missing));
  }

  /** Returns whether this record supersedes another of the same node. */
  public boolean isLaterThan(Member other) {
    return AGE.compare(this, other) > 0;
  }

  boolean hasOnlyGainedLinksSince(Member earlier) {
    return life.equals(earlier.life)
        && address.equals(earlier.address)
        && earlier.missing.containsAll(missing);
  }

  /** Returns the next record, with other missing links. */
  public Member withMissing(SortedSet<UUID> now) {
    return new Member(id, life, revision + 1, name, address, now);
  }

  /** Returns the record that a stopping node leaves behind. Only its next life replaces it. */
  Member asLast(SortedSet<UUID> allOthers) {
    return new Member(id, life, LAST_REVISION, name, address, allOthers);
  }

  boolean isLast() {
    return revision == LAST_REVISION;
  }

  /** Returns the next record, with another address. */
  public Member withAddress(String now) {
    return new Member(id, life, revision + 1, name, now, missing);
  }

  /** Returns the same node's first record of another life. */
  public Member withLife(Life now) {
    return new Member(id, now, 1, name, address, missing);
  }
}
