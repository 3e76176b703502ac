package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.starling.cluster.lane.Lane;
import io.starling.cluster.lane.LaneContext;
import io.starling.cluster.link.Greeting.LaneOpened;
import io.starling.cluster.link.Greeting.Ready;
import io.starling.cluster.wire.WireViolation;
import io.starling.transport.link.NettyLoop;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Opens the data connections of a link, moves them to the router's loops, and closes them.
 *
 * <p>Threads: confined to the cluster's event loop, except for the {@link Lane.Owner} methods.
 */
final class DataConnections implements Lane.Owner {

  static final byte[] READY = GreetingCodec.write(new Ready());

  private final NodeLink.Home home;
  private final LinkTerms terms;
  private final ControlLine control;
  private final LinkedNode node;
  private final NodeLink owner;
  private final Lane[] lanes;
  private final Shortcut shortcut;
  private final Reconnector reconnector;

  /** Dialled connections that the other end has not answered yet. */
  private final Map<Integer, FrameChannel> greeting = new HashMap<>();

  /** Connections that were handed to their loops, and have not ended. */
  private final Set<Lane> moved = new HashSet<>();

  /** Like {@link #moved}, but until their last events are delivered. */
  private final Set<Lane> undrained = new HashSet<>();

  private final Set<Lane> begun = new HashSet<>();
  private boolean isClosing;

  DataConnections(
      NodeLink.Home home, LinkTerms terms, ControlLine control, LinkedNode node, NodeLink owner) {
    this.home = home;
    this.terms = terms;
    this.control = control;
    this.node = node;
    this.owner = owner;
    this.lanes = new Lane[terms.lanes()];
    this.shortcut = new Shortcut(home, terms, control, lanes);
    this.reconnector = new Reconnector(home, owner, control, lanes);
  }

  void dial() {
    for (int i = 0; i < lanes.length; i++) {
      greeting.put(i, home.dial(terms.way(), new Dialled(i)));
    }
  }

  /**
   * Takes a connection from the dialer. On a link that is up, it replaces an earlier connection.
   */
  void accept(int number, FrameChannel connection, boolean isLinkUp) {
    if (isLinkUp && shortcut.isDone()) {
      reconnector.accept(number, connection);
    } else if (isLinkUp) {
      shortcut.accept(number, connection);
    } else if (isClosing || number >= lanes.length || lanes[number] != null) {
      throw new WireViolation(
          "the peer opened data connection " + number + ", which is not expected");
    } else {
      move(number, connection);
    }
  }

  private void move(int number, FrameChannel connection) {
    int loopNumber = number % home.loops().size();
    NettyLoop loop = home.loops().get(loopNumber);
    LaneContext context =
        new LaneContext(
            loop,
            loopNumber,
            home.core(),
            node,
            node.counts(),
            home.laneLimits(),
            node.isCompressed());
    Lane lane = new Lane(context, connection.channel(), this);
    lanes[number] = lane;
    moved.add(lane);
    undrained.add(lane);
    connection.moveTo(loop.eventLoop(), lane, lane::begin);
  }

  @Override
  public void begun(Lane lane) {
    home.eventLoop().execute(() -> arrived(lane));
  }

  private void arrived(Lane lane) {
    if (isClosing) {
      lane.close();
      return;
    }
    begun.add(lane);
    owner.laneAdvanced();
    if (areOpen()) {
      node.open(home.loops(), List.of(lanes));
      owner.lanesOpen();
    }
  }

  @Override
  public void ended(Lane lane) {
    home.eventLoop()
        .execute(
            () -> {
              moved.remove(lane);
              owner.laneFailed("a data connection broke");
            });
  }

  @Override
  public void drained(Lane lane) {
    try {
      home.eventLoop()
          .execute(
              () -> {
                undrained.remove(lane);
                if (undrained.isEmpty()) {
                  owner.lanesDrained();
                }
              });
    } catch (RejectedExecutionException _) {
      // The link has ended, and the node has closed its cluster thread since then.
    }
  }

  @Override
  public void moved(Lane lane) {
    home.eventLoop().execute(() -> shortcut.moved(lane));
  }

  @Override
  public void paused(Lane lane) {
    home.eventLoop().execute(() -> reconnector.paused(lane));
  }

  @Override
  public void resumed(Lane lane) {
    home.eventLoop().execute(() -> reconnector.resumed(lane));
  }

  @Override
  public void needed() {
    home.eventLoop().execute(owner::use);
  }

  Reconnector reconnector() {
    return reconnector;
  }

  /** Sends {@link Ready} on each connection. */
  void greet() {
    begun.forEach(lane -> lane.greet(READY));
  }

  boolean areOpen() {
    return begun.size() == lanes.length;
  }

  Shortcut shortcut() {
    return shortcut;
  }

  void close() {
    isClosing = true;
    shortcut.close();
    reconnector.close();
    greeting.values().forEach(FrameChannel::close);
    begun.forEach(Lane::close);
  }

  /** Returns whether the connections can deliver nothing but their last events to the router. */
  boolean areClosed() {
    return moved.isEmpty();
  }

  /** Returns whether they have delivered those events too. */
  boolean areDrained() {
    return undrained.isEmpty();
  }

  /** Discards those events. */
  void abort() {
    undrained.forEach(Lane::abort);
  }

  long eventsReceived() {
    return Arrays.stream(lanes).filter(Objects::nonNull).mapToLong(Lane::eventsReceived).sum();
  }

  static void expectReady(ByteBuf in, int index, int length) {
    if (!(GreetingCodec.read(ByteBufUtil.getBytes(in, index, length)) instanceof Ready)) {
      throw new WireViolation("expected a ready message from the peer, found something else");
    }
  }

  /** Owns a dialled connection until the other end is ready. */
  private final class Dialled implements FrameChannel.Owner {

    private final int number;

    Dialled(int number) {
      this.number = number;
    }

    /** Only the node at the other end of the control connection gets the ticket. */
    @Override
    public void opened() {
      FrameChannel connection = connection();
      if (ControlLine.acceptorOf(connection).equals(control.acceptor())) {
        connection.send(GreetingCodec.write(new LaneOpened(terms.ticket(), number)));
        owner.laneAdvanced();
      } else {
        owner.laneFailed(
            "several nodes answer at " + connection.remote() + "; each node needs its own address");
      }
    }

    @Override
    public void frame(ByteBuf in, int index, int length) {
      expectReady(in, index, length);
      FrameChannel connection = connection();
      greeting.remove(number);
      move(number, connection);
    }

    private FrameChannel connection() {
      return Objects.requireNonNull(
          greeting.get(number), "the data connection has no handshake in progress");
    }

    @Override
    public void closed(@Nullable Throwable cause) {
      if (cause instanceof SslHandshakeTimeoutException) {
        owner.laneTimedOut();
      }
      owner.laneFailed("a data connection failed" + NodeLink.because(cause));
    }
  }
}
