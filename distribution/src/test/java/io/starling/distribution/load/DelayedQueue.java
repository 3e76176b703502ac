package io.starling.distribution.load;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.starling.cluster.lane.Lane;
import io.starling.cluster.wire.LaneReader;
import io.starling.cluster.wire.LaneWriter;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.simulator.ConnectionWatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Holds back one queue of a node's data connections. All other messages overtake it, as far as
 * {@link LinkOrder} allows. The nodes must not compress their messages.
 */
final class DelayedQueue implements ConnectionWatcher {

  /** Selects messages by the key of their queue, and by their connection, counted from 0. */
  @FunctionalInterface
  interface Selection {
    boolean includes(int key, int connection);
  }

  private final List<Direction> directions = new ArrayList<>();
  private String sender = "";
  private Selection selection = (_, _) -> false;

  void hold(Host from, Selection selected) {
    sender = from.toString();
    selection = selected;
  }

  /** Ends the delay, and returns the number of messages that it has affected. */
  int release() {
    sender = "";
    directions.forEach(Direction::release);
    return directions.stream().mapToInt(direction -> direction.held.size()).sum();
  }

  @Override
  public void connected(Channel channel, String dialer, String acceptor) {
    ChannelPipeline pipeline = channel.pipeline();
    if (dialer.startsWith("node-")) {
      pipeline.addBefore(pipeline.lastContext().name(), null, new Gate(dialer, acceptor));
    }
  }

  /** Sits at the dialer's end, and passes everything until the connection carries data. */
  private final class Gate extends ChannelDuplexHandler {
    private final String dialer;
    private final String acceptor;
    private Direction out;
    private Direction in;

    Gate(String dialer, String acceptor) {
      this.dialer = dialer;
      this.acceptor = acceptor;
    }

    private boolean carriesData(ChannelHandlerContext context) {
      if (out == null && context.pipeline().get(Lane.class) != null) {
        int number = directions.size() / 2;
        out = new Direction(context, dialer, number, context::writeAndFlush);
        in =
            new Direction(
                context,
                acceptor,
                number,
                frame -> context.fireChannelRead(frame).fireChannelReadComplete());
        directions.addAll(List.of(out, in));
      }
      return out != null;
    }

    @Override
    public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise)
        throws Exception {
      if (carriesData(context)) {
        out.take((ByteBuf) bytes);
        promise.trySuccess();
      } else {
        super.write(context, bytes, promise);
      }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      if (carriesData(context)) {
        in.take((ByteBuf) bytes);
      } else {
        context.fireChannelRead(bytes);
      }
    }
  }

  /** Encodes each frame again, so that it refers to no name in an earlier one. */
  private final class Direction {
    private final ChannelHandlerContext context;
    private final String from;
    private final int connection;
    private final Consumer<ByteBuf> next;
    private final ByteBuf input = Unpooled.buffer();
    private final LaneReader reader = new LaneReader();
    private final LaneWriter writer = LaneWriter.ofSingles();
    private final List<ByteBuf> held = new ArrayList<>();

    Direction(ChannelHandlerContext context, String from, int connection, Consumer<ByteBuf> next) {
      this.context = context;
      this.from = from;
      this.connection = connection;
      this.next = next;
    }

    void take(ByteBuf bytes) {
      input.writeBytes(bytes);
      bytes.release();
      while (input.isReadable(Integer.BYTES)
          && input.isReadable(Integer.BYTES + input.getInt(input.readerIndex()))) {
        ByteBuf frame = input.readSlice(input.readInt());
        pass(reader.read(frame, 0, frame.readableBytes()));
      }
    }

    private void pass(NodeMessage message) {
      ByteBuf frame = Unpooled.buffer();
      writer.write(message, frame);
      int key = LinkOrder.keyOf(message);
      boolean waitsForAll = key == LinkOrder.FLUSH || key == LinkOrder.BARRIER;
      if (!from.equals(sender)) {
        passHeld();
        next.accept(frame);
      } else if (selection.includes(key, connection) || (waitsForAll && !held.isEmpty())) {
        held.add(frame);
      } else {
        next.accept(frame);
      }
    }

    void release() {
      context.executor().execute(this::passHeld);
    }

    private void passHeld() {
      while (!held.isEmpty()) {
        next.accept(held.removeFirst());
      }
    }
  }
}
