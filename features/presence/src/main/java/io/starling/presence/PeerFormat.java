package io.starling.presence;

import io.starling.presence.state.Member;
import io.starling.presence.state.MemberId;
import io.starling.presence.state.PeerMessage;
import io.starling.presence.state.PeerMessage.Ack;
import io.starling.presence.state.PeerMessage.Changes;
import io.starling.presence.state.PeerMessage.Hello;
import io.starling.presence.state.PeerMessage.Resend;
import io.starling.presence.state.RoomId;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The messages between nodes as lists of values. Readers ignore unknown message types and trailing
 * elements, so a later version can add both.
 *
 * <pre>
 *   ["hello"]   ["ack", messages]   ["resend"]
 *   ["changes", [[realm, topic, session, user, client id, state], ...],
 *               [[realm, topic, session], ...], needs ack]
 * </pre>
 */
final class PeerFormat {

  private PeerFormat() {}

  static List<?> write(PeerMessage message) {
    return switch (message) {
      case Hello _ -> List.of("hello");
      case Ack(long messages) -> List.of("ack", messages);
      case Resend _ -> List.of("resend");
      case Changes(List<Member> present, List<MemberId> gone, boolean needsAck) ->
          List.of(
              "changes",
              new MappedList<>(present, PeerFormat::writeMember),
              new MappedList<>(gone, PeerFormat::writeId),
              needsAck);
    };
  }

  private static List<?> writeMember(Member member) {
    RoomId room = member.room();
    return Arrays.asList(
        room.realm().text(),
        room.topic().text(),
        member.session(),
        member.user(),
        member.clientId(),
        member.state());
  }

  private static List<?> writeId(MemberId id) {
    return List.of(id.room().realm().text(), id.room().topic().text(), id.session());
  }

  /** Returns null for a message of an unknown type. */
  static @Nullable PeerMessage read(List<?> values) {
    return switch ((String) values.getFirst()) {
      case "hello" -> new Hello();
      case "ack" -> new Ack((Long) values.get(1));
      case "resend" -> new Resend();
      case "changes" ->
          new Changes(
              readAll((List<?>) values.get(1), PeerFormat::readMember),
              readAll((List<?>) values.get(2), PeerFormat::readId),
              (Boolean) values.get(3));
      default -> null;
    };
  }

  private static <T> List<T> readAll(List<?> rows, Function<List<?>, T> reader) {
    return rows.stream().map(row -> reader.apply((List<?>) row)).toList();
  }

  private static Member readMember(List<?> row) {
    return new Member(readId(row), (String) row.get(3), (String) row.get(4), (byte[]) row.get(5));
  }

  private static MemberId readId(List<?> row) {
    RoomId room = new RoomId(Uri.of((String) row.get(0)), Uri.of((String) row.get(1)));
    return new MemberId(room, (Long) row.get(2));
  }
}
