package io.starling.cluster.wire;

import io.starling.cluster.members.Member;
import io.starling.cluster.members.Member.Life;
import io.starling.cluster.members.MemberMessage;
import io.starling.cluster.members.MemberMessage.Compared;
import io.starling.cluster.members.MemberMessage.Told;
import io.starling.cluster.members.MemberTable;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The fields of a table of members, for all messages that carry one.
 *
 * <pre>
 *   message    1 table, 2 whether it is the sender's whole table; or 3 the hash of its table
 *   table      1 member, many; 2 id of a removed node, many
 *   member     1 id, 2 life, 3 revision, 4 name, 5 address, 6 id of a missing link, many
 *   life       1 number, 2 process, 3 when it started, in milliseconds since 1970
 * </pre>
 */
@SuppressWarnings("exports") // Only the cluster itself uses it.
public final class MemberFields {

  private MemberFields() {}

  /** Appends a table. */
  public static void write(MemberTable table, FieldWriter out) {
    table.members().forEach(member -> out.fields(1, fields -> write(member, fields)));
    table.forgotten().forEach(id -> out.uuid(2, id));
  }

  /** Appends a message about members. */
  static void write(MemberMessage message, FieldWriter out) {
    switch (message) {
      case Told(MemberTable table, boolean isAll) -> {
        out.fields(1, fields -> write(table, fields));
        out.integer(2, isAll ? 1 : 0);
      }
      case Compared(long hash) -> out.integer(3, hash);
    }
  }

  /** Reads a message about members. */
  static MemberMessage message(FieldReader in) {
    MemberTable table = null;
    boolean isAll = false;
    long hash = 0;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> table = read(in.fields());
        case 2 -> isAll = in.integer(1) == 1;
        case 3 -> hash = in.integer();
        default -> {}
      }
    }
    return table == null ? new Compared(hash) : new Told(table, isAll);
  }

  private static void write(Member member, FieldWriter out) {
    out.uuid(1, member.id());
    Life life = member.life();
    out.fields(
        2,
        fields -> {
          fields.integer(1, life.number());
          fields.uuid(2, life.process());
          fields.integer(3, life.startedMillis());
        });
    out.integer(3, member.revision());
    out.text(4, member.name());
    out.text(5, member.address());
    member.missing().forEach(id -> out.uuid(6, id));
  }

  /**
   * Reads a table.
   *
   * @throws WireViolation if a record lacks a required field
   */
  public static MemberTable read(FieldReader in) {
    List<Member> members = new ArrayList<>();
    List<UUID> forgotten = new ArrayList<>();
    while (in.next()) {
      switch (in.number()) {
        case 1 -> members.add(member(in.fields()));
        case 2 -> forgotten.add(in.uuid());
        default -> {}
      }
    }
    return MemberTable.of(members, forgotten);
  }

  private static Member member(FieldReader in) {
    UUID id = null;
    Life life = null;
    long revision = 0;
    String name = "";
    String address = "";
    TreeSet<UUID> missing = new TreeSet<>();
    while (in.next()) {
      switch (in.number()) {
        case 1 -> id = in.uuid();
        case 2 -> life = life(in.fields());
        case 3 -> revision = in.integer();
        case 4 -> name = in.text();
        case 5 -> address = in.text();
        case 6 -> missing.add(in.uuid());
        default -> {}
      }
    }
    if (id == null || life == null) {
      throw FieldReader.missing("a member's id and incarnation");
    }
    return new Member(id, life, revision, name, address, missing);
  }

  private static Life life(FieldReader in) {
    long number = 0;
    UUID process = null;
    long started = 0;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> number = in.integer();
        case 2 -> process = in.uuid();
        case 3 -> started = in.integer();
        default -> {}
      }
    }
    if (process == null) {
      throw FieldReader.missing("a member's process id");
    }
    return new Life(number, process, started);
  }
}
