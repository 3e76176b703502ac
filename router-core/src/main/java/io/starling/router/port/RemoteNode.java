package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.util.UUID;

/**
 * Another node of the cluster, for the lifetime of one link to it. A reconnect or a restart of that
 * node yields a new object.
 *
 * <p>Threads: safe for all, except for sending.
 */
public interface RemoteNode {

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

  /** Identifies this run of the node. It stays the same across links. */
  UUID process();

  /** Returns whether the link is up. This is a plain read, and false as soon as the link ends. */
  boolean isReachable();

  /** Returns whether the node takes new calls: not while it drains or does not answer. */
  boolean takesCalls();

  /** Returns whether the link works, and the node sends its heartbeats, even if it is stopping. */
  default boolean isResponsive() {
    return takesCalls();
  }

  /** Returns whether the link has ended, and this node has not routed its last events yet. */
  default boolean hasUnroutedEvents() {
    return false;
  }

  /** Returns whether the link has closed its connections, and no event waits for them. */
  default boolean isIdle() {
    return false;
  }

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
   * Returns whether a realm's queue would take a message with {@link WhenFull#SHED}.
   *
   * @param loop the number of the sending loop
   * @param realm the realm's URI, or one of its {@link ClusterNames}
   * @param bytes the size of the message's payload
   */
  default boolean hasRoom(int loop, Uri realm, long bytes) {
    return true;
  }

  /** Like {@link #keepsUp(Uri)}, for the messages without a realm. */
  boolean keepsUp();

  /** Returns whether a realm's queues at both ends of the link have ample room; from any thread. */
  default boolean keepsUp(Uri realm) {
    return keepsUp();
  }

  /**
   * Sends a message after this loop's earlier ones of the same realm; see {@link LinkOrder}. It is
   * lost when the link ends. The payload is borrowed: it has been encoded when this returns.
   *
   * @param loop the number of the sending loop, on whose thread this is called
   * @return false if the queue is full. The caller must then act as {@code whenFull} says
   */
  @CheckReturnValue
  boolean send(int loop, NodeMessage message, WhenFull whenFull);

  /**
   * Sends a message that even a full queue takes, because its source pauses by itself. The source
   * has a window, or sends one short message for something that the other node has open.
   */
  default void sendPaced(int loop, NodeMessage message) {
    boolean _ = send(loop, message, WhenFull.PAUSE);
  }
}
