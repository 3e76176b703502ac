package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Applies backpressure to ingress batches until a slow subscriber's queue has shrunk. After a
 * timeout, batches stop waiting until the subscriber catches up, so one client cannot stall a feed.
 *
 * <p>MQTT publishers wait only while the queue shrinks, so a subscriber that has stopped reading
 * delays them for less than a second.
 *
 * <p>Threads: belongs to the subscriber's loop.
 */
final class AwaitedSubscriber extends Timer {

  private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(800);
  private static final long SAMPLE_NANOS = STALL_NANOS / 8;

  private final Subscriber subscriber;
  private final Loop loop;
  private final List<IngressBatch> systems = new ArrayList<>(1);
  private final List<IngressBatch> clients = new ArrayList<>(1);
  private final long deadlineNanos;
  private long progressNanos;
  private long queuedBytes;
  private boolean isStalled;
  private boolean isGivenUp;

  AwaitedSubscriber(Subscriber subscriber, long patienceNanos) {
    this.subscriber = subscriber;
    this.loop = subscriber.peer.loop();
    this.deadlineNanos = loop.now() + patienceNanos;
    this.progressNanos = loop.now();
    this.queuedBytes = subscriber.queuedBytes();
    schedule(loop.now());
  }

  /** Makes a batch wait for the subscriber. Returns false after a timeout. */
  boolean holdUp(IngressBatch ingressBatch, boolean isOfClient) {
    if (isGivenUp || (isOfClient && isStalled)) {
      return false;
    }
    List<IngressBatch> waiting = isOfClient ? clients : systems;
    if (!waiting.contains(ingressBatch)) {
      ingressBatch.begin();
      waiting.add(ingressBatch);
    }
    return true;
  }

  private void schedule(long nowNanos) {
    loop.timers().schedule(this, nowNanos + Math.min(SAMPLE_NANOS, deadlineNanos - nowNanos));
  }

  @Override
  public void expired(long nowNanos) {
    if (nowNanos - deadlineNanos >= 0) {
      isGivenUp = true;
      end();
      return;
    }
    long queued = subscriber.queuedBytes();
    progressNanos = queued < queuedBytes ? nowNanos : progressNanos;
    queuedBytes = queued;
    isStalled = nowNanos - progressNanos >= STALL_NANOS;
    schedule(nowNanos);
    if (isStalled) {
      release(clients);
    }
  }

  /** Releases all batches, because the subscriber has caught up or left. */
  void end() {
    loop.timers().cancel(this);
    release(systems);
    release(clients);
  }

  private static void release(List<IngressBatch> waiting) {
    waiting.forEach(IngressBatch::end);
    waiting.clear();
  }
}
