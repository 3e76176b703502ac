package io.starling.transport.link;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How links share a loop on whose clock each message takes a fixed time. */
@ParameterizedClass(name = "WebSocket: {0}")
@ValueSource(booleans = {false, true})
class TurnsTest {

  private static final int PER_ROUND = 100;
  private static final int BURST = 200;
  private static final List<Integer> ALL = IntStream.rangeClosed(1, BURST).boxed().toList();

  private final boolean isWebSocket;
  private final EmbeddedNode node = new EmbeddedNode();
  private final ReceiveBudget memory = node.loop.settings().receiving();
  private final List<EmbeddedChannel> clients = new ArrayList<>();

  TurnsTest(boolean isWebSocket) {
    this.isWebSocket = isWebSocket;
    node.perMessage = Duration.ofNanos(LoopBudget.READ_NANOS / PER_ROUND);
  }

  @AfterEach
  void nothingLeaks() {
    clients.forEach(EmbeddedChannel::finishAndReleaseAll);
    node.close();
    assertThat(memory.taken()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 50, 10_000})
  void aBurstTakesSeveralRoundsAndKeepsItsOrderHoweverItIsSplit(int partSize) {
    EmbeddedChannel busy = join();

    assertThat(read(busy, publications(BURST), partSize))
        .isBetween(PER_ROUND, PER_ROUND + Stopwatch.STRIDE_MAX);
    assertThat(busy.config().isAutoRead()).isFalse();

    assertThat(received(busy, "\\[17,(\\d+),")).isEqualTo(ALL);
    assertThat(busy.config().isAutoRead()).isTrue();
  }

  @Test
  void aQuietClientIsAnsweredBeforeTheWaitingOnesContinue() {
    EmbeddedChannel subscriber = subscriber();
    EmbeddedChannel busy = join();
    EmbeddedChannel quiet = join();

    read(busy, publications(BURST));
    read(quiet, frame("[16,1,{},\"topic\",[0]]"));

    assertThat(events(subscriber).indexOf(0)).isBetween(1, PER_ROUND + 1);
  }

  @Test
  void aShortBurstDoesNotWaitForTheEndOfALongOne() {
    EmbeddedChannel subscriber = subscriber();
    EmbeddedChannel first = join();
    EmbeddedChannel second = join();

    read(first, publications(BURST));
    assertThat(read(second, publications(5))).isOne();

    assertThat(events(subscriber).lastIndexOf(5)).isLessThan(PER_ROUND + 20);
  }

  @Test
  void aClientWithOneExpensiveMessageAtATimeIsNotQuiet() {
    node.perMessage = Duration.ofNanos(2 * LoopBudget.READ_NANOS);
    EmbeddedChannel first = join();
    EmbeddedChannel second = join();

    assertThat(read(first, publications(1))).isOne();
    assertThat(read(second, publications(1))).isZero();

    assertThat(received(second, "\\[17,(\\d+),")).containsExactly(1);
  }

  @Test
  void manyQuietClientsWithExpensiveMessagesDelayOnlyTheirOwnRealm() {
    List<EmbeddedChannel> crowd = Stream.generate(this::join).limit(40).toList();
    EmbeddedChannel later = join();
    EmbeddedChannel stranger = join("realm2");
    node.perMessage = Duration.ofNanos(2 * LoopBudget.READ_NANOS);

    assertThat(crowd.stream().mapToInt(client -> read(client, publications(1))).sum()).isEqualTo(3);
    assertThat(read(stranger, publications(1))).isOne();

    crowd.forEach(client -> assertThat(received(client, "\\[17,(\\d+),")).containsExactly(1));
    read(stranger, publications(2));
    assertThat(read(later, publications(1))).as("in a later round").isOne();
  }

  @Test
  void realmsTakeTurnsHoweverManyOfTheirClientsWait() {
    List<EmbeddedChannel> crowd = Stream.generate(this::join).limit(40).toList();
    EmbeddedChannel stranger = join("realm2");
    node.perMessage = Duration.ofNanos(2 * LoopBudget.READ_NANOS);
    crowd.forEach(client -> read(client, publications(2)));
    assertThat(read(stranger, publications(2))).isOne();
    long before = handled();
    List<Long> handledAtReplies = new ArrayList<>();
    stranger
        .pipeline()
        .addFirst(
            new ChannelOutboundHandlerAdapter() {
              @Override
              public void flush(ChannelHandlerContext context) {
                handledAtReplies.add(handled() - before);
                context.flush();
              }
            });

    assertThat(received(stranger, "\\[17,(\\d+),")).containsExactly(1, 2);
    assertThat(handledAtReplies.getLast()).isEqualTo(2);
  }

  @Test
  void aBatchForManySubscribersIsNotSplit() {
    for (int i = 0; i < 100; i++) {
      subscriber();
    }

    assertThat(read(join(), publications(PER_ROUND + 10))).isEqualTo(PER_ROUND + 10);
  }

