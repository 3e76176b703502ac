package io.starling.node;

import io.starling.cluster.ClusterNode;
import io.starling.router.port.DisconnectMode;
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
final class Shutdown implements Drain.Target {
  private static final Logger LOG = LoggerFactory.getLogger(Shutdown.class);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final NodeParts node;
  private final NodeMonitoring monitoring;
  private final NettyTransport transport;
  private final DisconnectMode parting;

  /** When the last clients were told to leave, in nanoseconds. */
  private long parted;

  Shutdown(NodeParts node, NodeMonitoring monitoring) {
    this.node = node;
    this.monitoring = monitoring;
    this.transport = node.transport();
    this.parting =
        node.configuration().limits().drainGoodbye()
            ? DisconnectMode.GOODBYE
            : DisconnectMode.HANG_UP;
  }

  /** Copies the node's data to other nodes, if {@code node.hand-over-on-stop} gives it time. */
  void handOverData() {
    Duration limit = node.configuration().node().handOverOnStop();
    ClusterNode cluster = node.cluster();
    if (limit.isZero()
        || cluster == null
        || cluster.members().stream().allMatch(it -> it.self() || it.replaced())) {
      return;
    }
    becomeUnready();
    long deadline = System.nanoTime() + limit.toNanos();
    DownMembers members = node.storedData().members();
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
      List<String> problems = node.storedData().handOver(_ -> {});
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
    node.readiness().drain();
  }

  @Override
  public void stopAccepting() {
    node.listeners().stopAccepting();
  }

  @Override
  public int handOver(int most) {
    return transport.handOver(most);
  }

  @Override
  public void leave() {
    ClusterNode cluster = node.cluster();
    if (cluster != null) {
      cluster.leave();
    }
    node.features().stop();
  }

  @Override
  public int partFromIdle(int most) {
    return transport.partFromIdle(most, parting);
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
    node.features().finish(most);
  }

  @Override
  public void partFromAll() {
    transport.partFromAll(parting);
    parted = System.nanoTime();
  }

  @Override
  public void awaitNobody(Duration most) throws InterruptedException {
    transport.awaitNoSessions(most);
  }

  @Override
  public void close() {
    closeParts(parted + node.configuration().limits().routing().goodbyeTimeout().toNanos());
  }

  /**
   * Closes all parts, in the reverse order of their start.
   *
   * @param deadline the {@link System#nanoTime} until which clients can answer the GOODBYE
   */
  void closeParts(long deadline) {
    monitoring.stop();
    node.features().close();
    ClusterNode cluster = node.cluster();
    if (cluster != null) {
      cluster.close();
    }
    transport.close(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())), parting);
    node.features().closeStorage();
    monitoring.close();
    node.logins().close();
    node.administration().close();
  }
}
