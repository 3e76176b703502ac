package io.starling.kit.log;

import java.time.Duration;

/**
 * How much of a log is kept, and on how many nodes. The limits apply to each sequence, and the
 * oldest entries are evicted first.
 *
 * @param entriesMax the maximum number of entries; 0 for no limit
 * @param bytesMax the maximum size on disk
 * @param ageMax the retention time; zero for no limit
 * @param copies the number of nodes that store each entry, including its origin
 * @param isStrict whether entries stay unconfirmed while fewer nodes are reachable
 * @param zones whether confirmations wait for another zone
 * @param skipsLateNodes whether one replica is enough for a confirmation while the others are late
 */
public record LogPolicy(
    int entriesMax,
    long bytesMax,
    Duration ageMax,
    int copies,
    boolean isStrict,
    ZoneRule zones,
    boolean skipsLateNodes) {

  /** Checks that a rule that requires another zone has a replica to put there. */
  public LogPolicy {
    if (zones == ZoneRule.STRICT && copies < 2) {
      throw new IllegalArgumentException("a replica in another zone needs at least 2 copies");
    }
  }

  /** Creates a policy whose confirmations wait for all copies. */
  public LogPolicy(
      int entriesMax,
      long bytesMax,
      Duration ageMax,
      int copies,
      boolean isStrict,
      ZoneRule zones) {
    this(entriesMax, bytesMax, ageMax, copies, isStrict, zones, false);
  }

  /** Creates a policy with {@link ZoneRule#SYNC}. */
  public LogPolicy(int entriesMax, long bytesMax, Duration ageMax, int copies, boolean isStrict) {
    this(entriesMax, bytesMax, ageMax, copies, isStrict, ZoneRule.SYNC);
  }

  /** Returns whether no entry is ever confirmed before it has the promised replicas. */
  public boolean requiresReplicas() {
    return quorum().isRequired();
  }

  Quorum quorum() {
    return new Quorum(copies - 1, isStrict, zones, skipsLateNodes);
  }

  /** Returns a policy for files that are only inspected or restored. */
  public static LogPolicy ofSize(long bytesMax) {
    return new LogPolicy(0, bytesMax, Duration.ZERO, 1, false);
  }
}
