package io.starling.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.cluster.members.Member.Life;
import io.starling.cluster.wire.FieldReader;
import io.starling.cluster.wire.FieldWriter;
import io.starling.cluster.wire.MemberFields;
import io.starling.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class MemberTableTest {

  private static final UUID A = new UUID(0, 1);
  private static final UUID B = new UUID(0, 2);
  private static final UUID C = new UUID(0, 3);

  @Test
  void theOrderOfMergingDoesNotMatter() {
    Seeds.check(
        random -> {
          for (int i = 0; i < 1000; i++) {
            MemberTable a = table(random);
            MemberTable b = table(random);
            MemberTable c = table(random);
            MemberTable all = a.merge(b).merge(c);
            assertThat(b.merge(a)).isEqualTo(a.merge(b));
            assertThat(c.merge(b.merge(a))).isEqualTo(all);
            assertThat(all.merge(b)).isSameAs(all);
            assertThat(all.hash()).isEqualTo(c.merge(a).merge(b).hash());
            assertThat(a.merge(b.newerThan(a))).isEqualTo(a.merge(b));
          }
        });
  }

  @Test
  void aTableIsTheSameAfterItsWay() {
    Seeds.check(
        random -> {
          for (int i = 0; i < 1000; i++) {
            MemberTable table = table(random);
            ByteBuf bytes = Unpooled.buffer();
            MemberFields.write(table, new FieldWriter(bytes));
            assertThat(MemberFields.read(new FieldReader(bytes, 0, bytes.readableBytes())))
                .isEqualTo(table);
          }
        });
  }

  @Test
  void aForgottenNodeNeverComesBack() {
    MemberTable table = table(member(A, 1), member(B, 1));
    MemberTable without = table.without(B);
    assertThat(without.merge(table).with(member(B, 9)).get(B)).isNull();
    assertThat(without.view()).isEqualTo(table(member(A, 7)).view());
  }

  @Test
  void aNodeIsReachedUntilAllWhoAreReachedMissIt() {
    assertThat(table(member(A, 1), member(B, 1, C), member(C, 1)).reachedFrom(B))
        .containsExactly(A, B, C);
    assertThat(table(member(A, 1, C), member(B, 1, C), member(C, 1)).reachedFrom(B))
        .containsExactly(A, B);
    assertThat(table(member(A, 1, B, C), member(B, 1), member(C, 1)).reachedFrom(A))
        .containsExactly(A);
  }

  private static MemberTable table(Member... members) {
    return MemberTable.of(List.of(members), List.of());
  }

  private static Member member(UUID id, long revision, UUID... missing) {
    return new Member(
        id,
        new Life(1, new UUID(1, 1), 1),
        revision,
        "node",
        "localhost:1",
        new TreeSet<>(List.of(missing)));
  }

  /** A table of few nodes: what is later of one of them always says the same. */
  private static MemberTable table(RandomGenerator random) {
    List<Member> members = new ArrayList<>();
    List<UUID> forgotten = new ArrayList<>();
    for (int id = 0; id < 5; id++) {
      long life = random.nextLong(1, 3);
      long revision = random.nextLong(1, 4);
      UUID missing = new UUID(0, (id + revision) % 5);
      if (random.nextInt(4) > 0) {
        members.add(
            new Member(
                new UUID(0, id),
                new Life(life, new UUID(id, life), life),
                revision,
                "n" + id,
                "host:" + revision,
                new TreeSet<>(List.of(missing))));
      } else if (random.nextInt(4) == 0) {
        forgotten.add(new UUID(0, id));
      }
    }
    return MemberTable.of(members, forgotten);
  }
}
