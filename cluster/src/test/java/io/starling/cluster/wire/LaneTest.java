package io.starling.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.util.IllegalReferenceCountException;
import io.starling.router.heap.HeapSize;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Accepted;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.NodeMessage.Yielded;
import io.starling.router.port.Told;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import io.starling.wamp.message.DeferredPayload;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

@FullTier
class LaneTest {

  private static final Uri REALM = Uri.of("realm1");

  private final LaneWriter writer = new LaneWriter();
  private final LaneReader reader = new LaneReader();

  @Test
  void messagesOfAllFormsComeBackAsTheyWere() {
    Seeds.check(
        random -> {
          RandomMessages messages = new RandomMessages(random);
          for (int i = 0; i < 500; i++) {
            List<NodeMessage> sent = new ArrayList<>();
            ByteBuf out = buffer(random);
            for (int size = random.nextInt(1, 40); size > 0; size--) {
              sent.add(messages.next());
              writer.write(sent.getLast(), out);
            }
            assertThat(received(out).stream().map(Parts::of))
                .containsExactlyElementsOf(sent.stream().map(Parts::of).toList());
            out.release();
          }
        });
  }

  @Test
  void theSameNameIsTheSameObjectAndSpeltOnce() {
    ByteBuf out = Unpooled.buffer();
    writer.write(published("com.example.topic"), out);
    int first = out.writerIndex();
    writer.write(published("com.example.topic"), out);

    List<NodeMessage> received = received(out);

    assertThat(((Published) received.get(1)).topic())
        .isSameAs(((Published) received.get(0)).topic());
    assertThat(out.writerIndex() - first).isEqualTo(4 + 2 + 2 + 8 + 2 + 1);
  }

  @Test
  void aNameThatEachMessageHasStaysKnownAmongManyOthers() {
    ByteBuf out = Unpooled.buffer();
    for (int i = 0; i < 50_000; i++) {
      writer.write(published("topic." + i), out);
    }

    List<NodeMessage> received = received(out);

    assertThat(received).extracting(m -> ((Published) m).realm()).containsOnly(REALM);
    assertThat(received.stream().map(m -> System.identityHashCode(((Published) m).realm())))
        .containsOnly(System.identityHashCode(((Published) received.getFirst()).realm()));
  }

  @Test
  void whatARouterSaysItselfArrivesAsCbor() {
    Payload said = Payload.of(List.of("a", 1L, List.of()), Map.of("key", Map.of("b", 2.5)));
    ByteBuf out = Unpooled.buffer();
    writer.write(new Replied(7, null, said), out);

    EncodedPayload payload = (EncodedPayload) received(out).getFirst().payload();

    Serializer cbor = new Serializers().of(SerializerFormat.CBOR);
    assertThat(payload.format()).isEqualTo(SerializerFormat.CBOR);
    assertThat(cbor.args(payload)).isEqualTo(List.of("a", 1L, List.of()));
    assertThat(cbor.kwargs(payload)).isEqualTo(Map.of("key", Map.of("b", 2.5)));
  }

  @Test
  void aMessageThatCannotBeWrittenLeavesNothingBehind() {
    ByteBuf out = Unpooled.buffer();
    Payload wrong = Payload.of(new Object());
    Uri procedure = Uri.of("com.example.procedure");
    assertThatThrownBy(() -> writer.write(new Asked(1, REALM, procedure, wrong), out))
        .isInstanceOf(IllegalArgumentException.class);

    writer.write(new Asked(1, REALM, procedure, Payload.EMPTY), out);

    assertThat(received(out)).containsExactly(new Asked(1, REALM, procedure, Payload.EMPTY));
  }

  @Test
  void aPayloadBorrowsTheBufferThatWasReceived() {
    ByteBuf out = PooledByteBufAllocator.DEFAULT.directBuffer();
    ByteBuf args = Unpooled.wrappedBuffer(new byte[] {(byte) 0x81, 1});
    Payload payload = new EncodedPayload(SerializerFormat.CBOR, args, 0, 2, 2, 0);
    writer.write(new Yielded(1, YieldOptions.DEFAULT, payload), out);

    Payload received = received(out).getFirst().payload();
    assertThat(out.refCnt()).isEqualTo(1);
    received.retain();
    out.release();
    assertThat(((EncodedPayload) received.onHeap()).buffer()).isEqualTo(args);
    received.release();

    assertThatThrownBy(received::onHeap).isInstanceOf(IllegalReferenceCountException.class);
  }

