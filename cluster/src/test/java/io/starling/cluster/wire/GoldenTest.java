package io.starling.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.cluster.members.Member;
import io.starling.cluster.members.Member.Life;
import io.starling.cluster.members.MemberMessage;
import io.starling.cluster.members.MemberTable;
import io.starling.cluster.wire.ControlMessage.ConfirmRoutes;
import io.starling.cluster.wire.ControlMessage.DiskState;
import io.starling.cluster.wire.ControlMessage.Durable;
import io.starling.cluster.wire.ControlMessage.EventsSent;
import io.starling.cluster.wire.ControlMessage.Heartbeat;
import io.starling.cluster.wire.ControlMessage.Ids;
import io.starling.cluster.wire.ControlMessage.Leaving;
import io.starling.cluster.wire.ControlMessage.ListedRoutes;
import io.starling.cluster.wire.ControlMessage.Members;
import io.starling.cluster.wire.ControlMessage.Parting;
import io.starling.cluster.wire.ControlMessage.Peer;
import io.starling.cluster.wire.ControlMessage.Peers;
import io.starling.cluster.wire.ControlMessage.RealmWanted;
import io.starling.cluster.wire.ControlMessage.RouteDigest;
import io.starling.cluster.wire.ControlMessage.RouteDigestWanted;
import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.cluster.wire.ControlMessage.RoutesConfirmed;
import io.starling.cluster.wire.ControlMessage.RoutesTold;
import io.starling.router.port.IngressWait;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Accepted;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Continued;
import io.starling.router.port.NodeMessage.Failed;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.NodeMessage.Rejected;
import io.starling.router.port.NodeMessage.Relayed;
import io.starling.router.port.NodeMessage.Released;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.NodeMessage.Yielded;
import io.starling.router.port.Rejection;
import io.starling.router.port.RelayStep;
import io.starling.router.port.Retained;
import io.starling.router.port.Route.Interest;
import io.starling.router.port.Route.Offering;
import io.starling.router.port.Told;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Discloser;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The bytes of the protocol, which every node that speaks its version has to read. The lines of
 * {@code version-11.txt} never change.
 */
class GoldenTest {

  private static final Path VERSION_11 = Path.of("src/test/resources/version-11.txt");

  private static final Uri REALM = Uri.of("com.example.realm");
  private static final Uri URI = Uri.of("com.example.uri");
  private static final long ID = 9_007_199_254_740_992L;
  private static final Passthru PASSTHRU = new Passthru("x_scheme", "cbor", "cipher", "key");

