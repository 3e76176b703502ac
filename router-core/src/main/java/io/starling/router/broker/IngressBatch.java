package io.starling.router.broker;

import io.starling.router.port.IngressWait;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A batch of events from an external system. Its source gets a callback once the subscribers have
 * kept up, and only then sends more, so slow subscribers lose nothing.
 *
 * <pre>
 *   routed here, delivered on other loops and nodes, read by slow subscribers -> nothing is left
 *   -> then
 * </pre>
 *
 * <p>Threads: safe for all, except {@link #nodes} and {@link #sentTo}, which belong to the loop
 * that routes.
 */
public final class IngressBatch {

  private final IngressWait ingressWait;
  private final AtomicInteger left = new AtomicInteger(1);
  private final List<RemoteNode> nodes = new ArrayList<>(0);

  /** The topics of the events that were sent to other nodes. */
  private final List<Uri> forwarded = new ArrayList<>(0);

  private @Nullable Outages outages;
  private Runnable then = () -> {};

  /** Creates a batch. Call {@link #end(Runnable)} after routing its events. */
  public IngressBatch(IngressWait ingressWait) {
    this.ingressWait = ingressWait;
  }

  /** Returns the batch's wait settings, which are sent to other nodes. */
  public IngressWait awaited() {
    return ingressWait;
  }

  /** Returns how long the batch waits for a slow subscriber. */
  public Duration patience() {
    return Duration.ofMillis(ingressWait.patienceMillis());
  }

  long patienceNanos() {
    return TimeUnit.MILLISECONDS.toNanos(ingressWait.patienceMillis());
  }

  /** Returns the nodes to which its events were sent. */
  public List<RemoteNode> nodes() {
    return nodes;
  }

  void sentTo(RemoteNode node) {
    if (!nodes.contains(node)) {
      nodes.add(node);
    }
  }

  void forwarded(Uri topic, Outages ofRealm) {
    forwarded.add(topic);
    outages = ofRealm;
  }

  /** The link to a node ended before the node confirmed this batch. Call it on the routing loop. */
  public void lostWith(RemoteNode node) {
    if (outages != null) {
      outages.unconfirmed(node, forwarded);
    }
  }

  /** Adds a pending operation. */
  public void begin() {
    left.incrementAndGet();
  }

  /** Completes a pending operation. */
  public void end() {
    if (left.decrementAndGet() == 0) {
      then.run();
    }
  }

  /**
   * Signals that all events were routed.
   *
   * @param next runs once, on a loop's thread, when no operation is pending
   */
  public void end(Runnable next) {
    then = next;
    end();
  }
}
