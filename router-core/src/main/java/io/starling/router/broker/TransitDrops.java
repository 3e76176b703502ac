package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.RemoteNode;
import io.starling.router.protocol.NodeRequest.Dropped;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The subscriptions whose events this loop has dropped on the way to another loop or node. Each is
 * reported there once that way has room again, and its subscribers then get a {@link GapNotice}.
 *
 * <p>Threads: belongs to one loop.
 */
public final class TransitDrops extends Timer {

  private static final long DELAY = TimeUnit.MILLISECONDS.toNanos(100);

  private record ForLoop(Broker home, long subscription) {}

  private record ForNode(RemoteNode node, long subscription) {}

  private final Loop loop;
  private final Topics topics;
  private final Set<ForLoop> forLoops = new LinkedHashSet<>();
  private final Set<ForNode> forNodes = new LinkedHashSet<>();

  TransitDrops(Loop loop, Topics topics) {
    this.loop = loop;
    this.topics = topics;
  }

  void add(Broker home, Subscription subscription) {
    if (subscription.isOn(home.loop().bit())
        && forLoops.add(new ForLoop(home, subscription.id()))) {
      schedule();
    }
  }

  void add(RemoteNode node, Subscription subscription) {
    if (subscription.nodes().contains(node) && forNodes.add(new ForNode(node, subscription.id()))) {
      schedule();
    }
  }

  private void schedule() {
    if (!isScheduled()) {
      loop.timers().schedule(this, loop.now() + DELAY);
    }
  }

  @Override
  public void expired(long nowNanos) {
    forLoops.removeIf(this::reportToLoop);
    forNodes.removeIf(this::reportToNode);
    if (!forLoops.isEmpty() || !forNodes.isEmpty()) {
      schedule();
    }
  }

  /** Returns false if the report must wait. */
  private boolean reportToLoop(ForLoop drop) {
    if (!drop.home.loop().mailbox().hasRoom(0)) {
      return topics.get(drop.subscription) == null;
    }
    loop.post(drop.home.loop(), () -> drop.home.missedEvents().dropped(drop.subscription), 0);
    return true;
  }

  /** Returns false if the report must wait. An unreachable node reports a gap when it returns. */
  private boolean reportToNode(ForNode drop) {
    Subscription subscription = topics.get(drop.subscription);
    if (subscription == null || !drop.node.isReachable()) {
      return true;
    }
    if (!drop.node.hasRoom(loop.index(), subscription.uri().length())) {
      return false;
    }
    Dropped report = new Dropped(subscription.match().name(), subscription.uri());
    drop.node.send(
        loop.index(),
        new Asked(loop.index(), topics.clusterName(), report.procedure(), report.payload()));
    return true;
  }
}
