package io.starling.router.meta;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.port.RemoteNode;
import io.starling.router.protocol.NodeRequest.Ping;
import java.time.Duration;
import java.util.List;

/**
 * Decides when a node has failed to reply, without counting the time that messages wait on the
 * link. A {@link Ping} takes the same queues as the request and its reply, and needs no disk:
 *
 * <ol>
 *   <li>When a first ping returns, the node has the request.
 *   <li>The node gets its time to reply.
 *   <li>When a second ping returns, any reply from that time has arrived.
 * </ol>
 *
 * <p>A node that takes no calls, because its heartbeats are missing or it stops, gets its time but
 * no more. A refused ping proves the same as a reply.
 *
 * <p>Threads: belongs to one loop.
 */
final class ReplyDeadline extends Timer {

  /** Heartbeats have their own thread, so they continue even if an event loop is stuck. */
  private static final Duration BACKLOG_MAX = Duration.ofMinutes(5);

  private static final Duration HEARTBEAT_CHECK = Duration.ofMillis(100);

  private enum Stage {
    FIRST_PING,
    REPLYING,
    SECOND_PING,
    MISSED
  }

  private final Loop loop;
  private final NodeRequests pings;
  private final RemoteNode node;
  private final Duration replyTime;
  private final Runnable onMissed;
  private Stage stage = Stage.FIRST_PING;

  ReplyDeadline(
      Loop loop, NodeRequests requests, RemoteNode node, Duration replyTime, Runnable onMissed) {
    this.loop = loop;
    this.pings = requests;
    this.node = node;
    this.replyTime = replyTime;
    this.onMissed = onMissed;
  }

  void start() {
    checkAfter(replyTime);
    ping();
  }

  @Override
  public void expired(long nowNanos) {
    if (!node.takesCalls()) {
      miss();
      return;
    }
    checkAfter(HEARTBEAT_CHECK);
    if (stage == Stage.REPLYING) {
      stage = Stage.SECOND_PING;
      ping();
    }
  }

  private void ping() {
    pings.askWithin(
        BACKLOG_MAX,
        List.of(node),
        new Ping(),
        replies -> pingEnded(!replies.getFirst().isSilent()));
  }

  private void pingEnded(boolean hasReturned) {
    if (stage == Stage.FIRST_PING && hasReturned) {
      stage = Stage.REPLYING;
      checkAfter(replyTime);
    } else if (stage != Stage.MISSED) {
      miss();
    }
  }

  private void checkAfter(Duration pause) {
    loop.timers().cancel(this);
    loop.timers().schedule(this, loop.now() + pause.toNanos());
  }

  private void miss() {
    stage = Stage.MISSED;
    loop.timers().cancel(this);
    onMissed.run();
  }
}
