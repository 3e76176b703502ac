package io.starling.presence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.presence.state.Member;
import io.starling.presence.state.MemberId;
import io.starling.presence.state.Page;
import io.starling.presence.state.PeerMessage;
import io.starling.presence.state.RoomId;
import io.starling.presence.state.User;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.uri.Uri;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FormatsTest {

  private static final MemberId ID = new MemberId(new RoomId(Uri.of("shop#2"), Uri.of("a.b")), 7);

  private final ValueCodec cbor = new ValueCodec(SerializerFormat.CBOR);

  @Test
  void peerMessagesSurviveTheWire() {
    List<Member> members =
        List.of(new Member(ID, "é", null, new byte[] {1}), new Member(ID, "b", "c", new byte[0]));
    for (PeerMessage message :
        List.of(
            new PeerMessage.Hello(),
            new PeerMessage.Ack(3),
            new PeerMessage.Resend(),
            new PeerMessage.Changes(members, List.of(ID), false))) {
      List<?> received =
          (List<?>) cbor.read(cbor.write(PeerFormat.write(message)), new ValueBound());
      assertThat(PeerFormat.read(received)).isEqualTo(message);
    }
  }

  @Test
  void aLaterVersionCanAddMessagesAndFields() {
    assertThat(PeerFormat.read(List.of("digest", 5L))).isNull();
    assertThat(
            PeerFormat.read(
                List.of(
                    "changes",
                    List.of(),
                    List.of(List.of("shop#2", "a.b", 7L, "new")),
                    true,
                    "new")))
        .isEqualTo(new PeerMessage.Changes(List.of(), List.of(ID), true));
  }

  @Test
  void aStateKeepsItsValuesForAJsonWatcher() {
    List<?> values =
        Arrays.asList(1L << 31, 1L << 53, 12345678.5, new byte[] {1}, null, List.of(), "a\0é");
    byte[] state = ClientFormat.encodeState(Map.of("v", values), 1024);
    User user = new User("alice", List.of(new Member(ID, "alice", "lamp-1", state)));
    ValueCodec json = new ValueCodec(SerializerFormat.JSON);

    byte[] page = json.write(ClientFormat.page(new Page(9, 1, List.of(user), null)));

    assertThat(new String(page, UTF_8))
        .isEqualTo(
            "{\"version\":9,\"count\":1,\"users\":[{\"user\":\"alice\",\"sessions\":[{\"session\":7,"
                + "\"client_id\":\"lamp-1\",\"state\":{\"v\":%s}}]}],\"next\":null}",
            new String(json.write(values), UTF_8));
  }

  @Test
  void aStateThatWouldBreakAWatcherIsRefused() {
    Object nested = Map.of();
    for (int depth = 0; depth < 17; depth++) {
      nested = Map.of("a", nested);
    }
    Map.of(
            nested,
            "nested more than 16 levels",
            Map.of("x", List.of(BigInteger.TEN.pow(400))),
            "beyond 64 bits",
            Map.of("x", "\0text"),
            "JSON clients cannot receive",
            Map.of("x", "y".repeat(1024)),
            "presence.state-size allows 1024",
            "online",
            "must be a dictionary")
        .forEach(
            (state, reason) ->
                assertThatThrownBy(() -> ClientFormat.encodeState(state, 1024))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(reason));
  }
}
