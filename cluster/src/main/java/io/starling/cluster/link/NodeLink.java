package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.starling.cluster.lane.LaneLimits;
import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.Core;
import io.starling.cluster.port.Correspondent;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.relay.OnDemandLink;
import io.starling.cluster.relay.Relay;
import io.starling.cluster.routes.OwnRoutes;
import io.starling.cluster.wire.ControlCodec;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.ControlMessage.ConfirmRoutes;
import io.starling.cluster.wire.ControlMessage.DiskState;
import io.starling.cluster.wire.ControlMessage.Durable;
import io.starling.cluster.wire.ControlMessage.EventsSent;
import io.starling.cluster.wire.ControlMessage.Forwarded;
import io.starling.cluster.wire.ControlMessage.Heartbeat;
import io.starling.cluster.wire.ControlMessage.Ids;
import io.starling.cluster.wire.ControlMessage.Leaving;
import io.starling.cluster.wire.ControlMessage.ListedRoutes;
import io.starling.cluster.wire.ControlMessage.Members;
import io.starling.cluster.wire.ControlMessage.Parting;
import io.starling.cluster.wire.ControlMessage.Peers;
import io.starling.cluster.wire.ControlMessage.RealmWanted;
import io.starling.cluster.wire.ControlMessage.RouteDigest;
import io.starling.cluster.wire.ControlMessage.RouteDigestWanted;
import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.cluster.wire.ControlMessage.RoutesConfirmed;
import io.starling.cluster.wire.ControlMessage.RoutesTold;
import io.starling.cluster.wire.ControlMessage.Suspects;
import io.starling.cluster.wire.Octets;
import io.starling.cluster.wire.WireViolation;
import io.starling.transport.link.NettyLoop;
import io.starling.wamp.text.FailureText;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The link to another node, after the handshake: a control connection, and data connections that
 * run on the router's loops.
 *
 * <pre>
 *   dialer                                        acceptor
 *   LaneOpened on each data connection ---------> moves it to its loop
 *   moves it to its loop  &lt;---------------------- Ready on each, when all are open
 *   Ready on the control connection ------------> up
 *   up
 * </pre>
 *
 * <p>An idle link can close its connections and stay up: see {@link OnDemandLink}.
 *
 * <p>A connection that breaks ends the whole link. The router is notified once only the other
 * node's last events can still arrive.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel, which is handled.
final class NodeLink implements FrameChannel.Owner, Admission.Present {

  /** The services that a link needs from its node. */
  interface Home {

    EventLoop eventLoop();

    List<NettyLoop> loops();

    Core core();

    /** Returns this node's own routes. */
    OwnRoutes routes();

    Limits limits();

    LaneLimits laneLimits();

    HandshakeTimeout handshakeTimeout();

    /** Returns whether only certificates authenticate the nodes. */
    boolean hasNoSecret();

    /** Returns whether the authority has issued two certificates for the same names. */
    boolean isRenewal(Certificate first, Certificate later);

    /** Looks up the address of a link's other end. */
    void locate(NodeLink link, Consumer<InetSocketAddress> then);

    /**
     * Finds a path to a link's other end through a neighbour. Returns false if there is none.
     *
     * @param turn selects one of the neighbours
     */
    boolean findDetour(NodeLink link, int turn, Consumer<NodePath> then);

    Relay<Octets> relay();

    /** Returns the open sessions of this node. */
    long sessions();

    /** Opens another connection to a link's other end. */
    FrameChannel dial(NodePath way, FrameChannel.Owner owner);

    /** Called when all connections are open, and the other node is reachable. */
    void up(NodeLink link);

    /** Handles a control message that concerns more than this link. */
    void told(NodeLink link, ControlMessage message);

    /** Called once when the link has ended, even if it was never up. */
    void ended(NodeLink link, String reason);

    /** Called when the last events of a link that has ended are delivered. */
    void drained(NodeLink link);
  }

  /** Why a link ends when its node is closed. */
  static final String STOPS = "this node is stopping";