  @Test
  void deferredPayloadIsFramedByItsConvertedLength() {
    ByteBuf args = Unpooled.wrappedBuffer(new byte[] {(byte) 0x81, 0x61, 'x'});
    Payload payload =
        new DeferredPayload() {
          @Override
          public int size() {
            return 1;
          }

          @Override
          protected EncodedPayload convert() {
            return new EncodedPayload(SerializerFormat.CBOR, args, 0, 3, 3, 0);
          }
        };
    ByteBuf out = Unpooled.buffer();

    writer.write(new Yielded(1, YieldOptions.DEFAULT, payload), out);

    Payload received = received(out).getFirst().payload();
    assertThat(((EncodedPayload) received.onHeap()).buffer()).isEqualTo(args);
  }

  @Test
  void typesThatMayBeIgnoredAreAndOthersEndTheLink() {
    assertThat(read("80")).isNull();
    assertThat(read("ff 01 02")).isNull();
    assertThatThrownBy(() -> read("7f 00"))
        .isInstanceOf(WireViolation.class)
        .hasMessage("expected a call or an event, found type 127");
  }

  @Test
  void whatIsWrongIsSaid() {
    assertThat(read("05 00 01 00")).isEqualTo(new Accepted(1));
    assertViolation("", "expected the rest of a message, found the end of its frame");
    assertViolation("05 00 01", "expected the rest of a message, found the end of its frame");
    assertViolation("05 01 01 00", "expected only the flags 0x0, found 0x1");
    assertViolation("05 00 01 01 01 00 80", "expected no payload, found one");
    assertViolation("05 00 01 00 00", "expected a payload of 1 bytes, found one of 0");
    assertViolation("07 00 01 04 01 00 80", "expected a known payload format, found 4");
    assertViolation("07 00 01 01 7f 00 80", "expected a length of at most 2, found 127");
    assertViolation("06 00 01 09 00", "expected a code from 0 to 8 for Rejection, found 9");
    assertViolation("09 00 01 00 07", "expected a name, found slot 7, which is empty");
    assertViolation("09 00 01 30 00", "expected a valid name slot, found 12288");
    assertViolation("09 00 01 10 07 01 ff", "expected a name in UTF-8, found other bytes");
  }

  private void assertViolation(String frame, String text) {
    assertThatThrownBy(() -> read(frame)).isInstanceOf(WireViolation.class).hasMessage(text);
  }

  private NodeMessage read(String frame) {
    ByteBuf in = Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(frame.replace(" ", "")));
    return reader.read(in, 0, in.readableBytes());
  }

  /** Each connection, history and realm has its own writer, and no memory account covers it. */
  @Test
  void aLargeValueLeavesNoLargeBufferInTheWriter() {
    String large = "x".repeat(200_000);
    ByteBuf out = Unpooled.buffer();

    writer.write(new Replied(7, null, Payload.of(large)), out);

    assertThat(out.readableBytes()).isGreaterThan(large.length());
    assertThat(HeapSize.ofGraph(writer, Long.MAX_VALUE)).isLessThan(large.length());
  }

  private static Published published(String topic) {
    return new Published(REALM, 1, Uri.of(topic), Receivers.ALL, Told.NOTHING, Payload.EMPTY);
  }

  private static ByteBuf buffer(RandomGenerator random) {
    ByteBuf buffer = random.nextBoolean() ? Unpooled.buffer(16) : Unpooled.directBuffer(16);
    return buffer.writeZero(random.nextInt(5)).readerIndex(buffer.writerIndex());
  }

  /** Reads all frames of a buffer. */
  private List<NodeMessage> received(ByteBuf in) {
    List<NodeMessage> messages = new ArrayList<>();
    int index = in.readerIndex();
    while (index < in.writerIndex()) {
      int length = in.getInt(index);
      messages.add(reader.read(in, index + Integer.BYTES, length));
      index += Integer.BYTES + length;
    }
    return messages;
  }
}
