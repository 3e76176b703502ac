package io.starling.transport.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.ThreadMXBean;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.starling.router.Router;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.LongFunction;

/**
 * Counts the heap bytes and the bytecodes that a node needs for a message, from the bytes that it
 * reads to the bytes that it writes. It uses the real framing, serializers, router and buffer pool,
 * on embedded channels in one thread whose clock stands still. The clients' work is not counted. It
 * runs in a {@link BytecodeCounter}.
 */
final class MessageMeter {

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final String PAYLOAD = "[\"" + "x".repeat(256) + "\"]";
  private static final int MESSAGES_PER_READ = 64;
  private static final int ROUNDS = 8;
  private static final int SUBSCRIBERS = 10;

  enum Transport {
    RAW_MSGPACK(SerializerFormat.MSGPACK),
    WEBSOCKET_JSON(SerializerFormat.JSON),
    WEBSOCKET_CBOR(SerializerFormat.CBOR);

    private final SerializerFormat format;

    Transport(SerializerFormat format) {
      this.format = format;
    }
  }

  enum Load {
    CALL_ON_ONE_LOOP,
    CALL_BETWEEN_LOOPS,
    EVENT_TO_ONE,
    EVENT_TO_TEN
  }

  private final Serializers serializers = new Serializers();
  private final List<NettyLoop> loops = new ArrayList<>();
  private final List<EmbeddedChannel> loopOwners = List.of(stoppedChannel(), stoppedChannel());
  private final Transport transport;
  private long allocated;

  private MessageMeter(Transport transport) {
    this.transport = transport;
    long now = System.nanoTime();
    RealmDirectory realms = RealmDirectory.of(List.of(RealmSettings.lenient(Uri.of("realm1"))));
    Router router =
        new Router(
            Limits.DEFAULT,
            Ports.open(realms),
            Router.Randomness.ofSeed(1),
            loopOwners.size(),
            now);
    LinkSettings settings =
        new LinkSettings(PooledByteBufAllocator.DEFAULT, Limits.DEFAULT.outboundSoft());
    for (EmbeddedChannel owner : loopOwners) {
      loops.add(new NettyLoop(owner.eventLoop(), router.loop(loops.size()), settings, () -> now));
      loops.getLast().start();
    }
  }

  /** Writes a report for each transport and load to the directory that the argument names. */
  public static void main(String[] arguments) throws InterruptedException, ExecutionException {
    FutureTask<Void> reports =
        new FutureTask<>(
            () -> {
              writeReports(Path.of(arguments[0]));
              return null;
            });
    // Netty recycles buffers only on its own kind of thread.
    new FastThreadLocalThread(reports).start();
    reports.get();
  }

  private static void writeReports(Path directory) throws IOException {
    Files.createDirectories(directory);
    for (Transport transport : Transport.values()) {
      for (Load load : Load.values()) {
        Files.write(report(directory, transport, load), new MessageMeter(transport).measure(load));
      }
    }
  }

  static Path report(Path directory, Transport transport, Load load) {
    return directory.resolve(transport + "-" + load + ".txt");
  }

  /** Returns lines with a count and a name: bytes, bytecodes, and the bytecodes of each method. */
  private List<String> measure(Load load) {
    Runnable round =
        switch (load) {
          case CALL_ON_ONE_LOOP -> calls(new Client(0), new Client(0));
          case CALL_BETWEEN_LOOPS -> calls(new Client(0), new Client(1));
          case EVENT_TO_ONE -> events(1);
          case EVENT_TO_TEN -> events(SUBSCRIBERS);
        };
    // Early rounds load classes and fill pools. The cheapest of the later rounds has none of that.
    long least = Long.MAX_VALUE;
    List<Map<String, Long>> profiles = new ArrayList<>();
    for (int i = 0; i < ROUNDS; i++) {
      allocated = 0;
      round.run();
      Map<String, Long> profile = BytecodeCounter.take();
      if (i >= ROUNDS / 2) {
        least = Math.min(least, allocated);
        profiles.add(profile);
      }
    }
    Map<String, Long> cheapest =
        Collections.min(profiles, Comparator.comparingLong(MessageMeter::total));
    List<String> lines =
        new ArrayList<>(List.of(line(least, "bytes"), line(total(cheapest), "bytecodes")));
    new TreeMap<>(cheapest).forEach((method, count) -> lines.add(line(count, method)));
    return lines;
  }

  private static long total(Map<String, Long> profile) {
    return profile.values().stream().mapToLong(Long::longValue).sum();
  }

  private static String line(long perRound, String name) {
    return perRound / MESSAGES_PER_READ + " " + name;
  }

  private Runnable calls(Client caller, Client callee) {
    callee.send("[64,1,{},\"com.example.echo\"]");
    callee.expect(1, MessageType.REGISTERED);
    return () -> {
      caller.sendNumbered(id -> "[48," + id + ",{},\"com.example.echo\"," + PAYLOAD + "]");
      callee.expect(MESSAGES_PER_READ, MessageType.INVOCATION);
      callee.sendNumbered(id -> "[70," + id + ",{}," + PAYLOAD + "]");
      caller.expect(MESSAGES_PER_READ, MessageType.RESULT);
    };
  }

