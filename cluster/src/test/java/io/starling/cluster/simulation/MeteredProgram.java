package io.starling.cluster.simulation;

import io.starling.cluster.members.MemberMessage;
import io.starling.cluster.wire.ControlMessage.Members;

/** Runs the membership, and measures its messages instead of checking each of its steps. */
final class MeteredProgram extends MembersProgram {

  private Object last;
  private int size;

  MeteredProgram(SimulatedNode node) {
    super(node);
  }

  @Override
  public void settled() {}

  /** Saves the member table, which the next start reads. */
  void save() {
    super.settled();
  }

  @Override
  public int sizeOf(Object message) {
    if (message != last) {
      last = message;
      size = Traffic.sizeOf(new Members((MemberMessage) message));
    }
    return size;
  }
}
