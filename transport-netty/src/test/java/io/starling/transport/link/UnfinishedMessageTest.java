package io.starling.transport.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.transport.http.HttpPipeline;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpService;
import io.starling.transport.http.HttpSettings;
import io.starling.transport.limits.ReceiveLimits;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.SerializerFormat;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients can cost that send messages in part. */
class UnfinishedMessageTest {

  private static final String HELLO = "[1,\"realm1\",{\"roles\":{\"publisher\":{}}}]";
  private static final int HELLO_SIZE = 10_000;
  private static final int ROOM = 200_000;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final EmbeddedNode node = new EmbeddedNode(new ReceiveLimits(HELLO_SIZE, ROOM, PATIENCE));
  private final EmbeddedChannel other = new EmbeddedChannel();

  @AfterEach
  void nothingLeaks() {
    other.finishAndReleaseAll();
    node.channel.finishAndReleaseAll();
    assertThat(budget().taken()).isZero();
    node.close();
  }

  private ReceiveBudget budget() {
    return node.loop.settings().receiving();
  }

  /** Takes all the room there is, as clients of another loop would. */
  private void fill() {
    budget().take(ROOM + 1);
  }

  private void clear() {
    budget().take(-ROOM - 1);
  }

  private void connect(EmbeddedChannel channel, boolean webSocket) {
    if (webSocket) {
      WebSocketLink link =
          new WebSocketLink(
              node.loop,
              channel,
              new WebSocketTerms(
                  SerializerFormat.JSON, false, WebSocketTerms.Compression.NONE, 1024, 1024));
      channel.pipeline().addLast(link);
      link.begin(EmbeddedNode.entrance(false).arrival(channel), Map.of());
    } else {
      channel
          .pipeline()
          .addLast(new RawSocketLink(node.loop, channel, EmbeddedNode.entrance(false)));
      read(channel, new byte[] {0x7F, (byte) 0xF1, 0, 0});
    }
  }

  private void join(EmbeddedChannel channel, boolean webSocket) {
    connect(channel, webSocket);
    read(channel, frame(HELLO, webSocket));
    assertThat(written(channel)).contains("[2,");
  }

  private void read(EmbeddedChannel channel, byte[] octets) {
    channel.writeInbound(Unpooled.directBuffer(octets.length).writeBytes(octets));
    node.channel.runPendingTasks();
  }

