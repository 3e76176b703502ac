package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.starling.cluster.lane.Lane;
import io.starling.cluster.link.Greeting.LaneOpened;
import io.starling.cluster.link.Greeting.Ready;
import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.wire.WireViolation;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the connections of a relayed link with direct ones. Each is replaced separately, and no
 * message in flight is lost.
 *
 * <pre>
 *   dialer                                  acceptor
 *   LaneOpened on a new connection -------> has one of that number already
 *                                  &lt;------- Ready, and reads nothing there yet
 *   empty frame on the old one     -------> reads the new one
 *   reads the new one, ends the old &lt;------ empty frame on the old one
 * </pre>
 *
 * <p>Threads: confined to the cluster's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel, which is handled.
final class Shortcut {

  private static final Backoff RETRY =
      Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30));

  private static final byte[] READY = GreetingCodec.write(new Ready());

  private final NodeLink.Home home;
  private final LinkTerms terms;
  private final ControlLine control;
  private final Lane[] lanes;

  /** Dialled connections that have not replaced the old ones yet. */
  private final Map<Integer, FrameChannel> dialled = new HashMap<>();

  /** The numbers of the connections that are direct. */
  private final Set<Integer> straight = new HashSet<>();

  private @Nullable NodePath nodePath;
  private long next = System.nanoTime();
  private int tries;

  Shortcut(NodeLink.Home home, LinkTerms terms, ControlLine control, Lane[] lanes) {
    this.home = home;
    this.terms = terms;
    this.control = control;
    this.lanes = lanes;
  }

  /** The control connection is numbered after the data connections. */
  private int controlNumber() {
    return lanes.length;
  }

  /** Returns the current path to the other node. */
  NodePath way() {
    NodePath present = nodePath;
    return present != null && isDone() ? present : terms.way();
  }

  /** Returns whether all connections are direct. */
  boolean isDone() {
    return terms.carrier() == null || straight.size() == lanes.length + 1;
  }

  /** Returns whether the control connection is direct, but a data connection is not. */
  boolean isHalfDone() {
    return !isDone() && straight.contains(controlNumber());
  }

  /** Returns whether this end should try the direct path now. */
  boolean isDue(long now) {
    return terms.side() == Side.DIALER && !isDone() && dialled.isEmpty() && next - now <= 0;
  }

  /** Dials the direct path: the control connection first, and the others in a later call. */
  void dial(NodePath straightOn, long now) {
    next = now + RETRY.nominal(++tries).toNanos();
    nodePath = straightOn;
    if (!straight.contains(controlNumber())) {
      dial(controlNumber(), straightOn);
      return;
    }
    for (int i = 0; i < lanes.length; i++) {
      if (!straight.contains(i)) {
        dial(i, straightOn);
      }
    }
  }

  private void dial(int number, NodePath straightOn) {
    Dialled trial = new Dialled(number);
    FrameChannel connection = home.dial(straightOn, trial);
    dialled.put(number, connection);
    // The owner would miss a close that has happened already, or during the move to a lane.
    connection
        .channel()
        .closeFuture()
        .addListener(_ -> home.eventLoop().execute(() -> dialled.remove(number, connection)));
    connection
        .eventLoop()
        .schedule(
            () -> trial.giveUp(connection),
            home.limits().handshakeTimeout().toNanos(),
            TimeUnit.NANOSECONDS);
  }

  /** Called when the link has ended. */
  void close() {
    List.copyOf(dialled.values()).forEach(FrameChannel::close);
  }

  private final class Dialled implements FrameChannel.Owner {

    private final int number;
    private boolean isAnswered;

    Dialled(int number) {
      this.number = number;
    }

    /** Fails the connection if it is still unanswered. */
    void giveUp(FrameChannel connection) {
      if (!isAnswered) {
        connection.fail(new TimeoutException());
      }
    }

    private FrameChannel connection() {
      return Objects.requireNonNull(dialled.get(number), "the connection has not been opened yet");
    }

    /** Only the node of this link gets the ticket. */
    @Override
    public void opened() {
      if (control.trusts(connection(), home)) {
        connection().send(GreetingCodec.write(new LaneOpened(terms.ticket(), number)));
      } else {
        connection().close();
      }
    }

    @Override
    public void frame(ByteBuf in, int index, int length) {
      if (!(GreetingCodec.read(ByteBufUtil.getBytes(in, index, length)) instanceof Ready)) {
        throw new WireViolation("expected a ready message from the peer, found something else");
      }
      isAnswered = true;
      if (number == controlNumber()) {
        control.follow(connection());
        control.moveOutput();
      } else {
        Lane lane = lanes[number];
        follow(lane, connection(), lane::moveOutput);
      }
    }

    @Override
    public void closed(@Nullable Throwable cause) {}
  }

  /** Accepts a connection from the dialer that replaces a relayed one. */
  void accept(int number, FrameChannel connection) {
    if (isDone() || number > controlNumber() || straight.contains(number)) {
      throw new WireViolation("the peer opened connection " + number + ", which is not expected");
    }
    if (number == controlNumber()) {
      control.follow(connection);
      connection.send(READY);
    } else {
      Channel channel = connection.channel();
      follow(lanes[number], connection, () -> FrameChannel.send(channel, READY));
    }
  }

  private static void follow(Lane lane, FrameChannel connection, Runnable then) {
    Channel channel = connection.channel();
    connection.moveTo(
        lane.eventLoop(),
        lane,
        () -> {
          lane.follow(channel);
          then.run();
        });
  }

  /** Called when both ends have switched to the new control connection. */
  void controlMoved() {
    moved(controlNumber());
  }

  /** Called when both ends have switched to a lane's new connection. */
  void moved(Lane lane) {
    for (int i = 0; i < lanes.length; i++) {
      if (lanes[i] == lane) {
        moved(i);
      }
    }
  }

  private void moved(int number) {
    dialled.remove(number);
    straight.add(number);
    tries = 0;
    next = System.nanoTime();
  }
}