  /** The frames of one lane, in this order. */
  static List<NodeMessage> lane() {
    return List.of(
        new Published(REALM, ID, URI, Receivers.ALL, Told.NOTHING, payload(SerializerFormat.JSON)),
        new Published(
            REALM,
            1,
            URI,
            new Receivers(Set.of(1L), Set.of("a"), Set.of("b"), Set.of(2L), Set.of("c"), Set.of()),
            new Told(new Discloser(3, "authid", "authrole"), 4, PASSTHRU, Map.of("x_a", 5L)),
            payload(SerializerFormat.MSGPACK)),
        new Offered(1, REALM, 2, 3, null, Told.NOTHING, false, false, 0, Payload.EMPTY),
        new Offered(
            300,
            REALM,
            ID,
            ID,
            URI,
            new Told(new Discloser(3, null, null), -1, null, Map.of()),
            true,
            true,
            60_000,
            payload(SerializerFormat.CBOR)),
        new Continued(300, ID, true, payload(SerializerFormat.CBOR)),
        new Continued(300, ID, false, Payload.EMPTY),
        new Released(300, ID, null),
        new Released(300, ID, CancelMode.SKIP),
        new Released(300, ID, CancelMode.KILL),
        new Released(300, ID, CancelMode.KILLNOWAIT),
        new Accepted(300),
        new Rejected(1, Rejection.GONE, payload(SerializerFormat.CBOR)),
        new Rejected(2, Rejection.BUSY, Payload.EMPTY),
        new Rejected(3, Rejection.OVER_BUDGET, Payload.EMPTY),
        new Rejected(4, Rejection.DECLINED, Payload.EMPTY),
        new Rejected(5, Rejection.UNSUPPORTED, Payload.EMPTY),
        new Yielded(1, YieldOptions.DEFAULT, payload(SerializerFormat.CBOR)),
        new Yielded(1, YieldOptions.of(true, PASSTHRU), payload(SerializerFormat.CBOR)),
        new Failed(1, ErrorDetails.DEFAULT, URI, payload(SerializerFormat.CBOR)),
        new Failed(1, ErrorDetails.of(PASSTHRU), URI, Payload.EMPTY),
        new Asked(1, REALM, URI, payload(SerializerFormat.CBOR)),
        new Replied(1, null, payload(SerializerFormat.CBOR)),
        new Replied(2, URI, Payload.EMPTY),
        new Rejected(6, Rejection.UNREACHABLE, Payload.EMPTY),
        new Published(
            REALM,
            1,
            URI,
            Receivers.ALL,
            Told.NOTHING,
            new Retained(ID << 9, 60_000, ID, true),
            null,
            payload(SerializerFormat.CBOR)),
        new Published(
            REALM,
            1,
            URI,
            Receivers.ALL,
            Told.NOTHING,
            new Retained(1, 0, 0, false),
            null,
            Payload.EMPTY),
        new Relayed(65, false, RelayStep.MESSAGE, payload(SerializerFormat.CBOR)),
        new Relayed(65, true, RelayStep.LOST, Payload.EMPTY),
        new Published(
            REALM,
            1,
            URI,
            Receivers.ALL,
            Told.NOTHING,
            null,
            new IngressWait(300, 60_000),
            payload(SerializerFormat.CBOR)),
        new Published(
            REALM,
            1,
            URI,
            Receivers.ALL,
            Told.NOTHING,
            null,
            null,
            true,
            payload(SerializerFormat.CBOR)));
  }

  static List<ControlMessage> control() {
    List<ControlMessage> messages = new ArrayList<>();
    messages.add(new Heartbeat(1, 0, -1, 1_790_000_000_000L, 3, false));
    messages.add(new Heartbeat(-1, 2, 3, 1_790_000_000_000L, 1_000, false));
    messages.add(new Leaving());
    UUID id = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");
    messages.add(new Peers(List.of(new Peer("a", id, 7, List.of("[::1]:18086", "b:1")))));
    for (MatchPolicy match : MatchPolicy.choices()) {
      messages.add(new Routes(REALM, List.of(new Interest(match, URI, 5)), List.of()));
    }
    for (InvocationPolicy invoke : InvocationPolicy.values()) {
      messages.add(new Routes(REALM, List.of(), List.of(offering(invoke, Set.of()))));
    }
    // The features that the file has. Readers skip the bits of unknown ones.
    for (Feature feature :
        EnumSet.range(Feature.PROGRESSIVE_CALL_RESULTS, Feature.PAYLOAD_PASSTHRU_MODE)) {
      Set<Feature> features = EnumSet.of(feature);
      messages.add(
          new Routes(REALM, List.of(), List.of(offering(InvocationPolicy.SINGLE, features))));
    }
    messages.add(new RoutesTold());
    messages.add(new RealmWanted(REALM));
    messages.add(new Ids(id, Octets.of(new byte[] {3, 4}), true, 4095, false));
    messages.addAll(members(id));
    messages.add(new Durable(Octets.of(new byte[] {5, 6})));
    messages.add(new Parting());
    return messages;
  }

  private static List<ControlMessage> members(UUID id) {
    Member member =
        new Member(
            id,
            new Life(2, id, 1_790_000_000_000L),
            3,
            "a",
            "b:1",
            new TreeSet<>(List.of(new UUID(0, 4))));
    MemberTable table = MemberTable.of(List.of(member), List.of(new UUID(0, 6)));
    return List.of(
        new Members(new MemberMessage.Compared(-5)),
        new Members(new MemberMessage.Told(table, true)));
  }

  @Test
  void theRecordedBytesAreUnderstood() throws IOException {
    List<String> lines = Files.readAllLines(VERSION_11);
    LaneReader reader = new LaneReader();

    assertThat(frames(lines, "lane").map(in -> reader.read(in, 4, in.getInt(0))))
        .extracting(Parts::of)
        .containsExactlyElementsOf(lane().stream().map(Parts::of).toList());
    assertThat(frames(lines, "control").map(in -> ControlCodec.read(in, 4, in.getInt(0))))
        .containsExactlyElementsOf(control());
  }

