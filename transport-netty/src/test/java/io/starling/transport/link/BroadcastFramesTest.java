package io.starling.transport.link;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.router.Router;
import io.starling.router.port.Counter;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.transport.link.WebSocketTerms.Compression;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Events for a crowd of WebSocket clients on one loop: their encodings, memory and failures. */
class BroadcastFramesTest {

  /** The router sends a small event in slices to so many subscribers. */
  private static final int SLICED_CROWD = 5_000;

  private static final int KIB = 1 << 10;
  private static final List<Integer> SIZES = List.of(5, 200, 3 * KIB, 12 * KIB, 40 * KIB, 60 * KIB);

  private final MeteredAllocator allocator = new MeteredAllocator();
  private final Serializers serializers = new Serializers();
  private final EmbeddedChannel home = new EmbeddedChannel();
  private final NettyLoop loop = startLoop();
  private final List<Tab> tabs = new ArrayList<>();
  private final Tab publisher = new Tab(SerializerFormat.JSON, Compression.NONE, false);

  /** Clients with equal bytes share the work of decoding them. */
  private final Map<ByteBuf, List<String>> decoded = new HashMap<>();

  private int encodings;

  private NettyLoop startLoop() {
    Router router =
        new Router(
            Limits.DEFAULT,
            Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(Uri.of("realm1"))))),
            Router.Randomness.ofSeed(1),
            1,
            System.nanoTime());
    long now = System.nanoTime();
    LinkSettings settings = new LinkSettings(allocator, Limits.DEFAULT.outboundSoft());
    NettyLoop started = new NettyLoop(home.eventLoop(), router.loop(0), settings, () -> now);
    home.freezeTime();
    started.start();
    return started;
  }

  @AfterEach
  void allMemoryIsReleased() {
    tabs.forEach(tab -> tab.channel.finishAndReleaseAll());
    home.finishAndReleaseAll();
    assertThat(allocator.inUse).isZero();
  }

  static LongStream seeds() {
    return Seeds.stream(3);
  }

  @FullTier
  @Test
  void aLargeEventSoonAfterASmallOneIsEncodedAndHeldOnce() {
    List<Tab> crowd = subscribe(SLICED_CROWD, new Random(1));
    List<String> events = List.of("small", text(40 * KIB, 1, new Random(1)));
    ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long allocatedBefore = thread.getCurrentThreadAllocatedBytes();

    publish(events);

    assertThat(encodings).as("for three serializers, with and without compression").isEqualTo(9);
    assertThat(thread.getCurrentThreadAllocatedBytes() - allocatedBefore)
        .as("also for the sessions that can resume")
        .isLessThan(SLICED_CROWD * 4L * KIB);
    assertThat(crowd).allSatisfy(tab -> assertThat(tab.events()).isEqualTo(events));
  }

  @FullTier
  @Sweep
  @ParameterizedTest
  @MethodSource("seeds")
  void anyMixIsEncodedOnceForEachKindOfClient(long seed) {
    Random random = new Random(seed);
    List<Tab> crowd = subscribe(SLICED_CROWD, random);
    List<String> events = Stream.generate(() -> anyText(random)).limit(4).toList();

    publish(events);

    assertThat(encodings).isLessThanOrEqualTo(6 * events.size());
    long bytesOfEach = events.stream().mapToLong(it -> Math.min(it.length(), 8 * KIB) + 64).sum();
    assertThat(allocator.inUse).isLessThan(SLICED_CROWD * (2 * bytesOfEach + KIB));
    assertThat(crowd).allSatisfy(tab -> assertThat(tab.events()).isEqualTo(events));
  }

  @Test
  void aCompressedMessageDoesNotKeepABufferOfItsPlainSize() {
    Tab tab = new Tab(SerializerFormat.JSON, Compression.EACH_MESSAGE, false).subscribe();
    List<String> events = List.of("x".repeat(60 * KIB));

    publish(events);

    assertThat(allocator.inUse).isLessThan(KIB);
    assertThat(tab.events()).isEqualTo(events);
  }

  @FullTier
  @Test
  void earlierLargeBatchesDoNotEnlargeTheBuffersOfASmallEvent() {
    List<Tab> crowd = subscribe(SLICED_CROWD, new Random(1));
    for (Tab tab : crowd) {
      OutputBatch output = tab.channel.pipeline().get(WebSocketLink.class).output;
      output.appended(output.buffer(0).writeZero(24 * KIB));
      home.runPendingTasks();
      tab.channel.releaseOutbound();
    }

    publish(List.of("first", "second"));

    assertThat(allocator.inUse).as("not 32 KiB, and then 16").isLessThan(SLICED_CROWD * 20L * KIB);
  }

  @Sweep
  @ParameterizedTest
  @MethodSource("seeds")
  void aClientWhoseFrameFindsNoMemoryIsDisconnectedAfterWholeFrames(long seed) {
    Random random = new Random(seed);
    List<Tab> crowd = subscribe(200, random);
    List<String> events = Stream.generate(() -> anyText(random)).limit(6).toList();

    allocator.isExhausted = () -> random.nextInt(10) == 0;
    publish(events);
    allocator.isExhausted = () -> false;
    crowd.forEach(tab -> tab.channel.runPendingTasks());

    for (Tab tab : crowd) {
      List<String> received = tab.events();
      assertThat(received)
          .isEqualTo(tab.channel.isOpen() ? events : events.subList(0, received.size()));
    }
    long closed = crowd.stream().filter(tab -> !tab.channel.isOpen()).count();
    assertThat(closed).isBetween(1L, crowd.size() - 1L);
    assertThat(loop.core().counters().get(Counter.INTERNAL_ERRORS)).isEqualTo(closed);
    assertThat(loop.core().sessions()).as("none can resume").isEqualTo(tabs.size() - closed);
    assertThat(publisher.channel.isOpen()).isTrue();
  }

  private List<Tab> subscribe(int count, Random random) {
    SerializerFormat[] formats = SerializerFormat.values();
    return Stream.generate(
            () ->
                new Tab(
                        formats[random.nextInt(formats.length)],
                        random.nextBoolean() ? Compression.EACH_MESSAGE : Compression.NONE,
                        random.nextInt(10) == 0)
                    .subscribe())
        .limit(count)
        .toList();
  }

  /** The events arrive one after another, before the loop has flushed or sent a slice. */
  private void publish(List<String> events) {
    encodings = 0;
    events.forEach(text -> publisher.send("[16,1,{},\"news\",[\"" + text + "\"]]"));
    home.runPendingTasks();
  }

  private static String anyText(Random random) {
    return text(SIZES.get(random.nextInt(SIZES.size())), random.nextBoolean() ? 1 : 26, random);
  }

  private static String text(int length, int letters, Random random) {
    byte[] text = new byte[length];
    IntStream.range(0, length).forEach(i -> text[i] = (byte) ('a' + random.nextInt(letters)));
    return new String(text, US_ASCII);
  }

  private final class Tab {

    final EmbeddedChannel channel = new EmbeddedChannel();
    private final Serializer serializer;

    Tab(SerializerFormat format, Compression compression, boolean isResumable) {
      serializer = serializers.of(format);
      WebSocketTerms terms = new WebSocketTerms(format, false, compression, 128, Integer.MAX_VALUE);
      WebSocketLink link =
          new WebSocketLink(loop, channel, terms) {
            @Override
            ByteBuf encode(
                Serializer writer, Message message, ByteBuf out, int hint, Deflate.Effort effort) {
              encodings++;
              return super.encode(writer, message, out, hint, effort);
            }
          };
      tabs.add(this);
      channel.pipeline().addLast(link);
      link.begin(EmbeddedNode.entrance(false).arrival(channel), Map.of());
      send(
          "[1,\"realm1\",{\"roles\":{\"publisher\":{},\"subscriber\":{}},\"x_resumable\":%s}]"
              .formatted(isResumable));
    }

    Tab subscribe() {
      send("[32,1,{},\"news\"]");
      home.runPendingTasks();
      publisher.channel.releaseOutbound();
      channel.releaseOutbound();
      return this;
    }

    void send(String json) {
      ByteBuf message = Unpooled.buffer();
      Serializer reader = serializers.of(SerializerFormat.JSON);
      serializer.write(reader.read(Unpooled.copiedBuffer(json, US_ASCII)), message);
      ByteBuf frame = Unpooled.buffer().writeByte(serializer.format().isText() ? 0x81 : 0x82);
      if (message.readableBytes() < 126) {
        frame.writeByte(0x80 | message.readableBytes());
      } else {
        frame.writeByte(0x80 | 126).writeShort(message.readableBytes());
      }
      channel.pipeline().fireChannelRead(frame.writeInt(0).writeBytes(message));
    }

    /** Takes the argument of each event that was written. Fails unless all frames are whole. */
    List<String> events() {
      ByteBuf all = Unpooled.buffer();
      for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
        all.writeBytes(out);
        out.release();
      }
      return decoded.computeIfAbsent(all, _ -> decode(all.duplicate()));
    }

    private List<String> decode(ByteBuf frames) {
      List<String> events = new ArrayList<>();
      while (frames.isReadable()) {
        boolean isCompressed = (frames.readByte() & WebSocketLink.COMPRESSED) != 0;
        int length = frames.readByte();
        ByteBuf payload = frames.readSlice(length == 126 ? frames.readUnsignedShort() : length);
        Event event = (Event) serializer.read(isCompressed ? inflate(payload) : payload);
        events.add((String) serializer.args(event.payload()).getFirst());
      }
      return events;
    }

    private static ByteBuf inflate(ByteBuf compressed) {
      byte[] plain = new byte[64 * KIB];
      try (Inflater inflater = new Inflater(true)) {
        inflater.setInput(
            ByteBufUtil.getBytes(
                Unpooled.wrappedBuffer(compressed, Unpooled.wrappedBuffer(MessageInflater.TAIL))));
        return Unpooled.wrappedBuffer(plain, 0, inflater.inflate(plain));
      } catch (DataFormatException corrupt) {
        throw new AssertionError(corrupt);
      }
    }
  }
}
