package io.starling.router.broker;

import io.starling.router.loop.Broadcast;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Delivers one event of the router's own to the exact subscribers on one loop. It never drops the
 * event: a subscriber that reaches the hard outbound limit is closed instead.
 *
 * <p>Each receiver's connection copies the event. The fan-out therefore pauses for a timer tick
 * after each slice of subscribers, so that the loop writes those copies and serves other clients.
 * It pauses longer while most of a slice is still queued, because the network is then the
 * bottleneck and more copies would only fill the node's memory. A few stalled subscribers delay
 * nothing.
 *
 * <p>Threads: belongs to one loop.
 */
public final class LocalFanOut extends Timer {

  private static final int SLICE_BYTES = 4 << 20;

  /** The minimum cost of an event, because each subscriber also costs a system call. */
  private static final int EVENT_BYTES_MIN = 2 << 10;

  private static final long PAUSE_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final Loop loop;
  private final Event event;
  private final Runnable then;
  private final Queue<Subscriber> remaining = new ArrayDeque<>();
  private final List<Subscriber> slice = new ArrayList<>();
  private long sliceSentAt;

  private LocalFanOut(Broker broker, long subscription, Payload payload, Runnable then) {
    this.loop = broker.loop();
    this.event = new Event(subscription, loop.drawPublicationId(), EventDetails.DEFAULT, payload);
    this.then = then;
    Members members = broker.deliveries().members(subscription);
    for (int i = 0; members != null && i < members.size(); i++) {
      remaining.add(members.get(i));
    }
  }

  /** See {@link io.starling.router.InternalClient#publishLocally}. From any thread. */
  public static void start(
      Topics topics, Broker[] brokers, Uri topic, Supplier<Payload> source, Runnable then) {
    Subscription subscription = topics.find(MatchPolicy.EXACT, topic);
    if (subscription == null || subscription.loops() == 0) {
      then.run();
      return;
    }
    Payload payload = source.get();
    if (payload instanceof EncodedPayload encoded) {
      encoded.keepTranscodings();
    }
    AtomicInteger busyLoops = new AtomicInteger(Long.bitCount(subscription.loops()));
    Runnable loopDone =
        () -> {
          if (busyLoops.decrementAndGet() == 0) {
            then.run();
          }
        };
    for (long loops = subscription.loops(); loops != 0; loops &= loops - 1) {
      Broker broker = brokers[Long.numberOfTrailingZeros(loops)];
      Loop.postFromOutside(
          broker.loop(),
          () -> new LocalFanOut(broker, subscription.id(), payload, loopDone).sendSlice(),
          payload.size());
    }
  }

  @Override
  public void expired(long nowNanos) {
    long congested = slice.stream().filter(it -> it.peer.isOpen() && it.isAbove(0)).count();
    if (2 * congested > slice.size() && nowNanos - sliceSentAt < PAUSE_MAX_NANOS) {
      pause();
    } else {
      sendSlice();
    }
  }

  private void sendSlice() {
    slice.clear();
    sliceSentAt = loop.now();
    Broadcast broadcast = new Broadcast(event);
    int cost = Math.max(event.payload().size(), EVENT_BYTES_MIN);
    for (int bytes = 0; bytes < SLICE_BYTES && !remaining.isEmpty(); bytes += cost) {
      Subscriber subscriber = remaining.remove();
      if (subscriber.membership(event.subscription()) != null) {
        subscriber.peer.send(broadcast);
        slice.add(subscriber);
      }
    }
    if (remaining.isEmpty()) {
      then.run();
    } else {
      pause();
    }
  }

  private void pause() {
    loop.timers().schedule(this, loop.now() + 1);
  }
}
