package io.starling.tasks.run;

import io.starling.router.port.RemoteNode;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Consumer;

/** Gives a realm's tasks access to their node and its cluster. No method blocks. */
public interface Machine {

  /** Returns the node's name. */
  String name();

  /** Returns the time on a monotonic clock, in milliseconds. */
  long uptime();

  /** Returns this node's time, in milliseconds since 1970. */
  long now();

  /** Returns how many milliseconds each linked node's clock is ahead, with 0 for this node. */
  LongSummaryStatistics clockOffsets();

  /** Returns the reachable nodes that store tasks. Any thread can call it. */
  List<RemoteNode> peers();

  /**
   * Returns how many awaited members could have tasks, but are not peers. Any thread can call it.
   */
  int missingMembers();

  /** Returns whether a member is down that could bring tasks, even if it is no longer awaited. */
  boolean mayMemberReturn();

  /** See {@link io.starling.kit.ClusterNodes#isFenced}. */
  boolean isFenced();

  /** Returns whether a linked node is about to become a peer. Any thread can call it. */
  boolean expectsPeer();

  /** Returns whether any node is shutting down, or has just done so. */
  boolean isRestarting();

  /** Returns the free bytes on the disk. */
  long freeSpace();

  /**
   * Passes a message to {@link RealmTasks#receive} on a peer. Any thread can call it.
   *
   * @param answer is called once, on any thread. It gets an empty list if the peer does not answer
   */
  void ask(RemoteNode peer, List<?> message, long timeoutMillis, Consumer<List<?>> answer);
}
