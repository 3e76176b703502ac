package io.starling.cluster.relay;

import io.starling.cluster.liveness.Liveness;
import io.starling.cluster.relay.Parcel.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one link has connections, and delivers its control messages once and in order with
 * or without them.
 *
 * <pre>
 *   dialer:    OPEN -> DRAINING -> CLOSING -> CLOSED -> OPENING -> RESUMING -> OPEN
 *   acceptor:  OPEN ------------------------> CLOSED -> OPENING -------------> OPEN
 * </pre>
 *
 * <p>Only the node that first dialed the link opens and closes its connections, so the two ends
 * never race. The acceptor asks for both.
 *
 * <p>A forwarding node may lose parcels. The sender repeats them, and opens the connections if they
 * stay unacknowledged. The failure of a third node therefore never ends a link.
 *
 * @param <M> a control message
 */
public final class OnDemandLink<M> {

  /** An acknowledgement waits for the receiver's next tick, so it is late after two ticks. */
  private static final int LATE_TICKS = 2;

  /** By this time, paths avoid a forwarding node that hangs. */
  private static final int GIVE_UP_TICKS = 6;

  private static final int HELD_BYTES_MAX = 256 << 10;

  private enum State {
    OPEN,
    /** The data connections are closing. */
    DRAINING,
    /** The control connection is closing: this end only reads it. */
    CLOSING,
    CLOSED,
    OPENING,
    /** The control connection is open, and the data connections are opening. */
    RESUMING,
    ENDED
  }

  /**
   * What identifies a link.
   *
   * @param number the same at both ends, and different for each link
   * @param isDialer whether this node dialed the link
   */
  public record Id(UUID peer, long number, boolean isDialer) {}

  private final Relay<M> relay;
  private final Id id;
  private final Liveness liveness;
  private final Transport<M> transport;
  private final SendWindow<M> window;

  /** Messages that did not fit into the window, and all later ones. They wait for a connection. */
  private final List<M> held = new ArrayList<>();

  private long heldBytes;
  private long received;
  private boolean isAckDue;
  private boolean isChallenged;
  private State state = State.OPEN;
  private int ticksInState;
  private int idleTicks;

  /** Whether the relay ticks this link. */
  private boolean isActive;

  OnDemandLink(Relay<M> relay, Id id, Liveness liveness, Transport<M> transport) {
    this.relay = relay;
    this.id = id;
    this.liveness = liveness;
    this.transport = transport;
    this.window = new SendWindow<>(relay.settings().size());
  }

  /** Returns whether messages are written to the link's own control connection. */
  public boolean isConnected() {
    return state == State.OPEN || state == State.DRAINING || state == State.RESUMING;
  }

  /** Returns whether the link has no connections, and is not opening any. */
  public boolean isClosed() {
    return state == State.CLOSED;
  }

  /** Returns whether the connections take so long to open that the node should get no new calls. */
  public boolean isSlowToOpen() {
    return (state == State.OPENING || state == State.RESUMING) && ticksInState > Liveness.BEATS;
  }

  /** Returns whether the link accepts more messages. Those that can wait should not be sent. */
  public boolean isWritable() {
    return isConnected() ? transport.isWritable() : heldBytes < HELD_BYTES_MAX;
  }

  /** Sends a control message. It is lost only if the link ends. */
  public void send(M message) {
    if (isConnected()) {
      transport.write(message);
    } else if (state != State.ENDED) {
      relay(message);
    }
  }

  private void relay(M message) {
    if (held.isEmpty() && window.hasRoomFor(message)) {
      relay.activate(this);
      if (!post(Kind.MESSAGE, window.add(message), message)) {
        use();
      }
    } else {
      held.add(message);
      heldBytes += relay.settings().size().applyAsInt(message);
      use();
    }
  }

  /** Opens the connections, or restarts their idle timeout. */
  public void use() {
    idleTicks = 0;
    if (state == State.CLOSED) {
      enter(State.OPENING);
      // The parcel may cross other zones, and a call within a zone must not wait for that.
      if (id.isDialer() || !post(Kind.OPEN, 0, null) || transport.isInSameZone()) {
        transport.connect();
      }
    }
  }

  /** Reports that the link has ended. */
  public void end() {
    if (!isConnected() && state != State.ENDED) {
      post(Kind.RESET, 0, null);
    }
    state = State.ENDED;
    relay.remove(this);
  }

  // Reports from the transport.

  /** The data connections have closed. */
  public void drained() {
    if (state == State.DRAINING) {
      enter(State.CLOSING);
      transport.endOutput();
    }
  }

  /** The other node has ended its output on the control connection. */
  public void inputEnded() {
    if (state != (id.isDialer() ? State.CLOSING : State.OPEN)) {
      transport.fail("the other node closed its control connection unexpectedly");
      return;
    }
    enter(State.CLOSED);
    if (!id.isDialer()) {
      transport.endOutput();
    }
    if (idleTicks == 0 || !held.isEmpty() || transport.hasWaitingData()) {
      use();
    }
  }

  /** A new control connection is open. */
  public void connected() {
    enter(id.isDialer() ? State.RESUMING : State.OPEN);
    idleTicks = 0;
    window.forEach((message, sequence) -> writeDirect(Kind.MESSAGE, sequence, message));
    window.clear();
    held.forEach(transport::write);
    held.clear();
    heldBytes = 0;
    isAckDue = false;
    isChallenged = false;
    relay.requestFlush();
  }

