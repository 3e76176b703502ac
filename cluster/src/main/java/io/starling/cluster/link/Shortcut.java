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
 * Replaces the connections of a link that another node carries by ones that lead straight to the
 * other end. Each is replaced by itself, and nothing that is under way is lost.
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
@SuppressWarnings("FutureReturnValueIgnored") // What fails closes the channel, and that is seen.
final class Shortcut {

  private static final Backoff RETRY =
      Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30));

  private static final byte[] READY = GreetingCodec.write(new Ready());

  private final NodeLink.Home home;
  private final LinkTerms terms;
  private final ControlLine control;
  private final Lane[] lanes;

  /** New connections that this end has dialled, until they have taken their places. */
  private final Map<Integer, FrameChannel> dialled = new HashMap<>();

  /** The numbers of connections that lead straight. */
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

  /** Behind the numbers of the data connections. */
  private int controlNumber() {
    return lanes.length;
  }

  /** Returns how the other node is reached now. */
  NodePath way() {
    NodePath present = nodePath;
    return present != null && isDone() ? present : terms.way();
  }

  /** Returns whether the link leads straight to the other node. */
  boolean isDone() {
    return terms.carrier() == null || straight.size() == lanes.length + 1;
  }

  /** Returns whether the control connection leads straight, and others do not. */
  boolean isHalfDone() {
    return !isDone() && straight.contains(controlNumber());
  }

  /** Returns whether it is time for this end to look whether there is a straight way. */
  boolean isDue(long now) {
    return terms.side() == Side.DIALER && !isDone() && dialled.isEmpty() && next - now <= 0;
  }

  /** Tries a straight way: with the control connection first, and then with all others. */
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
    // It may be closed already, and on its way to a lane nobody here would hear of it.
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

  /** The link has ended. */
  void close() {
    List.copyOf(dialled.values()).forEach(FrameChannel::close);
  }

  private final class Dialled implements FrameChannel.Owner {

    private final int number;
    private boolean isAnswered;

    Dialled(int number) {
      this.number = number;
    }

    /** The other end has had its time. */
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

  /** The other end has dialled a connection that takes the place of one that is there. */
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

  /** Called when both ends have gone to the new control connection. */
  void controlMoved() {
    moved(controlNumber());
  }

  /** Called when both ends have gone to the new connection of a lane. */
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