  private final Home home;
  private final LinkTerms terms;
  private final ControlLine control;
  private final LinkedNode node;
  private final Heartbeats heartbeats;
  private final RouteExchange routes;
  private final StateTransfer stateTransfer;
  private final DataConnections lanes;
  private final long stepLimit;
  private long stepBegan;
  private final long sentBefore;
  private final Farewell farewell;
  private boolean up;
  private @Nullable DiskState diskState;
  private boolean parting;

  private boolean ending;
  private boolean ended;
  private String reason = "";
  private long unsentEvents;
  private @Nullable Ids ids;

  /** Creates a link without data connections; {@link #begin} follows. */
  NodeLink(Home home, LinkTerms terms, FrameChannel control, LinkedNode node, long now) {
    this.home = home;
    this.terms = terms;
    this.node = node;
    this.control = new ControlLine(control, this, this::controlMoved);
    this.lanes = new DataConnections(home, terms, this.control, node, this);
    this.routes = new RouteExchange(home.routes(), home.core(), node, this.control);
    this.stateTransfer = new StateTransfer(home.core(), node, home.eventLoop());
    this.heartbeats = new Heartbeats(home, terms.peer(), node, this.control, this::traffic);
    this.stepLimit = home.handshakeTimeout().nanos(now);
    this.stepBegan = now;
    this.sentBefore = node.counts().get(ClusterCounter.EVENTS_SENT);
    this.farewell = new Farewell(node, home.core());
  }

  /** Takes the control connection over. The dialer then opens the data connections. */
  void begin() {
    control.begin();
    if (terms.side() == Side.DIALER) {
      lanes.dial();
    }
  }

  /** Called when the other end has opened a data connection and shown the ticket. */
  void laneOpened(int number, FrameChannel connection) {
    lanes.accept(number, connection, isUp());
  }

  private void controlMoved() {
    lanes.shortcut().controlMoved();
  }

  /** Called when a data connection has come one step closer to being open. */
  void laneAdvanced() {
    stepBegan = System.nanoTime();
  }

  /** Called when all data connections have arrived on their loops. */
  void lanesOpen() {
    node.setReachable(true);
    if (terms.side() == Side.DIALER) {
      control.send(DataConnections.READY);
      goUp();
    } else {
      // Incoming calls can arrive before the dialer's Ready on the control connection.
      lanes.greet();
    }
  }

  /** Called when the TLS handshake of a data connection has timed out; it then fails. */
  void laneTimedOut() {
    home.handshakeTimeout().expired(stepLimit, System.nanoTime());
  }

  /** Called for each data connection that fails. */
  void laneFailed(String why) {
    end(why);
    endWhenQuiet();
  }

  private void goUp() {
    up = true;
    heartbeats.liveness().heard(System.nanoTime()); // The setup does not count as silence.
    control.setOnDemand(
        home.relay()
            .add(
                new OnDemandLink.Id(heartbeats.id(), number(), terms.side() == Side.DIALER),
                heartbeats.liveness(),
                new LinkTransport(this, control, lanes.reconnector())));
    node.setSilent(false);
    heartbeats.sendHeartbeat();
    home.up(this);
    stateTransfer.begin();
    if (!ending) {
      routes.begin();
    }
  }

  /** Opens the connections of an idle link, or restarts their idle timeout. */
  void use() {
    if (isUp()) {
      control.onDemand().use();
    }
  }

  /** Checks that the link still works, because its node is trying to open another one. */
  void challenge() {
    control.onDemand().challenge(System.nanoTime());
  }

  /** Returns whether the link has its own connections. */
  boolean isConnected() {
    return isUp() && control.onDemand().isConnected();
  }

  // The control connection.

  @Override
  public void opened() {
    throw new IllegalStateException("the control connection is already open");
  }

