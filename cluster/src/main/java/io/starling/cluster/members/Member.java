package io.starling.cluster.members;

import java.util.Collections;
import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * What a node tells of itself. Only the node itself writes it, and of two records the later one
 * holds.
 *
 * @param id made once and kept with the node's data
 * @param life which start of the node it is
 * @param revision rises with each change during a life
 * @param name for people
 * @param address where it is reached: {@code HOST:PORT}
 * @param missing the members that it has no link to, though it should
 */
public record Member(
    UUID id, Life life, long revision, String name, String address, SortedSet<UUID> missing) {

  private static final long LAST_REVISION = Long.MAX_VALUE;

  private static final Comparator<Member> AGE =
      Comparator.comparing(Member::life).thenComparingLong(Member::revision);

  /**
   * One start of a node.
   *
   * @param number rises with each start
   * @param process different in each process, so that a copied data directory shows
   * @param startedMillis when it started by its own clock, in milliseconds since 1970
   */
  public record Life(long number, UUID process, long startedMillis) implements Comparable<Life> {

    private static final Comparator<Life> ORDER =
        Comparator.comparingLong(Life::number).thenComparing(Life::process);

    @Override
    public int compareTo(Life other) {
      return ORDER.compare(this, other);
    }

    /** Returns the life of the same process that counts as later than another one. */
    Life after(Life other) {
      return number > other.number ? this : new Life(other.number + 1, process, startedMillis);
    }

    /** Of two processes that cannot both stay, the one that started later has to go. */
    public boolean isYoungerThan(Life other) {
      return startedMillis == other.startedMillis
          ? process.compareTo(other.process) > 0
          : startedMillis > other.startedMillis;
    }
  }

  /** Makes an immutable copy. */
  public Member {
    missing = Collections.unmodifiableSortedSet(new TreeSet<>(missing));
  }

  /** Returns whether this record holds, and not the other one of the same node. */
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
