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

  /**
   * Returns whether the node keeps retained events of others: one with an older program does not.
   */
  boolean keepsEvents();

  /** Returns whether this node has fetched the retained events that it missed before the link. */
  default boolean isCaughtUpWith() {
    return true;
  }

  /** Returns whether the node distinguishes a history from a deleted one of the same name. */
  default boolean knowsHistoryGenerations() {
    return true;
  }

  /** Returns whether the node uses {@link ClusterNames} for realms. */
  default boolean knowsRealmIncarnations() {
    return true;
  }

  /** Returns whether the node has {@link SessionPeers}. Nodes of cluster protocol 4 do not. */
  default boolean holdsClientSessions() {
    return knowsRealmIncarnations();
  }

  /** Returns whether the node reads testaments in every format, and not only in CBOR. */
  default boolean readsTestamentsInAnyFormat() {
    return true;
  }

  /** Returns whether the node exchanges replacements for damaged events. */
  default boolean replacesDamagedEvents() {
    return true;
  }

  /** Returns whether the node orders retained events by their revisions, and confirms them. */
  default boolean knowsRevisions() {
    return true;
  }

  /** Returns whether the node stores and runs tasks. */
  default boolean runsTasks() {
    return knowsRevisions();
  }

  /** Returns whether the node can delete and hold tasks, and repair many at once. */
  default boolean repairsTasks() {
    return runsTasks();
  }

  /** Returns whether the node can be asked which deduplication ids its histories have. */
  default boolean reportsStoredIds() {
    return repairsTasks();
  }

  /** Returns whether the node pushes its committed durable events on request. */
  default boolean pushesEvents() {
    return repairsTasks();
  }

  /** Returns whether the node expects events that exclude sessions in durable histories. */
  default boolean knowsDurableExclusions() {
    return pushesEvents();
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
}