  @Override
  public void frame(ByteBuf in, int index, int length) {
    if (ending) {
      return;
    }
    heartbeats.liveness().heard(System.nanoTime());
    if (up) {
      ControlMessage message = ControlCodec.read(in, index, length);
      if (message != null) {
        take(message);
      }
    } else if (terms.side() == Side.ACCEPTOR && lanes.areOpen()) {
      DataConnections.expectReady(in, index, length);
      goUp();
    } else {
      throw new WireViolation("expected data connections first, found something else");
    }
  }

  private void take(ControlMessage message) {
    switch (message) {
      case Heartbeat heartbeat -> heartbeats.take(heartbeat);
      case Forwarded batch -> home.relay().receive(batch.parcels(), System.nanoTime());
      case Leaving _ -> node.leaving();
      case DiskState state -> diskState = state;
      case Parting _ -> part();
      case EventsSent sent -> farewell.announced(sent.events());
      case Routes batch -> routes.install(batch);
      case RoutesTold _ -> {
        routes.completed();
        home.told(this, message);
      }
      case ConfirmRoutes _ -> send(new RoutesConfirmed());
      case RoutesConfirmed _ -> routes.confirmed();
      case RealmWanted wanted -> routes.resend(wanted.realm());
      case RouteDigestWanted request -> routes.answer(request);
      case ListedRoutes listed -> routes.compare(listed);
      case RouteDigest digest -> routes.compare(digest);
      case Ids _, Peers _, Suspects _, Members _, Durable _ -> home.told(this, message);
    }
  }

  /** Returns null until the other node has reported its disk. */
  @Nullable DiskState diskState() {
    return diskState;
  }

  private void part() {
    farewell.confirmed();
    if (parting) {
      end(STOPS);
    } else {
      home.core().nodes().draining(node, this::sendPartingFromLoop);
    }
  }

  private void sendPartingFromLoop() {
    try {
      home.eventLoop().execute(() -> send(new Parting()));
    } catch (RejectedExecutionException _) {
      // The link has ended in the meantime, and the node has closed its cluster thread.
    }
  }

  /** Ends the link once the other node has this node's last events and the answers to its calls. */
  void endWhenAnswered() {
    if (parting) {
      return;
    }
    if (!isUp()) {
      end(STOPS);
      return;
    }
    parting = true;
    if (isConnected() || lanes.reconnector().hasWaitingData()) {
      // The control connection can overtake the data connections, and closing discards their data.
      home.core().nodes().flush(node, this::sendPartingFromLoop);
    } else {
      send(new Parting());
    }
  }

  void send(ControlMessage message) {
    control.send(message);
  }

  void send(List<? extends ControlMessage> messages) {
    control.send(messages);
  }

  /** Requests the routes that arrived before this node had their realms. */
  void askAgain() {
    if (isUp()) {
      stateTransfer.repeat();
    }
    routes.requestRefused();
  }

  StateTransfer meeting() {
    return stateTransfer;
  }

  /** Returns whether the control connection is writable; from any thread. */
  boolean isWritable() {
    return control.isWritable();
  }

  RouteExchange routes() {
    return routes;
  }

  @Override
  public void writable() {
    routes.feed();
  }

  @Override
  public void closed(@Nullable Throwable cause) {
    end("the control connection broke" + because(cause));
  }

  static String because(@Nullable Throwable cause) {
    return switch (cause) {
      case null -> "";
      case WireViolation violation -> ": " + violation.text();
      default -> ": " + FailureText.of(cause);
    };
  }

  /**
   * Checks the link's deadlines.
   *
   * @param stoodStill how long this process was paused, in nanoseconds
   */
  void tick(long now, long stoodStill) {
    if (ending) {
      return; // Its data connections are still closing.
    }
    heartbeats.liveness().stoodStill(stoodStill);
    stepBegan += stoodStill;
    if (!up) {
      if (now - stepBegan > stepLimit) {
        home.handshakeTimeout().expired(stepLimit, now);
        end("the data connections did not open in time");
      }
    } else {
      node.setSilent(heartbeats.liveness().isSilent(now) || control.onDemand().isSlowToOpen());
      heartbeats.checkDeadline(now, this::end);
    }
  }

