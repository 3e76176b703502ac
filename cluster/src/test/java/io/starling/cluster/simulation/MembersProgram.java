package io.starling.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.cluster.members.Member;
import io.starling.cluster.members.Member.Life;
import io.starling.cluster.members.MemberMessage;
import io.starling.cluster.members.MemberTable;
import io.starling.cluster.members.Membership;
import io.starling.cluster.plane.Plane;
import io.starling.cluster.wire.FieldReader;
import io.starling.cluster.wire.FieldWriter;
import io.starling.cluster.wire.MemberFields;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;

/** A node that keeps the table of members, and nothing else. */
public class MembersProgram implements Program {

  private static final String TABLE = "members";

  private final SimulatedNode node;
  private final Membership membership;
  private MemberTable last = MemberTable.EMPTY;

  public MembersProgram(SimulatedNode node) {
    this.node = node;
    SimulatedNode.Identity self = node.identity();
    Life life = new Life(self.start(), self.process(), node.clockMillis());
    Member own = new Member(self.id(), life, 1, node.name(), "", new TreeSet<>());
    byte[] kept = (byte[]) node.kept().get(TABLE);
    membership = new Membership(own, read(kept), node.simulation().random());
  }

  /** The membership of a node that runs this program. */
  public static Membership of(SimulatedNode node) {
    return ((MembersProgram) node.program()).membership;
  }

  /** The membership, for what runs beside it. */
  public Membership membership() {
    return membership;
  }

  /** Has a node send its last record, and exit a moment later. */
  public static void stop(SimulatedNode node, Duration parting) {
    node.<MemberMessage>act(0, of(node)::stop);
    node.simulation().run(parting);
    node.end(SimulatedNode.End.KILLED);
  }

  /** Has a node forget another one. */
  public static void forget(SimulatedNode at, UUID gone) {
    at.<MemberMessage>act(0, out -> of(at).forget(gone, out));
  }

  @Override
  public List<Plane<?>> planes() {
    return List.of(membership);
  }

  @Override
  public void settled() {
    MemberTable table = membership.table();
    if (table == last) {
      return;
    }
    assertThat(table.merge(last)).as("knowledge of %s only grows", node).isEqualTo(table);
    if (!membership.isForgotten()) {
      Member own = table.get(node.identity().id());
      assertThat(own).isNotNull();
      assertThat(own.life().process()).isEqualTo(node.identity().process());
    }
    last = table;
    node.kept().put(TABLE, write(table));
  }

  private static byte[] write(MemberTable table) {
    ByteBuf out = Unpooled.buffer();
    MemberFields.write(table, new FieldWriter(out));
    byte[] bytes = new byte[out.readableBytes()];
    out.readBytes(bytes);
    return bytes;
  }

  private static MemberTable read(byte[] bytes) {
    return bytes == null
        ? MemberTable.EMPTY
        : MemberFields.read(new FieldReader(Unpooled.wrappedBuffer(bytes), 0, bytes.length));
  }
}
