package io.starling.mqtt.session;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.topic.TopicFilter;
import io.starling.router.loop.Timer;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Follows a persistent session's SUBSCRIBE until the events that were published before it have
 * arrived from all nodes. Such an event can change a retained value after its replay, and be in no
 * queue. At the end, each topic whose last value has not come from the store is therefore queued.
 */
final class LateEvents extends Timer {

  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private record Value(long publication, Delivery delivery) {}

  private final MqttSession session;
  private final PersistentSession persistent;

  private final Set<TopicFilter> replayed = new HashSet<>();

  /** The last value that the router has reported for each topic. */
  private final Map<Uri, Value> reported = new LinkedHashMap<>();

  /** The publication of the last value that has come from the store. */
  private final Map<Uri, Long> sent = new HashMap<>();

  /**
   * The numbers of the latest subscription, and of those that a fence has started or passed for.
   */
  private int latest;

  private int fenced;
  private int passed;
  private boolean haveArrived;
  private boolean hasNewFilter;

  LateEvents(MqttSession session, PersistentSession persistent) {
    this.session = session;
    this.persistent = persistent;
  }

  /** A filter is about to be stored or replayed. {@link #startFence} follows. */
  void subscribed(boolean isNew) {
    latest++;
    haveArrived = false;
    hasNewFilter |= isNew;
  }

  void replaying(TopicFilter pattern) {
    replayed.add(pattern);
  }

  /**
   * Returns whether a message from the store must not precede its event. A replay could follow it,
   * or a QoS 0 message that no subscription matched on its publisher's node.
   */
  boolean needsEvent(MqttMessage message) {
    return hasNewFilter || message.retain();
  }

  /** The router has reported a live event that changes a retained value. */
  void reported(long publication, Delivery delivery) {
    Uri topic = delivery.message().topic().uri();
    reported.remove(topic);
    if (!haveArrived && delivery.qos() > 0) {
      reported.put(topic, new Value(publication, delivery));
    }
  }

  /** A retained value has come from the store. A replay alone adds no entry. */
  void sent(Content content) {
    Uri topic = content.message().topic().uri();
    if (content.isReplay() && !reported.containsKey(topic)) {
      sent.remove(topic);
    } else {
      sent.put(topic, content.provenance().publication());
    }
  }

  /**
   * All nodes now queue the later messages of the filters so far. The fence is no {@link
   * FenceWait}, because the SUBACK does not wait for it, and an early end could leave the client
   * with an old value.
   */
  void startFence() {
    if (fenced == latest) {
      return;
    }
    int number = latest;
    fenced = number;
    Runnable then = session.claim().onLoop(() -> fencePassed(number));
    session.router().afterArrival(session.realm().uri(), then);
  }

  private void fencePassed(int number) {
    passed = Math.max(passed, number);
    proceed();
  }

  @Override
  public void expired(long nowNanos) {
    session.link().execute(this::proceed);
  }

  /** The router keeps live events back while it replays. */
  private void proceed() {
    if (passed < latest || haveArrived || !session.isConnected()) {
      return;
    }
    if (session.handle().isReplaying()) {
      session.router().timers().schedule(this, session.now() + RECHECK_NANOS);
      return;
    }
    haveArrived = true;
    int number = latest;
    if (reported.isEmpty()) {
      end(number);
    } else {
      persistent.afterQueued(() -> end(number));
    }
  }

  private void end(int number) {
    if (number < latest) {
      return;
    }
    reported.forEach(
        (topic, value) -> {
          if (sent.getOrDefault(topic, 0L) != value.publication()
              && session.subscriptions().matches(topic, replayed)) {
            persistent.enqueue(value.publication(), asReplay(value.delivery()));
          }
        });
    persistent.lateEventsEnded();
  }

  /** Later messages on its topic may have been sent. No replay has an empty payload. */
  private static Delivery asReplay(Delivery live) {
    return live.message().payload().length == 0
        ? live
        : new Delivery(live.message(), live.qos(), true, live.subscriptionIds());
  }
}