  // Closing.

  @Override
  public void giveWay() {
    end("an older node has the same name or id");
  }

  /** Ends the link. The other node cannot be reached from now on. */
  void end(String why) {
    if (ending) {
      return;
    }
    ending = true;
    reason = why;
    node.setReachable(false);
    if (wasPartingCutShort()) {
      send(new EventsSent(node.counts().get(ClusterCounter.EVENTS_SENT) - sentBefore));
    }
    if (up) {
      control.onDemand().end();
    }
    control.close();
    routes.close();
    lanes.close();
    if (lanes.areDrained()) {
      node.drained();
    }
    endWhenQuiet();
  }

  private void endWhenQuiet() {
    if (ending && !ended && lanes.areClosed()) {
      ended = true;
      unsentEvents = node.unsentEvents();
      node.counts().add(ClusterCounter.EVENTS_LOST, unsentEvents);
      home.core().nodes().lost(node);
      home.ended(this, reason);
    }
  }

  /** Called after the end, when the data connections have delivered their last events. */
  void lanesDrained() {
    node.drained();
    if (node.isLeaving()) {
      farewell.reportLoss(eventsReceived());
    }
    home.drained(this);
  }

  boolean isDrained() {
    return lanes.areDrained();
  }

  /** Discards the events that are left after the end. */
  void abortDraining() {
    lanes.abort();
  }

  // Queries.

  @Override
  public Hello peer() {
    return terms.peer();
  }

  @Override
  public Endpoint address() {
    return terms.address();
  }

  @Override
  public long heardAt() {
    return heartbeats.liveness().heardAt();
  }

  long number() {
    return terms.number();
  }

  LinkedNode node() {
    return node;
  }

  Heartbeats heartbeats() {
    return heartbeats;
  }

  LinkTerms terms() {
    return terms;
  }

  /** Returns the name of the relaying node; null for a direct link. */
  @Nullable String carrier() {
    return shortcut().isDone() ? null : terms.carrier();
  }

  Shortcut shortcut() {
    return lanes.shortcut();
  }

  /** Returns the local address of the control connection. */
  String ownHost() {
    return control.ownHost();
  }

  boolean isUp() {
    return up && !ending;
  }

  /** Returns whether it was up before it ended. */
  boolean wasUp() {
    return up;
  }

  /** Returns whether the route snapshot and the state transfer have both finished. */
  boolean isComplete() {
    return routes.isComplete() && stateTransfer.isDone();
  }

  /** Returns whether this node has everything that the other one had when they were linked. */
  boolean hasDelivered(Correspondent durable) {
    return isComplete() && durable.hasCaughtUpWith(peer().node().id());
  }

  /** Grows while the link opens, and while the other node sends its data. */
  long taught() {
    return routes.progress() + (up ? 2 : 1) + (stateTransfer.isDone() ? 1 : 0);
  }

  /** Returns the other node's id key and tag; null until they arrive. */
  @Nullable Ids ids() {
    return ids;
  }

  void setIds(Ids told) {
    ids = told;
    node.setTag(told.tag());
  }

  State state() {
    if (node.isLeaving()) {
      return State.LEAVING;
    }
    return node.takesCalls() ? State.UP : State.SILENT;
  }

  /** Returns how many events were sent to the node before this link. */
  long sentBefore() {
    return sentBefore;
  }

  /** Returns whether this node has stopped before the other one had confirmed its last events. */
  boolean wasPartingCutShort() {
    return parting && !farewell.isConfirmed();
  }

  /** Returns the events that were still queued when the link ended, and are counted as lost. */
  long unsentEvents() {
    return unsentEvents;
  }

  long eventsReceived() {
    return lanes.eventsReceived();
  }

  private long traffic() {
    return node.counts().get(ClusterCounter.BYTES_SENT) + routes.sent();
  }

  long queuedBytes() {
    return node.queuedBytes();
  }
}
