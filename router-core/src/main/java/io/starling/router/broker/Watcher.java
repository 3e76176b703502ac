package io.starling.router.broker;

import io.starling.router.broker.Members.Membership;
import io.starling.router.loop.Broadcast;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.loop.Timer;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedCursor;
import io.starling.router.memory.RetainedView;
import io.starling.router.memory.RetainedView.Value;
import io.starling.router.port.Principal;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber that follows the retained events. It gets a snapshot in the order of the topics, and
 * the changes of the topics that the snapshot has passed.
 *
 * <p>While its client is slow, it remembers which topics have changed, and later sends their newest
 * values. If there are too many of them, it starts a new snapshot, which needs no memory.
 *
 * <p>Threads: belongs to the subscriber's loop.
 */
final class Watcher extends Timer {

  private enum Phase {
    /** Waits for the changes that are in the mailbox, so that the snapshot includes them. */
    WAITING,
    STARTING,
    SCANNING,
    ENDING,
    LIVE,
    ENDED
  }

  private static final long DELAY_NANOS_MIN = 10_000_000;
  private static final long DELAY_NANOS_MAX = 16 * DELAY_NANOS_MIN;
  private static final int TOPICS_PER_TURN = 256;
  private static final int BYTES_OF_TOPIC = 160;

  final Membership membership;
  private final Watchers watchers;
  private final RetainedView view;
  private final Peer peer;
  private final Loop loop;
  private final long queueLimit;
  private final LinkedHashSet<Uri> unsent = new LinkedHashSet<>();
  private long unsentBytes;
  private Phase phase = Phase.LIVE;

  private RetainedCursor cursor;

  /** The topic of the newest value that the running snapshot has sent. */
  private @Nullable Uri newest;

  private long newestStamp;
  private Principal viewer;
  private long delay = DELAY_NANOS_MIN;

  Watcher(Watchers watchers, Membership membership) {
    this.watchers = watchers;
    this.view = watchers.view();
    this.membership = membership;
    this.peer = membership.subscriber.peer;
    this.loop = peer.loop();
    this.cursor = newCursor();
    this.queueLimit = loop.limits().outboundSoft() / 2; // The rest is for events and results.
    this.viewer = peer.principal();
  }

  private RetainedCursor newCursor() {
    return view.cursor(membership.members.match, membership.members.uri);
  }

  String user() {
    return peer.principal().authid();
  }

  /** Starts a new snapshot. */
  void reload() {
    reset(Phase.WAITING);
    loop.post(
        loop,
        () -> {
          if (phase == Phase.WAITING) {
            phase = Phase.STARTING;
            watchers.wake(this);
          }
        },
        0);
  }

  /** Reports a change of {@link Watchers#isComplete}, unless a running snapshot will. */
  void repeatLoaded() {
    if (phase == Phase.LIVE) {
      phase = Phase.ENDING;
      watchers.wake(this);
    }
  }

  /** Receiver lists can name roles, so another role sees other values. */
  void rightsChanged() {
    Principal before = viewer;
    viewer = peer.principal();
    if (!before.authrole().equals(viewer.authrole())
        || !before.bindingGroups().equals(viewer.bindingGroups())) {
      reload();
    }
  }

  void end() {
    reset(Phase.ENDED);
  }

  private void reset(Phase next) {
    phase = next;
    newest = null;
    newestStamp = 0;
    loop.timers().cancel(this);
    unsent.clear();
    peer.letGo(unsentBytes);
    unsentBytes = 0;
  }

  /** Returns the newest event that the subscriber may see, or null. */
  @Nullable KeptEvent visible(List<KeptEvent> events) {
    for (KeptEvent event : events) {
      if (maySee(event)) {
        return event;
      }
    }
    return null;
  }

  private boolean maySee(KeptEvent event) {
    return event.isAddressedTo(peer.id(), peer.principal());
  }

  Event message(Uri topic, @Nullable KeptEvent value) {
    Members group = membership.members;
    return value == null ? notice("removed", topic) : value.retained(group.id, group.match);
  }

