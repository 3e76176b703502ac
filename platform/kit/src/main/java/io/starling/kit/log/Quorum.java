package io.starling.kit.log;

/**
 * The other nodes that a confirmation waits for.
 *
 * @param replicas how many of them should store each entry
 * @param isStrict whether entries stay unconfirmed while fewer are reachable
 */
record Quorum(int replicas, boolean isStrict, ZoneRule zones) {

  static final Quorum NONE = new Quorum(0, false, ZoneRule.SYNC);

  /** See {@link LogPolicy#requiresReplicas}. */
  boolean isRequired() {
    return isStrict || zones == ZoneRule.STRICT;
  }
}