  @ParameterizedTest
  @ValueSource(strings = {"close", "half-close", "reset"})
  void aClientThatLeavesWhileItWaitsLosesNothing(String how) {
    EmbeddedChannel subscriber = subscriber();
    EmbeddedChannel busy = join();
    read(busy, publications(BURST));

    switch (how) {
      case "close" -> busy.close();
      case "reset" -> busy.pipeline().fireExceptionCaught(new IOException(how));
      default -> busy.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    }
    busy.runPendingTasks();

    assertThat(events(subscriber)).isEqualTo(ALL);
    busy.runPendingTasks();
    assertThat(node.loop.core().connections()).isOne();
  }

  @Test
  void aSessionEndsInTheTurnThatClosesItsConnection() {
    ChannelPipeline pipeline = join().pipeline();
    pipeline.addFirst(
        new ChannelInboundHandlerAdapter() {
          @Override
          public void channelInactive(ChannelHandlerContext context) {
            // A real channel reports this only after the turn.
          }
        });

    pipeline.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);

    assertThat(node.loop.core().connections()).isZero();
  }

  @Test
  void inputDoesNotWaitWithoutMemoryForIt() {
    EmbeddedChannel busy = join();
    long others = memory.limits().unfinishedMax() / 2 - 500;
    memory.take(others);

    read(busy, publications(BURST), 100);

    memory.take(-others);
    assertThat(memory.taken()).isLessThan(600);
    assertThat(received(busy, "\\[17,(\\d+),")).isEqualTo(ALL);
  }

  private EmbeddedChannel join() {
    return join("realm1");
  }

  private EmbeddedChannel join(String realm) {
    EmbeddedChannel channel = new EmbeddedChannel();
    clients.add(channel);
    ListenerContext listener = EmbeddedNode.entrance(false);
    if (isWebSocket) {
      var terms =
          new WebSocketTerms(SerializerFormat.JSON, false, WebSocketTerms.Compression.NONE, 0, 0);
      WebSocketLink link = new WebSocketLink(node.loop, channel, terms);
      channel.pipeline().addLast(link);
      link.begin(listener.arrival(channel), Map.of());
    } else {
      channel.pipeline().addLast(new RawSocketLink(node.loop, channel, listener));
      read(channel, ByteBufUtil.decodeHexDump("7ff10000"));
    }
    read(channel, frame("[1,\"" + realm + "\",{\"roles\":{\"publisher\":{},\"subscriber\":{}}}]"));
    node.channel.runPendingTasks();
    return channel;
  }

  private EmbeddedChannel subscriber() {
    EmbeddedChannel channel = join();
    read(channel, frame("[32,1,{},\"topic\"]"));
    node.channel.runPendingTasks();
    return channel;
  }

  private byte[] frame(String message) {
    ByteBuf out = Unpooled.buffer();
    if (isWebSocket) {
      out.writeByte(0x81).writeByte(0x80 | message.length()).writeInt(0);
    } else {
      out.writeInt(message.length());
    }
    return ByteBufUtil.getBytes(out.writeBytes(message.getBytes(ISO_8859_1)));
  }

  private byte[] publications(int count) {
    ByteBuf all = Unpooled.buffer();
    for (int i = 1; i <= count; i++) {
      all.writeBytes(frame("[16," + i + ",{\"acknowledge\":true},\"topic\",[" + i + "]]"));
    }
    return ByteBufUtil.getBytes(all);
  }

  private int read(EmbeddedChannel channel, byte[] bytes) {
    return read(channel, bytes, bytes.length);
  }

  /** Returns the number of messages that were handled at once. The round does not end. */
  private int read(EmbeddedChannel channel, byte[] bytes, int partSize) {
    long before = handled();
    ChannelPipeline pipeline = channel.pipeline();
    for (int at = 0; at < bytes.length; at += partSize) {
      int size = Math.min(partSize, bytes.length - at);
      pipeline.fireChannelRead(node.loop.newBuffer(size).writeBytes(bytes, at, size));
    }
    pipeline.fireChannelReadComplete();
    return (int) (handled() - before);
  }

  private long handled() {
    return node.loop.counters().get(TransportCounter.FRAMES_IN);
  }

  private List<Integer> events(EmbeddedChannel subscriber) {
    return received(subscriber, ",\\[(\\d+)]]");
  }

  /** Runs all rounds, and returns the numbers that a pattern finds in a client's output. */
  private List<Integer> received(EmbeddedChannel channel, String pattern) {
    node.channel.runPendingTasks();
    StringBuilder all = new StringBuilder();
    for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
      all.append(out.toString(ISO_8859_1));
      out.release();
    }
    return Pattern.compile(pattern)
        .matcher(all)
        .results()
        .map(match -> Integer.valueOf(match.group(1)))
        .toList();
  }
}
