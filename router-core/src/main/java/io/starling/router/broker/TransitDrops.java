package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.WhenFull;
import io.starling.router.protocol.NodeRequest.Dropped;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The subscriptions whose events this loop has dropped on the way to another loop or node. Each is
 * reported to that destination once its queue has room, and its subscribers get a {@link
 * GapNotice}.
 *
 * <p>Threads: belongs to one loop.
 */
public final class TransitDrops extends Timer {

  private static final long DELAY = TimeUnit.MILLISECONDS.toNanos(100);

  private record ForLoop(Broker home, long subscription) {}

  /** The queue takes a report, or returns false if it has no room. */
  private record ForLink(Predicate<NodeMessage> queue, long subscription) {}

  private record QueueToNode(RemoteNode node, int loop) implements Predicate<NodeMessage> {

    /** An unreachable node reports a gap when it returns. */
    @Override
    public boolean test(NodeMessage report) {
      return !node.isReachable() || node.send(loop, report, WhenFull.SHED);
    }
  }

  private final Loop loop;
  private final Topics topics;
  private final Set<ForLoop> forLoops = new LinkedHashSet<>();
  private final Set<ForLink> forLinks = new LinkedHashSet<>();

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
    if (subscription.nodes().contains(node)) {
      add(new QueueToNode(node, loop.index()), subscription);
    }
  }

  /**
   * Reports through a link's queue, at either end, so that the notice follows the earlier events.
   */
  void add(Predicate<NodeMessage> queue, Subscription subscription) {
    if (forLinks.add(new ForLink(queue, subscription.id()))) {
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
    forLinks.removeIf(this::reportToLink);
    if (!forLoops.isEmpty() || !forLinks.isEmpty()) {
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

  /** Returns false if the report must wait. */
  private boolean reportToLink(ForLink drop) {
    Subscription subscription = topics.get(drop.subscription);
    if (subscription == null) {
      return true;
    }
    Dropped report = new Dropped(subscription.match().name(), subscription.uri());
    return drop.queue.test(
        new Asked(loop.index(), topics.clusterName(), report.procedure(), report.payload()));
  }
}
