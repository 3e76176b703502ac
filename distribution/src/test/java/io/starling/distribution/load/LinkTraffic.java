package io.starling.distribution.load;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.starling.cluster.wire.ControlCodec;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.LaneReader;
import io.starling.router.port.NodeMessage;
import io.starling.simulator.ConnectionWatcher;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Counts what simulated nodes send each other, by kind. It reads each connection at the dialer's
 * end, on both sides of TLS. The nodes must have one event loop each, and no compression.
 */
final class LinkTraffic implements ConnectionWatcher {

  /** All packets, with TLS and TCP/IP headers. The other kinds are parts of this one. */
  static final String PACKETS = "packets";

  static final String HANDSHAKES = "TLS handshakes";

  private static final int TCP_IP_HEADERS = 52;

  /** The type of a connection's last greeting. */
  private static final int READY = 6;

  record Amount(long count, long bytes) {
    static final Amount NONE = new Amount(0, 0);

    Amount plus(Amount other) {
      return new Amount(count + other.count, bytes + other.bytes);
    }
  }

  private final Map<String, Amount> amounts = new TreeMap<>();

  /** By sender and receiver, because a link keeps its table of names when it reconnects. */
  private final Map<List<String>, LaneReader> readers = new HashMap<>();

  private final Map<List<?>, String> openQuestions = new HashMap<>();

  @Override
  public void connected(Channel channel, String dialer, String acceptor) {
    ChannelPipeline pipeline = channel.pipeline();
    SslHandler tls = pipeline.get(SslHandler.class);
    if (tls == null) {
      return; // A client.
    }
    add(HANDSHAKES, 1, 0);
    Consumer<ByteBuf> packets =
        packet -> {
          int bytes = packet.readableBytes() + TCP_IP_HEADERS;
          add(PACKETS, 1, bytes);
          add(HANDSHAKES, 0, tls.handshakeFuture().isDone() ? 0 : bytes);
        };
    pipeline.addFirst(new Tap(packets, packets));
    Connection connection = new Connection(pipeline);
    pipeline.addBefore(
        pipeline.lastContext().name(),
        null,
        new Tap(connection.frames(dialer, acceptor), connection.frames(acceptor, dialer)));
  }

  Amount of(String kind) {
    return amounts.getOrDefault(kind, Amount.NONE);
  }

  void reset() {
    amounts.clear();
  }

  private void add(String kind, long count, long bytes) {
    amounts.merge(kind, new Amount(count, bytes), Amount::plus);
  }

  /** Returns a table with the largest kinds first. */
  @Override
  public String toString() {
    return amounts.keySet().stream()
        .sorted(Comparator.comparingLong(kind -> -of(kind).bytes))
        .map(it -> String.format(Locale.ROOT, "%,11d B %,7d  %s", of(it).bytes, of(it).count, it))
        .collect(Collectors.joining("\n"));
  }

  private final class Connection {
    private final ChannelPipeline pipeline;
    private final Object firstHandler;
    private boolean isReady;

    Connection(ChannelPipeline pipeline) {
      this.pipeline = pipeline;
      this.firstHandler = pipeline.last();
    }

    Consumer<ByteBuf> frames(String from, String to) {
      ByteBuf pending = Unpooled.buffer();
      return bytes -> {
        pending.writeBytes(bytes.duplicate());
        while (pending.isReadable(Integer.BYTES)
            && pending.isReadable(Integer.BYTES + pending.getInt(pending.readerIndex()))) {
          count(pending.readSlice(pending.readInt()), from, to);
        }
        pending.discardReadBytes();
      };
    }

    private void count(ByteBuf frame, String from, String to) {
      int length = frame.readableBytes();
      if (!isReady || length == 0) {
        isReady |= length == 1 && frame.getByte(0) == READY;
        add("greetings", 1, length);
      } else if (firstHandler.equals(pipeline.last())) { // A data connection changes its handler.
        countControl(frame);
      } else {
        LaneReader reader = readers.computeIfAbsent(List.of(from, to), _ -> new LaneReader());
        add(kindOf(reader.read(frame, 0, length), from, to), 1, length);
      }
    }
  }

  /** The parcels of a batch get equal shares of its bytes. */
  private void countControl(ByteBuf frame) {
    ControlMessage message = decode(frame);
    if (!(message instanceof ControlMessage.Forwarded(var parcels))) {
      add(nameOf(message), 1, frame.readableBytes());
      return;
    }
    for (var parcel : parcels) {
      String kind =
          parcel.content() == null
              ? parcel.kind().name()
              : nameOf(decode(Unpooled.wrappedBuffer(parcel.content().bytes())));
      add("forwarded " + kind, 1, frame.readableBytes() / parcels.size());
    }
  }

  private static ControlMessage decode(ByteBuf frame) {
    return ControlCodec.read(frame, 0, frame.readableBytes());
  }

  /** A question and its reply both count under the name of the procedure. */
  private String kindOf(NodeMessage message, String from, String to) {
    return switch (message) {
      case NodeMessage.Asked asked -> {
        String procedure = asked.procedure().toString();
        openQuestions.put(List.of(from, to, asked.question()), procedure);
        yield procedure;
      }
      case NodeMessage.Replied reply ->
          Objects.requireNonNullElse(
              openQuestions.remove(List.of(to, from, reply.question())), nameOf(reply));
      default -> nameOf(message);
    };
  }

  private static String nameOf(Object message) {
    return message.getClass().getSimpleName();
  }

  private static final class Tap extends ChannelDuplexHandler {
    private final Consumer<ByteBuf> sent;
    private final Consumer<ByteBuf> received;

    Tap(Consumer<ByteBuf> sent, Consumer<ByteBuf> received) {
      this.sent = sent;
      this.received = received;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
        throws Exception {
      show(message, sent);
      super.write(context, message, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      show(message, received);
      context.fireChannelRead(message);
    }

    private static void show(Object message, Consumer<ByteBuf> reader) {
      if (message instanceof ByteBuf bytes && bytes.isReadable()) {
        reader.accept(bytes);
      }
    }
  }
}
