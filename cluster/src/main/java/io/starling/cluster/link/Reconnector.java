package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.starling.cluster.lane.Lane;
import io.starling.cluster.link.Greeting.LaneOpened;
import io.starling.cluster.link.Greeting.LinkWanted;
import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.wire.WireViolation;
import java.net.ConnectException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the data connections of an idle link, and reopens all its connections on demand.
 *
 * <pre>
 *   dialer                                       acceptor
 *                                       &lt;------- LinkWanted, if it cannot ask through other nodes
 *   LaneOpened on a new control connection ----&gt;
 *                                       &lt;------- Ready, then control messages
 *   LaneOpened on each new data connection ----&gt;
 *                                       &lt;------- Ready
 *   an empty frame, then calls and events  ----&gt; sends its own calls and events
 * </pre>
 *
 * <p>The path between two nodes can fail while their link is closed, and neither notices. If the
 * control connection does not open soon, the dialer therefore also tries it through a neighbour. If
 * it is refused, the dialer does so at once, and the refusal counts only when that fails too. All
 * connections take the path that succeeds first, until the link is idle again.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class Reconnector {
  private static final Logger LOG = LoggerFactory.getLogger(Reconnector.class);

  /** How often {@link #connect} tries only the direct path. It is called once per tick. */
  private static final int DIRECT_TRIES = 4;

  /** The key in {@link #attempts} of a control connection through a neighbour. */
  private static final int DETOUR = -1;

  private final NodeLink.Home home;
  private final NodeLink link;
  private final LinkTerms terms;
  private final ControlLine control;
  private final Lane[] lanes;

  /** Connections that are not in use yet, by number. */
  private final Map<Integer, Attempt> attempts = new HashMap<>();

  /** The numbers of the data connections that are closed. */
  private final Set<Integer> paused = new HashSet<>();

  /** The path of the reopened control connection, which the data connections take too. */
  private @Nullable NodePath path;

  private int tries;

  /** Why the direct control connection was refused, since the link last had one. */
  private @Nullable String refusal;

  private boolean hasDetourFailed;
  private boolean isEnded;

  Reconnector(NodeLink.Home home, NodeLink link, ControlLine control, Lane[] lanes) {
    this.home = home;
    this.link = link;
    this.terms = link.terms();
    this.control = control;
    this.lanes = lanes;
  }

  private int controlNumber() {
    return lanes.length;
  }

  /** Starts to close the data connections. Only the dialer does this. */
  void drain() {
    for (Lane lane : lanes) {
      lane.pause();
    }
  }

  /** Called on the dialer when both nodes have finished with a data connection. */
  void paused(Lane lane) {
    paused.add(List.of(lanes).indexOf(lane));
    if (paused.size() == lanes.length) {
      control.onDemand().drained();
    }
  }

  boolean hasWaitingData() {
    return List.of(lanes).stream().anyMatch(lane -> lane.output().isWaitingForChannel());
  }

  /** Dials the connections that are neither open nor being dialed. */
  void connect() {
    if (terms.side() == Side.ACCEPTOR) {
      home.locate(link, address -> dial(controlNumber(), NodePath.straightTo(address)));
    } else if (control.onDemand().isConnected()) {
      NodePath way = Objects.requireNonNullElse(path, link.shortcut().way());
      List.copyOf(paused).forEach(number -> dial(number, way));
    } else {
      dial(controlNumber(), link.shortcut().way());
      if (++tries > DIRECT_TRIES) {
        home.findDetour(link, tries, this::dialDetour);
      }
    }
  }

  /** The lookup of the neighbour's address can take longer than the direct connection. */
  private void dialDetour(NodePath detour) {
    if (tries > DIRECT_TRIES) {
      dial(DETOUR, detour);
    }
  }

  /** A node that only pauses also answers probes late, but a neighbour can still connect to it. */
  private void controlRefused(String reason) {
    refusal = reason;
    tries = Math.max(tries, DIRECT_TRIES + 1);
    if (!hasDetourFailed && home.findDetour(link, tries, this::dialDetour)) {
      control.onDemand().probe(System.nanoTime());
    } else {
      control.onDemand().refused(reason, System.nanoTime());
    }
  }

  private void detourFailed() {
    hasDetourFailed = true;
    if (refusal != null) {
      control.onDemand().refused(refusal, System.nanoTime());
    }
  }

  private void dial(int number, NodePath way) {
    if (!isEnded && !attempts.containsKey(number)) {
      Attempt attempt = new Attempt(number, way);
      attempts.put(number, attempt);
      attempt.connection = home.dial(way, attempt);
    }
  }

  /** Takes a connection that the dialer has reopened. */
  void accept(int number, FrameChannel connection) {
    if (terms.side() == Side.ACCEPTOR && number < lanes.length) {
      resume(lanes[number], connection, DataConnections.READY);
    } else if (terms.side() == Side.ACCEPTOR && number == controlNumber() && control.isDetached()) {
      connection.send(DataConnections.READY);
      control.attach(connection);
    } else {
      throw new WireViolation("the peer opened connection " + number + ", which is not expected");
    }
  }

  private void opened(int number, NodePath way, FrameChannel connection) {
    if (terms.side() == Side.ACCEPTOR) {
      attempts.remove(number);
      connection.close(); // The dialer has been asked.
    } else if (number == controlNumber() || number == DETOUR) {
      attempts.remove(number);
      controlOpened(way, connection);
    } else {
      resume(lanes[number], connection, new byte[0]);
    }
  }

  private void resume(Lane lane, FrameChannel connection, byte[] greeting) {
    boolean isDialer = terms.side() == Side.DIALER;
    connection.moveTo(
        lane.eventLoop(), lane, () -> lane.resume(connection.channel(), greeting, isDialer));
  }

  private void controlOpened(NodePath way, FrameChannel connection) {
    List.copyOf(attempts.values()).forEach(Attempt::abandon); // The acceptor takes only one.
    if (way.carrier() != null) {
      LOG.atWarn()
          .addKeyValue("node", link.peer().node().name())
          .addKeyValue("through", way.carrier())
          .log(
              "cannot connect to another node directly; the link is relayed through a third"
                  + " node");
    }
    path = way;
    tries = 0;
    refusal = null;
    hasDetourFailed = false;
    control.attach(connection);
    connect();
  }

  /** Called on the dialer when a reopened connection has arrived on its loop. */
  void resumed(Lane lane) {
    int number = List.of(lanes).indexOf(lane);
    attempts.remove(number);
    paused.remove(number);
    if (paused.isEmpty()) {
      control.onDemand().resumed();
    }
  }

  /** Called when the link has ended. */
  void close() {
    isEnded = true;
    List.copyOf(attempts.values()).forEach(Attempt::abandon);
  }

  /** One new connection, until the other node has replied. */
  private final class Attempt implements FrameChannel.Owner {

    private final int number;
    private final NodePath way;
    private @Nullable FrameChannel connection;
    private boolean isEstablished;

    Attempt(int number, NodePath way) {
      this.number = number;
      this.way = way;
    }

    /** Only the node of this link gets the ticket. The link's number grants no access. */
    @Override
    public void opened() {
      FrameChannel open = connection();
      isEstablished = true;
      if (terms.side() == Side.ACCEPTOR) {
        open.send(GreetingCodec.write(new LinkWanted(terms.number())));
      } else if (control.trusts(open, home)) {
        open.send(
            GreetingCodec.write(
                new LaneOpened(terms.ticket(), number == DETOUR ? controlNumber() : number)));
      } else {
        open.close();
      }
    }

    @Override
    public void frame(ByteBuf in, int index, int length) {
      DataConnections.expectReady(in, index, length);
      if (!isEnded) {
        Reconnector.this.opened(number, way, connection());
      }
    }

    /** A busy node also drops connections, but before it has completed TLS. */
    @Override
    public void closed(@Nullable Throwable cause) {
      if (!attempts.remove(number, this)) {
        return;
      }
      if (number == DETOUR) {
        detourFailed();
      } else if (isEstablished || cause instanceof ConnectException) {
        String reason = "the other node no longer answers at its address" + NodeLink.because(cause);
        if (terms.side() == Side.DIALER && number == controlNumber()) {
          controlRefused(reason);
        } else {
          control.onDemand().refused(reason, System.nanoTime());
        }
      }
    }

    void abandon() {
      attempts.remove(number, this);
      connection().close();
    }

    private FrameChannel connection() {
      return Objects.requireNonNull(connection, "the connection has not been opened yet");
    }
  }
}
