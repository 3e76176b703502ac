package io.starling.node;

import io.starling.cluster.ClusterNode;
import io.starling.kit.assignment.LiveNodes;
import io.starling.node.admin.ClientMover;
import io.starling.node.admin.NodeParts;
import io.starling.node.cluster.DataHandOver;
import io.starling.node.cluster.DataMonitor;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.LimitSettings;
import io.starling.node.host.CloseStack;
import io.starling.node.listeners.OpenListeners;
import io.starling.router.session.DrainScope;
import io.starling.transport.NettyTransport;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the stages of a {@link Drain} to a node's parts, for a stop or for {@code cluster leave}.
 *
 * <p>Threads: safe for all. One drain runs at a time, and a stop cancels the drain of a leave.
 */
final class Shutdown implements Drain.Target, DrainPace.Clients, ClientMover {
  private static final Logger LOG = LoggerFactory.getLogger(Shutdown.class);

  private final NodeParts node;
  private final CloseStack stack;
  private final NettyTransport transport;
  private final OpenListeners listeners;
  private final LimitSettings limits;
  private final Duration loneDrainTimeout;
  private final Runnable needsTime;
  private final Lock draining = new ReentrantLock();
  private volatile boolean isStopWaiting;
  private boolean handsOverData;

  Shutdown(EffectiveConfiguration effective, NodeParts node, CloseStack stack, Runnable needsTime) {
    this.needsTime = needsTime;
    this.node = node;
    this.stack = stack;
    this.transport = node.listeners().transport();
    this.listeners = node.listeners().sockets();
    this.limits = node.storage().configuration().limits();
    this.loneDrainTimeout = effective.loneDrainTimeout();
  }

  /** Stops the node, and returns the number of sessions whose open calls did not end. */
  int stopNode() {
    isStopWaiting = true;
    draining.lock();
    try {
      isStopWaiting = false;
      transport.setDrainScope(DrainScope.ALL);
      Duration time = hasOtherNode() ? limits.drainTimeout() : loneDrainTimeout;
      return new Drain(this, time, System::nanoTime).stopNode();
    } finally {
      draining.unlock();
    }
  }

  @Override
  public boolean moveClients() {
    draining.lock();
    try {
      if (!node.features().readiness().isStopping() && hasOtherNode()) {
        node.features().readiness().setLeaving(true);
        listeners.closeForLeave();
        transport.setDrainScope(
            DrainScope.clientsOutside(node.storage().administration().masterRealm()));
        int cut = new Drain(this, limits.drainTimeout(), System::nanoTime).moveClients();
        if (cut > 0) {
          LOG.atWarn()
              .addKeyValue("sessions", cut)
              .log("limits.drain-timeout has expired, so the leaving node has ended open calls");
        }
      }
      return !node.features().readiness().isStopping();
    } catch (CancellationException _) {
      return false;
    } finally {
      draining.unlock();
    }
  }

  @Override
  public void acceptClients() {
    listeners.reopenAfterLeave();
    node.features().readiness().setLeaving(false);
  }

  /** Returns whether the clients have another node to go to. */
  private boolean hasOtherNode() {
    LiveNodes live = node.cluster().news().live();
    return live.all().stream()
        .anyMatch(it -> !it.equals(node.storage().nodeName()) && !live.leaving().contains(it));
  }

  @Override
  public void announce() {
    node.cluster().survey().announceStop();
    node.features().readiness().drain();
    listeners.stopAccepting();
    DataMonitor monitor = node.cluster().monitor();
    if (monitor != null) {
      monitor.stop();
    }
    ClusterNode cluster = node.cluster().node();
    if (cluster != null && needsHandOver(cluster)) {
      handsOverData = true;
      node.cluster().survey().members().beginHandOver();
      cluster.awaitHolders();
    }
  }

  private boolean needsHandOver(ClusterNode cluster) {
    return node.storage().configuration().node().handOverOnStop().isPositive()
        && !node.cluster().news().excluded().isDone()
        && !node.storage().store().isReopenable()
        && cluster.members().stream().anyMatch(it -> !it.self() && !it.replaced());
  }

  @Override
  public void handOverData() {
    ClusterNode cluster = node.cluster().node();
    if (cluster != null && handsOverData) {
      new DataHandOver(cluster, node.cluster().survey(), node.storage().data())
          .run(node.storage().configuration().node().handOverOnStop());
    }
  }

  @Override
  public void pace(Duration most) throws InterruptedException {
    new DrainPace(this, limits.drainRate(), System::nanoTime).run(most);
  }

  @Override
  public int count() {
    return transport.clientsToMove();
  }

  @Override
  public int sendAway(int most) {
    return transport.sendAway(most, limits.parting());
  }

  @Override
  public int handOver(int most) {
    return transport.handOver(most);
  }

  @Override
  public void leave() {
    ClusterNode cluster = node.cluster().node();
    if (cluster != null) {
      cluster.leave();
    }
    node.features().all().stop();
  }

  @Override
  public int partFromIdle(int most) {
    return transport.partFromIdle(most, limits.parting());
  }

  @Override
  public void comeToRest(boolean evenInCall) {
    transport.comeToRest(evenInCall);
  }

  @Override
  public int inCall() {
    return transport.sessionsInCall();
  }

  @Override
  public void finishWork(Duration most) {
    node.features().all().finish(most);
  }

  @Override
  public void partFromAll() {
    transport.partFromAll(limits.parting());
  }

  @Override
  public void awaitNobody(Duration most) throws InterruptedException {
    yieldToStop();
    transport.awaitNoSessions(most);
  }

  @Override
  public long awaitEmptyQueues(Duration most) throws InterruptedException {
    long deadline = System.nanoTime() + most.toNanos();
    long fewest = queuedBytes();
    if (fewest > 0) {
      needsTime.run();
    }
    while (fewest > 0 && deadline - System.nanoTime() > 0) {
      yieldToStop();
      Thread.sleep(Drain.PAUSE);
      fewest = Math.min(fewest, queuedBytes());
    }
    return fewest;
  }

  private long queuedBytes() {
    ClusterNode cluster = node.cluster().node();
    return cluster == null ? 0 : cluster.counters().queuedBytes();
  }

  private void yieldToStop() {
    if (isStopWaiting) {
      throw new CancellationException("the stop takes over the clients");
    }
  }

  /** Gives clients time to answer the GOODBYE. By itself, the stack would cut them off at once. */
  @Override
  public void close() {
    long deadline = System.nanoTime() + limits.routing().goodbyeTimeout().toNanos();
    stack.push(CloseStack.Layer.TRANSPORT, () -> closeTransportBy(deadline));
    stack.close();
  }

  private void closeTransportBy(long deadline) {
    transport.close(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())), limits.parting());
  }
}
