package io.starling.kit.log;

/**
 * The other nodes that a confirmation waits for.
 *
 * @param replicas how many of them should store each entry
 * @param isStrict whether entries stay unconfirmed while fewer are reachable
 * @param skipsLateNodes see {@link LogPolicy#skipsLateNodes}
 */
record Quorum(int replicas, boolean isStrict, ZoneRule zones, boolean skipsLateNodes) {

  static final Quorum NONE = new Quorum(0, false, ZoneRule.SYNC, false);

  /** See {@link LogPolicy#requiresReplicas}. */
  boolean isRequired() {
    return isStrict || zones == ZoneRule.STRICT;
  }
}
