package io.starling.cluster.members;

/** The messages of the membership protocol. */
public sealed interface MemberMessage {

  /**
   * Records that the receiver may lack.
   *
   * @param isAll whether this is the sender's whole table, and it wants any newer records back
   */
  record Told(MemberTable table, boolean isAll) implements MemberMessage {}

  /** Asks for the receiver's table, unless it is the same as the sender's. */
  record Compared(long hash) implements MemberMessage {}
}