  /** All data connections are open again. */
  public void resumed() {
    if (state == State.RESUMING) {
      enter(State.OPEN);
    }
  }

  /**
   * The other process was not at its address. A firewall can cause this too, so the link ends only
   * if relayed messages are also unanswered.
   */
  public void refused(String reason, long now) {
    if (isStalledFor(LATE_TICKS)) {
      transport.fail(reason);
    } else {
      probe(now);
    }
  }

  /** Asks the other node for a sign of life. */
  public void probe(long now) {
    relay.probe(this, now);
  }

  /**
   * Probes the link because the other node is trying to open a new one. That node has probably
   * restarted, and must wait until this link ends, so no congestion allowance applies.
   */
  public void challenge(long now) {
    isChallenged = true;
    probe(now);
  }

  // Reports from the relay.

  void receive(Parcel<M> parcel, long now) {
    // While the link has its own connection, only that connection proves that the link works.
    boolean isReading = isConnected() || state == State.CLOSING;
    boolean isCurrent = parcel.isDirect() || !isReading;
    if (isCurrent) {
      liveness.heard(now);
      isChallenged = false;
    }
    window.acknowledge(parcel.acknowledged());
    switch (parcel.kind()) {
      case MESSAGE -> {
        if (isCurrent) {
          accept(parcel);
        }
      }
      case ACK -> {}
      case OPEN -> use();
      case IDLE -> drainIfIdle();
      case RESET -> transport.fail("the other node has reset the link");
    }
  }

  private void accept(Parcel<M> parcel) {
    if (!parcel.isDirect()) {
      isAckDue = true;
      relay.activate(this);
    }
    if (parcel.sequence() == received) {
      received++;
      transport.deliver(Objects.requireNonNull(parcel.content()));
    }
  }

  /** Half the timeout is enough here, because the two ends do not tick at the same time. */
  private void drainIfIdle() {
    if (id.isDialer() && state == State.OPEN && 2 * idleTicks >= relay.settings().idleTicks()) {
      enter(State.DRAINING);
      transport.drain();
    }
  }

  /** Marks the link as needing ticks, and returns false if it was marked already. */
  boolean activate() {
    boolean wasActive = isActive;
    isActive = true;
    return !wasActive;
  }

  /** Removes the mark if the link needs no further ticks, and returns whether it did. */
  boolean deactivateIfIdle() {
    isActive = state != State.ENDED && (state != State.CLOSED || !window.isEmpty());
    return !isActive;
  }

  /** Handles timeouts and retransmissions. */
  void tick(boolean isNeighbour) {
    ticksInState++;
    if (isNeighbour) {
      use();
    }
    switch (state) {
      case OPEN -> countIdleTime(transport.isNeeded() || isNeighbour);
      case DRAINING, ENDED -> {}
      case CLOSED -> repeatOrOpen();
      case CLOSING -> checkDeadline("the link's idle connection did not close in time");
      case OPENING, RESUMING -> {
        repeatOrOpen();
        if (id.isDialer() || hasLasted(LATE_TICKS) || isStalledFor(LATE_TICKS)) {
          transport.connect();
        }
        checkDeadline("the link's connections did not reopen in time");
      }
    }
  }

  private void countIdleTime(boolean isNeeded) {
    idleTicks = isNeeded ? 0 : idleTicks + 1;
    if (!id.isDialer() && idleTicks > 0 && idleTicks % relay.settings().idleTicks() == 0) {
      writeDirect(Kind.IDLE, 0, null);
    }
  }

  private void repeatOrOpen() {
    window.tick();
    if (isStalledFor(LATE_TICKS)) {
      window.forEach((message, sequence) -> post(Kind.MESSAGE, sequence, message));
    }
    if (isAckDue) {
      post(Kind.ACK, 0, null);
    }
    int patience = liveness.isWaiting() ? LATE_TICKS : GIVE_UP_TICKS;
    if (state == State.CLOSED && isStalledFor(patience)) {
      enter(State.OPENING);
      transport.connect();
    }
  }

  private boolean isStalledFor(int ticks) {
    return window.stalledTicks() >= ticks + allowanceTicks();
  }

  private boolean hasLasted(int ticks) {
    return ticksInState >= ticks + allowanceTicks();
  }

  private int allowanceTicks() {
    return isChallenged ? 0 : relay.allowanceTicks();
  }

  private void checkDeadline(String reason) {
    if (hasLasted(relay.settings().timeoutTicks() + 1)) {
      transport.fail(reason);
    }
  }

  private void enter(State next) {
    state = next;
    ticksInState = 0;
    relay.stateChanged(this);
  }

  /** Sends a parcel through other nodes. Returns false if there is no such path. */
  private boolean post(Kind kind, long sequence, @Nullable M content) {
    List<UUID> path = relay.pathTo(id.peer());
    if (path.size() <= 2) {
      return false;
    }
    isAckDue = false;
    relay.forward(new Parcel<>(kind, id.number(), path, sequence, received, content));
    return true;
  }

  private void writeDirect(Kind kind, long sequence, @Nullable M content) {
    List<UUID> path = List.of(relay.self(), id.peer());
    transport.writeParcels(
        List.of(new Parcel<>(kind, id.number(), path, sequence, received, content)));
  }

  Id id() {
    return id;
  }

  Transport<M> transport() {
    return transport;
  }
}