  /** Sends a change now or later, unless the snapshot has yet to reach its topic. */
  void changed(Uri topic, Broadcast message, boolean maySendNow) {
    if (phase != Phase.LIVE
        && phase != Phase.ENDING
        && (phase != Phase.SCANNING || !cursor.hasPassed(topic))) {
      return;
    }
    if (phase != Phase.LIVE) {
      noteIfNewest(view.get(topic, this::maySee));
    }
    if (maySendNow
        && unsentBytes == 0
        && peer.link().isAttached()
        && !peer.link().isAbove(queueLimit)) {
      peer.send(message);
      membership.subscriber.traceRetained(watchers.realm, topic, message.event());
    } else if (!unsent.contains(topic)) {
      postpone(topic);
    }
  }

  private void postpone(Uri topic) {
    if (unsentBytes >= loop.limits().outboundSoft() || !peer.keep(bytes(topic))) {
      reload();
      return;
    }
    unsent.add(topic);
    unsentBytes += bytes(topic);
    if (!isScheduled()) {
      watchers.wake(this);
    }
  }

  /** Replaces a value that the client's connection cannot carry with a notice. */
  void undeliverable(Event event) {
    if (event.details().retained()) {
      peer.send(notice("unreadable", membership.subscriber.topicOf(event)));
    } else {
      peer.overflow();
    }
  }

  @Override
  public void expired(long nowNanos) {
    watchers.wake(this);
  }

  /** Sends a part of the backlog. */
  void proceed() {
    long room = peer.link().isAttached() ? queueLimit - peer.link().queuedBytes() : 0;
    if (room <= 0) {
      loop.timers().schedule(this, loop.now() + delay);
      delay = Math.min(2 * delay, DELAY_NANOS_MAX);
      return;
    }
    delay = DELAY_NANOS_MIN;
    if (phase == Phase.STARTING) {
      phase = Phase.SCANNING;
      cursor = newCursor();
      peer.send(notice("loading", null));
    } else if (phase == Phase.ENDING) { // In a later turn, after any notice of an unreadable value.
      phase = Phase.LIVE;
      peer.send(loaded());
    }
    RetainedCursor.Turn turn = phase == Phase.SCANNING ? cursor.resume() : null;
    for (int i = 0; i < TOPICS_PER_TURN && room > 0 && hasBacklog(); i++) {
      room -= unsent.isEmpty() ? 0 : sendPostponed();
      room -= turn != null && phase == Phase.SCANNING ? scanNext(turn) : 0;
    }
    if (hasBacklog() || phase == Phase.ENDING) {
      watchers.wake(this);
    }
  }

  private boolean hasBacklog() {
    return phase == Phase.SCANNING || !unsent.isEmpty();
  }

  private long sendPostponed() {
    Uri topic = unsent.removeFirst();
    unsentBytes -= bytes(topic);
    peer.letGo(bytes(topic));
    return send(topic, view.get(topic, this::maySee));
  }

  private long scanNext(RetainedCursor.Turn turn) {
    if (!turn.hasNext()) {
      phase = Phase.ENDING;
      return 0;
    }
    Value value = turn.next(this::maySee);
    noteIfNewest(value);
    return value == null ? 0 : send(value.event().topic(), value);
  }

  private void noteIfNewest(@Nullable Value value) {
    if (value != null && value.stamp() > newestStamp) {
      newest = value.event().topic();
      newestStamp = value.stamp();
    }
  }

  /** Returns the approximate size of the message. */
  private long send(Uri topic, @Nullable Value value) {
    KeptEvent event = value == null ? null : value.event();
    Event message = message(topic, event);
    peer.send(message);
    membership.subscriber.traceRetained(watchers.realm, topic, message);
    return event == null ? bytes(topic) : event.bytes();
  }

  static long bytes(Uri topic) {
    return BYTES_OF_TOPIC + 2L * topic.byteLength();
  }

  private Event loaded() {
    Map<String, Object> fields = new LinkedHashMap<>(Map.of(RetainedState.NOTICE, "loaded"));
    if (!watchers.isComplete()) {
      fields.put(RetainedState.INCOMPLETE, true);
    }
    if (newest != null) {
      fields.put("newest", newest.text());
      newest = null;
    }
    return notice(fields, null);
  }

  private Event notice(String state, @Nullable Uri topic) {
    return notice(Map.of(RetainedState.NOTICE, state), topic);
  }

  /** A notice lacks the detail {@code retained}, so no publisher can forge one. */
  private Event notice(Map<String, Object> fields, @Nullable Uri topic) {
    return new Event(
        membership.members.id,
        loop.drawPublicationId(),
        EventDetails.of(topic, null, -1, false, null, Map.of()),
        Payload.of(List.of(), fields));
  }
}
