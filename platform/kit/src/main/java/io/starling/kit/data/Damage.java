package io.starling.kit.data;

import io.starling.kit.report.LostRange;
import io.starling.kit.report.Subject;
import io.starling.store.log.Cut;

/**
 * Items that one node has lost with a damaged file. The node counts those that no replica has.
 *
 * @param id is the same after a restart, so that the damage is counted once
 */
public record Damage(String id, Subject subject, LostRange items, Replicas replicas) {

  /** Where else the items can be. */
  public enum Replicas {
    /** On the nodes whose {@link Holding} lists them. With no such node, they are lost. */
    LISTED,
    /** On every node whose files are intact. Each node numbers the items in its own way. */
    EVERYWHERE,
    /** Only this node stored them. */
    NONE
  }

  /** Returns the damage to a replica, which has the numbers of another node's sequence. */
  public static Damage ofReplica(Subject subject, Cut cut, long sequence) {
    return new Damage(
        cut.id(), subject, new LostRange(sequence, cut.first(), cut.last()), Replicas.LISTED);
  }

  /** Returns the damage to a log that this node has numbered. */
  public static Damage of(Subject subject, Cut cut, Replicas replicas) {
    return new Damage(
        cut.id(), subject, new LostRange(cut.log(), cut.first(), cut.last()), replicas);
  }
}
