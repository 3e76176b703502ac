package io.starling.node;

import io.starling.cluster.ClusterNode;
import io.starling.node.admin.NodeParts;
import io.starling.node.cluster.DownMembers;
import io.starling.node.config.LimitSettings;
import io.starling.node.host.CloseStack;
import io.starling.transport.NettyTransport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the steps of a {@link Drain} to a node's parts, and closes them.
 *
 * <p>Threads: belongs to the thread that stops the node.
 */
final class Shutdown implements Drain.Target, DrainPace.Clients {
  private static final Logger LOG = LoggerFactory.getLogger(Shutdown.class);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final NodeParts node;
  private final CloseStack stack;
  private final NettyTransport transport;
  private final LimitSettings limits;

  Shutdown(NodeParts node, CloseStack stack) {
    this.node = node;
    this.stack = stack;
    this.transport = node.listeners().transport();
    this.limits = node.storage().configuration().limits();
  }

  /** Copies the node's data to other nodes, if {@code node.hand-over-on-stop} gives it time. */
  void handOverData() {
    Duration limit = node.storage().configuration().node().handOverOnStop();
    ClusterNode cluster = node.cluster().node();
    if (limit.isZero()
        || cluster == null
        || cluster.members().stream().allMatch(it -> it.self() || it.replaced())) {
      return;
    }
    becomeUnready();
    long deadline = System.nanoTime() + limit.toNanos();
    DownMembers members = node.cluster().survey().members();
    members.beginHandOver();
    cluster.awaitHolders();
    List<String> problems =
        CompletableFuture.supplyAsync(
                () -> handOverUntil(deadline, cluster), Thread::startVirtualThread)
            .completeOnTimeout(
                List.of("node.hand-over-on-stop has expired"),
                limit.toMillis(),
                TimeUnit.MILLISECONDS)
            .join();
    if (problems.isEmpty()) {
      members.finishHandOver();
      cluster.awaitHolders();
      LOG.atInfo().log("the node has handed its data over");
    } else {
      LOG.atWarn()
          .addKeyValue("reason", String.join("; ", problems))
          .log("not all data was copied to other nodes; keep this node's disk");
    }
  }

  /** Retries, because nodes that stop at the same time refuse each other's data. */
  private List<String> handOverUntil(long deadline, ClusterNode cluster) {
    while (true) {
      List<String> problems = node.storage().data().handOver(_ -> {});
      if (problems.isEmpty()
          || deadline - System.nanoTime() < RETRY_NANOS
          || cluster.members().stream().noneMatch(it -> it.up() && !it.self())) {
        return problems;
      }
      LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(RETRY_NANOS));
    }
  }

  @Override
  public void becomeUnready() {
    node.features().readiness().drain();
  }

  @Override
  public void stopAccepting() {
    node.listeners().sockets().stopAccepting();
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
    transport.awaitNoSessions(most);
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
