package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.PeerMessage;
import io.starling.mqtt.persistent.state.Owner;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The connection of a clean session, whose will takes some time to reach all nodes. */
final class SimulatedConnection implements Client {

  private final SimulatedCluster cluster;
  private final SimulatedCluster.Process process;
  private final Owner owner;
  private final long id;
  private final long routerSession;
  private final Attachment attachment;
  private Consumer<SimulatedConnection> onPublishing = _ -> {};
  private long willMillis;
  private boolean wasAdmitted;
  private boolean isPaused;
  private boolean isClosed;
  private boolean isReleased;

  /** Starts to connect to a running node. */
  SimulatedConnection(SimulatedCluster cluster, SimulatedCluster.Node node, String clientId) {
    this.cluster = cluster;
    this.process = Objects.requireNonNull(node.process());
    this.owner = new Owner("realm", 0, null, clientId, 0, "anonymous");
    this.id = owner.id();
    this.routerSession = cluster.nextRouterSession();
    this.attachment = new Attachment(id, routerSession, this);
    Attachment.Request request = new Attachment.Request(owner, true, 0, 1, null);
    process.execute(store -> store.connections().connect(attachment, request));
  }

  long id() {
    return id;
  }

  SimulatedCluster.Process process() {
    return process;
  }

  /** Sets a check for the moment from which the connection can publish. */
  void onPublishing(Consumer<SimulatedConnection> check) {
    onPublishing = check;
  }

  void delayWill(long millis) {
    willMillis = millis;
  }

  boolean isRefused() {
    return isClosed && !wasAdmitted;
  }

  boolean isOpen() {
    return wasAdmitted && !isClosed && process.isRunning();
  }

  boolean mayPublish() {
    return isOpen() && !isPaused;
  }

  /** Returns whether the connection or its will can still publish something. */
  boolean isActive() {
    return wasAdmitted && !isReleased && process.isRunning();
  }

  /** Returns whether a node would skip the will if this connection's node died now. */
  boolean isWillVoidOn(SimulatedCluster.Node node) {
    return node.store().claims().isReplaced(id, routerSession);
  }

  /** Loses the connection, and has its will confirmed by the other nodes. */
  void breakOff() {
    process.execute(store -> store.connections().confirmWill(attachment, this::close));
  }

  void close() {
    if (!isClosed) {
      isClosed = true;
      process.execute(store -> store.connections().willPublished(attachment));
      process.execute(store -> store.connections().release(attachment));
      cluster.after(willMillis, () -> process.execute(this::willArrived));
    }
  }

  private void willArrived(SessionStore store) {
    isReleased = true;
    store.connections().willArrived(attachment);
  }

  @Override
  public void admitted(Welcome welcome) {
    wasAdmitted = true;
    if (!isPaused) {
      onPublishing.accept(this);
    }
  }

  @Override
  public void pausePublishing() {
    isPaused = true;
  }

  @Override
  public void resumePublishing() {
    isPaused = false;
    if (!isClosed) {
      onPublishing.accept(this);
    }
  }

  @Override
  public void evicted(Eviction reason) {
    close();
  }

  @Override
  public void send(List<Outgoing> packets, @Nullable Runnable written) {
    throw new IllegalStateException("a clean session has no queue");
  }

  @Override
  public void offer(String steward, PeerMessage.Offer offer, Runnable written) {
    throw new IllegalStateException("the session is in no group");
  }

  @Override
  public String toString() {
    return owner.clientId() + " #" + routerSession + " on " + process.nodeName();
  }
}