  /** The subscribers alternate between the publisher's loop and the other loop. */
  private Runnable events(int subscriberCount) {
    Client publisher = new Client(0);
    List<Client> subscribers = new ArrayList<>();
    for (int i = 0; i < subscriberCount; i++) {
      Client subscriber = new Client(i % loops.size());
      subscriber.send("[32,1,{},\"com.example.news\"]");
      subscriber.expect(1, MessageType.SUBSCRIBED);
      subscribers.add(subscriber);
    }
    return () -> {
      publisher.sendNumbered(id -> "[16," + id + ",{},\"com.example.news\"," + PAYLOAD + "]");
      subscribers.forEach(subscriber -> subscriber.expect(MESSAGES_PER_READ, MessageType.EVENT));
    };
  }

  private static EmbeddedChannel stoppedChannel() {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime();
    return channel;
  }

  private void runLoops() {
    boolean isBusy;
    do {
      isBusy = false;
      for (int i = 0; i < loopOwners.size(); i++) {
        isBusy |= loopOwners.get(i).hasPendingTasks();
        loopOwners.get(i).runPendingTasks();
      }
    } while (isBusy);
  }

  /** A session whose messages are written as JSON here, and sent in the transport's format. */
  private final class Client {
    private final EmbeddedChannel channel = stoppedChannel();
    private long lastId;

    Client(int loopIndex) {
      NettyLoop loop = loops.get(loopIndex);
      ListenerContext listener = EmbeddedNode.entrance(false);
      if (transport == Transport.RAW_MSGPACK) {
        channel.pipeline().addLast(new RawSocketLink(loop, channel, listener));
        deliver(newBuffer().writeInt(0x7FF0_0000 | transport.format.rawSocketId() << 16));
        channel.releaseOutbound();
      } else {
        WebSocketTerms terms =
            new WebSocketTerms(transport.format, false, WebSocketTerms.Compression.NONE, 0, 0);
        WebSocketLink link = new WebSocketLink(loop, channel, terms);
        channel.pipeline().addLast(link);
        link.begin(listener.arrival(channel), Map.of());
      }
      send(
          """
          [1,"realm1",{"roles":{"caller":{},"callee":{},"publisher":{},"subscriber":{}}}]\
          """);
      expect(1, MessageType.WELCOME);
    }

    void send(String message) {
      deliver(appendFrame(newBuffer(), message));
    }

    void sendNumbered(LongFunction<String> message) {
      ByteBuf frames = newBuffer();
      for (int i = 0; i < MESSAGES_PER_READ; i++) {
        appendFrame(frames, message.apply(++lastId));
      }
      deliver(frames);
    }

    private static ByteBuf newBuffer() {
      return PooledByteBufAllocator.DEFAULT.directBuffer();
    }

    private ByteBuf appendFrame(ByteBuf out, String json) {
      ByteBuf message = Unpooled.copiedBuffer(json, UTF_8);
      if (transport.format != SerializerFormat.JSON) {
        ByteBuf converted = Unpooled.buffer();
        serializers
            .of(transport.format)
            .write(serializers.of(SerializerFormat.JSON).read(message), converted);
        message = converted;
      }
      int length = message.readableBytes();
      if (transport == Transport.RAW_MSGPACK) {
        return out.writeInt(length).writeBytes(message);
      }
      out.writeByte(transport.format == SerializerFormat.JSON ? 0x81 : 0x82);
      if (length < 126) {
        out.writeByte(0x80 | length);
      } else {
        out.writeByte(0x80 | 126).writeShort(length);
      }
      int mask = 0x01020304;
      out.writeInt(mask);
      for (int i = 0; i < length; i++) {
        out.writeByte(message.getByte(i) ^ (mask >> (24 - 8 * (i % 4))));
      }
      return out;
    }

    private void deliver(ByteBuf frames) {
      long before = THREADS.getCurrentThreadAllocatedBytes();
      BytecodeCounter.setCounting(true);
      channel.pipeline().fireChannelRead(frames);
      runLoops();
      BytecodeCounter.setCounting(false);
      allocated += THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    void expect(int count, MessageType type) {
      ByteBuf in = Unpooled.buffer();
      for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
        in.writeBytes(out);
        out.release();
      }
      List<MessageType> received = new ArrayList<>();
      while (in.isReadable()) {
        received.add(serializers.of(transport.format).read(in.readSlice(frameLength(in))).type());
      }
      if (!received.equals(Collections.nCopies(count, type))) {
        throw new AssertionError("expected " + count + " times " + type + ", but got " + received);
      }
    }

    private int frameLength(ByteBuf in) {
      if (transport == Transport.RAW_MSGPACK) {
        return in.readInt();
      }
      int length = in.skipBytes(1).readUnsignedByte();
      return length < 126 ? length : in.readUnsignedShort();
    }
  }
}