  private static String written(EmbeddedChannel channel) {
    StringBuilder all = new StringBuilder();
    for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
      all.append(out.toString(StandardCharsets.ISO_8859_1));
      out.release();
    }
    return all.toString();
  }

  private static byte[] frame(String message, boolean webSocket) {
    byte[] octets = message.getBytes(StandardCharsets.UTF_8);
    ByteBuf out = Unpooled.buffer();
    if (!webSocket) {
      out.writeInt(octets.length);
    } else if (octets.length < 126) {
      out.writeByte(0x81).writeByte(0x80 | octets.length).writeInt(0);
    } else {
      out.writeByte(0x81).writeByte(0xFF).writeLong(octets.length).writeInt(0);
    }
    out.writeBytes(octets);
    return Arrays.copyOf(out.array(), out.writerIndex());
  }

  private static byte[] publish(int size, boolean webSocket) {
    return frame("[16,1,{\"acknowledge\":true},\"a.b\",[\"" + "x".repeat(size) + "\"]]", webSocket);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void beforeALoginMessagesAreShortAndTheAbortNamesTheKey(boolean webSocket) {
    connect(node.channel, webSocket);

    read(node.channel, Arrays.copyOf(publish(HELLO_SIZE, webSocket), 100));

    assertThat(written(node.channel))
        .contains("[3,", "wamp.error.payload_size_exceeded", "10000 bytes: limits.hello-size");
    assertThat(node.loop.counters().get(TransportCounter.MESSAGES_TOO_LONG)).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void afterALoginMessagesMayBeLong(boolean webSocket) {
    join(node.channel, webSocket);
    byte[] message = publish(3 * HELLO_SIZE, webSocket);

    read(node.channel, Arrays.copyOf(message, HELLO_SIZE));
    assertThat(budget().taken()).isGreaterThan(HELLO_SIZE / 2);
    read(node.channel, Arrays.copyOfRange(message, HELLO_SIZE, message.length));

    assertThat(written(node.channel)).contains("[17,1,");
    assertThat(budget().taken()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutRoomWhoHasNotLoggedInIsRefused(boolean webSocket) {
    fill();
    connect(node.channel, webSocket);

    read(node.channel, Arrays.copyOf(frame(" ".repeat(9_000) + HELLO, webSocket), 8_500));

    assertThat(written(node.channel)).doesNotContain("[3,");
    assertThat(node.channel.isOpen()).isFalse();
    assertThat(node.loop.counters().get(TransportCounter.UNFINISHED_REFUSED)).isOne();
    clear();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shortMessagesHaveRoomWhenLongOnesHaveTakenAll(boolean webSocket) {
    fill();
    connect(node.channel, webSocket);
    byte[] hello = frame(HELLO, webSocket);

    read(node.channel, Arrays.copyOf(hello, 30));
    read(node.channel, Arrays.copyOfRange(hello, 30, hello.length));

    assertThat(written(node.channel)).contains("[2,");
    clear();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutRoomOneClientGoesOnAndOthersWaitForIt(boolean webSocket) {
    join(node.channel, webSocket);
    join(other, webSocket);
    byte[] message = publish(3 * HELLO_SIZE, webSocket);
    fill();

    for (EmbeddedChannel channel : List.of(node.channel, other)) {
      read(channel, Arrays.copyOf(message, HELLO_SIZE));
    }
    assertThat(node.channel.config().isAutoRead()).isTrue();
    assertThat(other.config().isAutoRead()).isFalse();
    assertThat(node.loop.counters().get(TransportCounter.UNFINISHED_DELAYED)).isOne();

    read(node.channel, Arrays.copyOfRange(message, HELLO_SIZE, message.length));
    assertThat(other.config().isAutoRead()).isTrue();
    read(other, Arrays.copyOfRange(message, HELLO_SIZE, message.length));
    assertThat(written(other)).contains("[17,1,");
    clear();
  }

  @Test
  void clientsGoOnWhenThereIsRoomAgain() {
    join(node.channel, false);
    join(other, false);
    fill();
    for (EmbeddedChannel channel : List.of(node.channel, other)) {
      read(channel, Arrays.copyOf(publish(HELLO_SIZE, false), 9000));
    }
    assertThat(other.config().isAutoRead()).isFalse();

    clear();
    node.loop.roomQueue().callNext();

    assertThat(other.config().isAutoRead()).isTrue();
  }

  @Test
  void withTwiceAsMuchAsThereIsRoomForEverybodyIsRefused() {
    join(node.channel, false);
    fill();
    fill();

    read(node.channel, Arrays.copyOf(publish(HELLO_SIZE, false), 1000));

    assertThat(written(node.channel)).contains("[3,", "limits.unfinished-size");
    clear();
    clear();
  }

  @Test
  void messageThatDoesNotGoOnEndsItsConnection() {
    join(node.channel, true);
    byte[] message = publish(HELLO_SIZE, true);
    long begun = System.nanoTime();
    read(node.channel, Arrays.copyOf(message, 1000));

    node.loop.core().advance(begun + PATIENCE.toNanos() / 2);
    node.channel.runPendingTasks();
    assertThat(written(node.channel)).isEmpty();

    node.loop.core().advance(begun + PATIENCE.toNanos() * 2);
    node.channel.runPendingTasks();
    assertThat(written(node.channel))
        .contains("[3,", "wamp.error.timeout", "limits.unfinished-timeout");
    assertThat(node.loop.counters().get(TransportCounter.UNFINISHED_STALLED)).isOne();
  }

  @Test
  void theBeginningOfARequestHoldsNoMoreThanWasSent() {
    HttpPipeline.install(
        node.loop,
        node.channel,
        EmbeddedNode.entrance(false),
        new HttpService(HttpSettings.DEFAULT, new HttpRoutes(), new AddressLimit(1, false)));
    ByteBuf read = Unpooled.directBuffer(64 << 10);
    ByteBufUtil.writeAscii(read, "GET / HT");

    node.channel.writeInbound(read);

    assertThat(read.refCnt()).isZero();
  }
}
