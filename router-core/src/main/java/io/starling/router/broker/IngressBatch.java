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
 * Events that another system has brought in together. Whoever did so is told when the subscribers
 * keep up with them, and brings more only then. So slow subscribers lose nothing.
 *
 * <pre>
 *   routed here, delivered on other loops and nodes, read by slow subscribers -> nothing is left
 *   -> then
 * </pre>
 *
 * <p>Threads: safe for all, but for {@link #nodes} and {@link #sentTo}, which belong to the loop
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

  /** Makes a batch whose events are still to be routed; {@link #end(Runnable)} says they are. */
  public IngressBatch(IngressWait ingressWait) {
    this.ingressWait = ingressWait;
  }

  /** Returns what other nodes are told of it. */
  public IngressWait awaited() {
    return ingressWait;
  }

  /** Returns how long it waits for a slow subscriber. */
  public Duration patience() {
    return Duration.ofMillis(ingressWait.patienceMillis());
  }

  long patienceNanos() {
    return TimeUnit.MILLISECONDS.toNanos(ingressWait.patienceMillis());
  }

  /** Returns the nodes that have got events of it. */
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

  /** There is something more to wait for. */
  public void begin() {
    left.incrementAndGet();
  }

  /** There is something less to wait for. */
  public void end() {
    if (left.decrementAndGet() == 0) {
      then.run();
    }
  }

  /**
   * All events were routed.
   *
   * @param next is called once, on the thread of a loop, when nothing is left to wait for
   */
  public void end(Runnable next) {
    then = next;
    end();
  }
}
