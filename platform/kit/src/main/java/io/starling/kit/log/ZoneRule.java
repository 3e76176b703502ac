package io.starling.kit.log;

/**
 * Whether a confirmation waits for a replica in another zone than the origin's. A node without a
 * zone counts as a zone of its own.
 */
public enum ZoneRule {
  /** It waits for another zone while one is reachable and has caught up. */
  SYNC,
  /** It always waits for another zone. New entries are refused while none can store them. */
  STRICT,
  /** It waits for the origin's zone first. Another zone gets an extra replica afterwards. */
  ASYNC
}
