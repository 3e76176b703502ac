package io.starling.router.port;

import java.util.UUID;

/**
 * Another node of the cluster, for as long as this one has a working link to it: when the link was
 * broken, or the node has started anew, there is another object.
 *
 * <p>Threads: safe for all, but for {@link #send}.
 */
public interface RemoteNode {

  /** Returns the node's name, for people. */
  String name();

  /** Returns the node's availability zone; empty if it has none. */
  default String zone() {
    return "";
  }

  /** Returns whether both this node and the other one have a zone, and it is the same. */
  default boolean isInSameZone() {
    return false;
  }

  /** Returns the node's number in session ids. */
  int tag();

  /** Tells this start of the node from others, whatever the number of links to it. */
  UUID process();

  /** Returns whether the link works: a plain read, false from the moment when it ends. */
  boolean isReachable();

  /** Returns whether the node takes new calls: not while it drains or does not answer. */
  boolean takesCalls();

  /** Returns whether the node's version has a capability. */
  default boolean has(Capability capability) {
    return true;
  }

  /** Returns whether this node has fetched the retained events that it missed before the link. */
  default boolean isCaughtUpWith() {
    return true;
  }

  /** Returns how many milliseconds the node's clock is ahead of this one; 0 while unknown. */
  default long clockOffsetMillis() {
    return 0;
  }

  /**
   * Returns the shortest round-trip time of this link, which load does not affect; 0 if unknown.
   */
  default long minRoundTripNanos() {
    return 0;
  }

  /**
   * Returns whether a message fits into what waits for the network: otherwise events are dropped
   * and calls are refused.
   *
   * @param loop the number of the sending loop
   * @param bytes the size of the message's payload
   */
  boolean hasRoom(int loop, long bytes);

  /**
   * Returns whether the node takes what this one sends it: less than half of what may waits for the
   * network. From any thread.
   */
  boolean keepsUp();

  /**
   * Sends a message behind all that this loop has sent before; it is lost when the link ends. The
   * payload is borrowed: it has been encoded when this returns.
   *
   * @param loop the number of the sending loop, on whose thread this is called
   */
  void send(int loop, NodeMessage message);

  // The released testkit exposes these methods. The router calls only has().

  @Deprecated
  default boolean keepsEvents() {
    return has(Capability.RETAINED_EVENTS);
  }

  @Deprecated
  default boolean knowsHistoryGenerations() {
    return has(Capability.HISTORY_GENERATIONS);
  }

  @Deprecated
  default boolean knowsRealmIncarnations() {
    return has(Capability.REALM_INCARNATIONS);
  }

  @Deprecated
  default boolean holdsClientSessions() {
    return has(Capability.CLIENT_SESSIONS);
  }

  @Deprecated
  default boolean readsTestamentsInAnyFormat() {
    return has(Capability.TESTAMENT_FORMATS);
  }

  @Deprecated
  default boolean replacesDamagedEvents() {
    return has(Capability.EVENT_REPLACEMENTS);
  }

  @Deprecated
  default boolean knowsRevisions() {
    return has(Capability.REVISIONS);
  }

  @Deprecated
  default boolean runsTasks() {
    return has(Capability.TASKS);
  }

  @Deprecated
  default boolean repairsTasks() {
    return has(Capability.TASK_REPAIRS);
  }

  @Deprecated
  default boolean reportsStoredIds() {
    return has(Capability.STORED_IDS);
  }

  @Deprecated
  default boolean pushesEvents() {
    return has(Capability.PUSHED_EVENTS);
  }
}
