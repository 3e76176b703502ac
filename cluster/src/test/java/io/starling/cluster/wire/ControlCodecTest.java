package io.starling.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.cluster.liveness.Suspicion;
import io.starling.cluster.relay.Parcel;
import io.starling.cluster.wire.ControlMessage.Durable;
import io.starling.cluster.wire.ControlMessage.Forwarded;
import io.starling.cluster.wire.ControlMessage.Heartbeat;
import io.starling.cluster.wire.ControlMessage.Ids;
import io.starling.cluster.wire.ControlMessage.Leaving;
import io.starling.cluster.wire.ControlMessage.Peer;
import io.starling.cluster.wire.ControlMessage.Peers;
import io.starling.cluster.wire.ControlMessage.RealmWanted;
import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.cluster.wire.ControlMessage.RoutesTold;
import io.starling.cluster.wire.ControlMessage.Suspects;
import io.starling.testing.Seeds;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ControlCodecTest {

  @Test
  void messagesOfAllFormsComeBackAsTheyWere() {
    Seeds.check(
        random -> {
          for (int i = 0; i < 2_000; i++) {
            ControlMessage message = message(random);
            assertThat(read(write(message))).isEqualTo(message);
          }
        });
  }

  @Test
  void whatIdsAreMadeWithIsReadAsWritten() {
    Ids ids = new Ids(new UUID(1, 2), Octets.of(new byte[] {3, 4}), true, 4095, false);

    assertThat(read(write(ids))).isEqualTo(ids);
  }

  @Test
  void fieldsThatOnlyLaterVersionsKnowAreSkipped() {
    ByteBuf frame = write(new Leaving());
    FieldWriter later = new FieldWriter(frame);
    later.integer(7, -1);
    later.fields(3000, fields -> fields.text(1, "new"));

    assertThat(read(frame)).isEqualTo(new Leaving());
  }

  @Test
  void typesThatMayBeIgnoredAreAndOthersEndTheLink() {
    assertThat(read(frame("80 00"))).isNull();
    assertThatThrownBy(() -> read(frame("7f")))
        .isInstanceOf(WireViolation.class)
        .hasMessage("expected a control message, found type 127");
  }

  @Test
  void bytesThatWereChangedAreReadOrRefusedAsViolation() {
    Seeds.check(
        random -> {
          for (int i = 0; i < 20_000; i++) {
            ByteBuf frame = write(message(random));
            int body = frame.writerIndex() - Integer.BYTES;
            for (int change = random.nextInt(4); change > 0; change--) {
              frame.setByte(Integer.BYTES + random.nextInt(body), random.nextInt(256));
            }
            frame.writerIndex(frame.writerIndex() - random.nextInt(body + 1));
            try {
              read(frame);
            } catch (WireViolation violation) {
              assertThat(violation.text()).contains("expected", "found");
            }
          }
        });
  }

  static ControlMessage message(RandomGenerator random) {
    RandomRoutes routes = new RandomRoutes(random);
    return switch (random.nextInt(9)) {
      case 8 -> new Forwarded(Stream.generate(() -> parcel(random)).limit(4).toList());
      case 7 -> new Suspects(List.of(new Suspicion(new UUID(2, 3), random.nextLong())));
      case 6 -> new Durable(Octets.random(random.nextInt(100), random));
      case 0 -> beat(random);
      case 1 -> new Leaving();
      case 2 -> new Peers(Stream.generate(() -> peer(random)).limit(random.nextInt(5)).toList());
      case 3 -> new Routes(Uri.of("realm" + random.nextInt(9)), routes.list(5), routes.list(5));
      case 4 -> new RoutesTold();
      default -> new RealmWanted(Uri.of("realm" + random.nextInt(9)));
    };
  }

  private static Heartbeat beat(RandomGenerator random) {
    boolean answer = random.nextBoolean();
    return new Heartbeat(
        random.nextLong(),
        answer ? random.nextLong() : 0,
        answer ? random.nextLong(1L << 40) : -1,
        random.nextLong(1L << 45),
        random.nextInt(1_000_000),
        random.nextBoolean());
  }

  private static Parcel<Octets> parcel(RandomGenerator random) {
    Parcel.Kind kind = Parcel.Kind.values()[random.nextInt(Parcel.Kind.values().length)];
    List<UUID> path = List.of(new UUID(random.nextLong(), 1), new UUID(2, 3), new UUID(4, 5));
    Octets content = kind == Parcel.Kind.MESSAGE ? Octets.random(random.nextInt(2), random) : null;
    return new Parcel<>(kind, random.nextLong(), path, random.nextInt(300), 7, content);
  }

  private static Peer peer(RandomGenerator random) {
    return new Peer(
        "node " + random.nextInt(9),
        new UUID(random.nextLong(), random.nextLong()),
        random.nextInt(100),
        random.nextBoolean() ? List.of() : List.of("10.0.0.1:18086", "[::1]:18086"));
  }

  private static ByteBuf write(ControlMessage message) {
    ByteBuf out = Unpooled.buffer();
    ControlCodec.write(message, out);
    assertThat(out.getInt(0)).isEqualTo(out.readableBytes() - Integer.BYTES);
    return out;
  }

  private static ByteBuf frame(String body) {
    byte[] bytes = ByteBufUtil.decodeHexDump(body.replace(" ", ""));
    return Unpooled.buffer().writeInt(bytes.length).writeBytes(bytes);
  }

  private static ControlMessage read(ByteBuf frame) {
    return ControlCodec.read(frame, Integer.BYTES, frame.writerIndex() - Integer.BYTES);
  }
}