  @Test
  void routeChecksKeepTheirBytes() {
    List<ControlMessage> messages =
        List.of(
            new RouteDigestWanted(List.of(Uri.of("r")), true),
            new ListedRoutes(Uri.of("r"), List.of(new Interest(MatchPolicy.EXACT, Uri.of("t"), 5))),
            new RouteDigest(2, -1, List.of(Uri.of("r"))));

    assertThat(messages)
        .map(message -> ByteBufUtil.hexDump(ControlCodec.encode(message).bytes()))
        .containsExactly(
            "850301720401",
            "860301720589808000020004000701740805",
            "87020204ffffffffffffffffff01070172");
    for (ControlMessage message : messages) {
      ByteBuf frame = Unpooled.wrappedBuffer(ControlCodec.encode(message).bytes());
      assertThat(ControlCodec.read(frame, 0, frame.readableBytes())).isEqualTo(message);
    }
  }

  @Test
  void theCountOfSentEventsKeepsItsBytes() {
    ByteBuf out = Unpooled.buffer();
    ControlCodec.write(new EventsSent(5), out);

    assertThat(ByteBufUtil.hexDump(out)).isEqualTo("000000038a0205");
    assertThat(ControlCodec.read(out, 4, 3)).isEqualTo(new EventsSent(5));
  }

  @Test
  void theStateOfADiskKeepsItsBytes() {
    ByteBuf out = Unpooled.buffer();
    ControlCodec.write(new DiskState(true), out);

    assertThat(ByteBufUtil.hexDump(out)).isEqualTo("000000038b0201");
    assertThat(ControlCodec.read(out, 4, 3)).isEqualTo(new DiskState(true));
  }

  @Test
  void routeConfirmationsKeepTheirBytes() {
    ByteBuf out = Unpooled.buffer();
    ControlCodec.write(new ConfirmRoutes(), out);
    ControlCodec.write(new RoutesConfirmed(), out);

    assertThat(ByteBufUtil.hexDump(out)).isEqualTo("00000001830000000184");
    assertThat(ControlCodec.read(out, 4, 1)).isEqualTo(new ConfirmRoutes());
    assertThat(ControlCodec.read(out, 9, 1)).isEqualTo(new RoutesConfirmed());
  }

  @Test
  void theRecordedBytesAreWritten() throws IOException {
    LaneWriter writer = new LaneWriter();
    List<String> lines = write(lane(), writer);
    for (ControlMessage message : control()) {
      ByteBuf out = Unpooled.buffer();
      ControlCodec.write(message, out);
      lines.add("control " + ByteBufUtil.hexDump(out));
    }

    assertThat(lines).isEqualTo(Files.readAllLines(VERSION_11));
  }

  private static List<String> write(List<NodeMessage> messages, LaneWriter writer) {
    List<String> lines = new ArrayList<>();
    for (NodeMessage message : messages) {
      ByteBuf out = Unpooled.buffer();
      writer.write(message, out);
      lines.add("lane " + ByteBufUtil.hexDump(out));
    }
    return lines;
  }

  private static Stream<ByteBuf> frames(List<String> lines, String plane) {
    return lines.stream()
        .filter(line -> line.startsWith(plane + " "))
        .map(line -> line.substring(plane.length() + 1))
        .map(hex -> Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex)));
  }

  private static Offering offering(InvocationPolicy invoke, Set<Feature> features) {
    boolean odd = features.isEmpty();
    RegisterOptions options =
        RegisterOptions.DEFAULT.withInvoke(invoke).withDiscloseCaller(odd).withForwardTimeout(!odd);
    return new Offering(URI, options, 6, 7, 8, ID, features);
  }

  private static Payload payload(SerializerFormat format) {
    byte[] bytes = "[1]{\"a\":2}".getBytes(StandardCharsets.UTF_8);
    return new EncodedPayload(format, Unpooled.wrappedBuffer(bytes), 0, 3, 3, 7);
  }
}
