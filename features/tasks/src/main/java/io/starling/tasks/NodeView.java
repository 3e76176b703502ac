package io.starling.tasks;

import io.starling.kit.ClusterNodes;
import io.starling.kit.member.Attendance;
import io.starling.kit.member.Peers;
import io.starling.router.Router;
import io.starling.router.port.RemoteNode;
import io.starling.tasks.run.Machine;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The clocks, the disk and the cluster of a running node.
 *
 * <p>Threads: safe for all.
 */
final class NodeView {

  /** The loss of a worker can be reported after its node has stopped. */
  private static final long RESTART_MILLIS = 3_000;

  private final ClusterNodes cluster;
  private final Router router;
  private final Peers peers;
  private final Attendance attendance;
  private final long startNanos = System.nanoTime();
  private volatile long restartUntil;
  private volatile boolean isStopping;
  private volatile long freeSpace = Long.MAX_VALUE;

  NodeView(ClusterNodes cluster, Router router, Peers peers) {
    this.cluster = cluster;
    this.router = router;
    this.peers = peers;
    this.attendance = new Attendance(cluster, peers);
    cluster.followNodes(
        live ->
            restartUntil =
                live.leaving().isEmpty()
                    ? Math.min(restartUntil, uptime() + RESTART_MILLIS)
                    : Long.MAX_VALUE);
  }

  Router router() {
    return router;
  }

  Peers peers() {
    return peers;
  }

  void stop() {
    isStopping = true;
  }

  void setFreeSpace(long bytes) {
    freeSpace = bytes;
  }

  private long uptime() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  /** Returns the view of the realm with a cluster name. */
  Machine of(Uri realm) {
    return new Machine() {
      @Override
      public String name() {
        return cluster.nodeName();
      }

      @Override
      public long uptime() {
        return NodeView.this.uptime();
      }

      @Override
      public long now() {
        return System.currentTimeMillis();
      }

      @Override
      public LongSummaryStatistics clockOffsets() {
        return router.clockOffsets();
      }

      @Override
      public List<RemoteNode> peers() {
        return peers.all();
      }

      @Override
      public int missingMembers() {
        return attendance.missing();
      }

      @Override
      public boolean mayMemberReturn() {
        return attendance.mayMemberReturn();
      }

      @Override
      public boolean isFenced() {
        return cluster.isFenced();
      }

      @Override
      public boolean expectsPeer() {
        return attendance.expectsPeer();
      }

      @Override
      public boolean isRestarting() {
        return isStopping || uptime() < restartUntil;
      }

      @Override
      public long freeSpace() {
        return freeSpace;
      }

      @Override
      public void ask(
          RemoteNode peer, List<?> message, long timeoutMillis, Consumer<List<?>> answer) {
        peers.ask(peer, realm, message, timeoutMillis, answer);
      }
    };
  }
}
