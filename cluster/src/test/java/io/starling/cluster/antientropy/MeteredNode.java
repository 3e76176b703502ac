package io.starling.cluster.antientropy;

import io.starling.cluster.members.MemberMessage;
import io.starling.cluster.members.Membership;
import io.starling.cluster.plane.Plane;
import io.starling.cluster.simulation.MembersProgram;
import io.starling.cluster.simulation.SimulatedNode;
import io.starling.cluster.simulation.Traffic;
import io.starling.cluster.wire.ControlMessage.Durable;
import io.starling.cluster.wire.ControlMessage.Members;
import io.starling.cluster.wire.Octets;
import java.util.List;

/** Runs replication and membership, and measures their messages instead of checking each step. */
final class MeteredNode extends DurableProgram {

  private final MembersProgram members;
  private Object last;
  private int size;

  MeteredNode(SimulatedNode node) {
    super(node, new History(), 256 << 10);
    members = new MembersProgram(node);
  }

  static MeteredNode of(SimulatedNode node) {
    return (MeteredNode) node.program();
  }

  Membership membership() {
    return members.membership();
  }

  /** Saves the member table, which the next start reads. */
  void saveMembers() {
    members.settled();
  }

  @Override
  public List<Plane<?>> planes() {
    return List.of(replication(), membership());
  }

  @Override
  public void settled() {}

  @Override
  public int sizeOf(Object message) {
    if (!message.equals(last)) {
      last = message;
      size =
          Traffic.sizeOf(
              message instanceof DurableMessage durable
                  ? new Durable(Octets.of(DurableCodec.write(durable)))
                  : new Members((MemberMessage) message));
    }
    return size;
  }
}
