package io.starling.router.broker;

import io.starling.router.broker.Members.Membership;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.ValueSize;
import io.starling.router.port.Counter;
import io.starling.router.port.Told;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The backlog of one SUBSCRIBE that asked for retained events: first those events, then the live
 * events that arrived during the replay.
 *
 * <p>It holds topics instead of retained events, so a slow reader does not pin events that the
 * realm has dropped. A topic whose event was replaced is skipped, because the newer event arrives
 * live.
 *
 * <p>Threads: belongs to the subscriber's loop.
 */
final class Replay {

  /** An event to send, with its approximate size. */
  record Due(Event event, long bytes) {}

  private static final int BYTES_OF_EVENT = 256;

  final Membership membership;
  private final Peer peer;
  private final Uri realm;
  private final RetainedEvents retained;
  private final Predicate<KeptEvent> isForPeer;
  private final Queue<Due> live = new ArrayDeque<>();
  private long liveBytes;
  private long upTo;
  private @Nullable Iterator<Uri> topics;
  private boolean owesEnd;
  private long sent;
  private long omitted;
  private long storedSince = Long.MAX_VALUE;

  Replay(Membership membership, RetainedEvents retained, Rules rules) {
    this.membership = membership;
    this.peer = membership.subscriber.peer;
    this.realm = rules.settings().uri();
    this.retained = retained;
    this.isForPeer =
        event ->
            event.isAddressedTo(peer.id(), peer.principal())
                && !membership.withholds(event.topic(), rules);
  }

  /**
   * Starts or restarts the replay, with the events up to a position.
   *
   * @param wantsEnd whether a {@link RetainedEnd} must follow them
   */
  void begin(long position, boolean wantsEnd) {
    upTo = position;
    topics = null;
    owesEnd |= wantsEnd;
    sent = 0;
  }

  /** Skips events at or after a time, because the member reads them from a history. */
  void omitStored(long sinceUnixMillis) {
    storedSince = sinceUnixMillis;
  }

  private boolean isStored(KeptEvent event) {
    return storedSince != Long.MAX_VALUE
        && retained.changes(event.topic(), peer.loop().now()).stream()
            .anyMatch(
                it ->
                    it.event() != null
                        && it.event().id() == event.id()
                        && Stamps.unixMillis(it.stamp()) >= storedSince)
        && !event.receivers().namesSessions();
  }

  /** Returns whether retained events and then a {@link RetainedEnd} are still to come. */
  boolean owesEnd() {
    return owesEnd;
  }

  /** Queues a live event, and returns its approximate size in bytes. */
  long hold(Event event) {
    long bytes = BYTES_OF_EVENT + ValueSize.of(event.payload());
    live.add(new Due(event, bytes));
    liveBytes += bytes;
    return bytes;
  }

  /** Returns the approximate size of the queued live events. */
  long liveBytes() {
    return liveBytes;
  }

  /** Removes and returns the next event, or null if none is left. */
  @Nullable Due next() {
    Iterator<Uri> left = topics;
    if (left == null) {
      left = topics();
      topics = left;
    }
    while (left.hasNext()) {
      List<KeptEvent> found = find(MatchPolicy.EXACT, left.next());
      if (!found.isEmpty() && !isStored(found.getFirst())) {
        sent++;
        KeptEvent event = found.getFirst();
        Event due = event.retained(membership.members.id, membership.members.match);
        membership.subscriber.traceRetained(realm, event.topic(), due);
        boolean countsDown =
            peer.link().replaysAll() && event.attributes().containsKey(Told.RETAINED_TTL);
        return new Due(countsDown ? withLifetimeLeft(due, event) : due, event.bytes());
      }
    }
    if (owesEnd) {
      owesEnd = false;
      peer.loop().post(peer.loop(), new RetainedEnd(membership, sent, omitted), 0);
    }
    Due next = live.poll();
    if (next != null) {
      liveBytes -= next.bytes;
    }
    return next;
  }

  private Event withLifetimeLeft(Event due, KeptEvent event) {
    EventDetails details = due.details();
    Map<String, Object> attributes = new HashMap<>(details.attributes());
    for (RetainedEvents.Change change : retained.changes(event.topic(), peer.loop().now())) {
      KeptEvent kept = change.event();
      if (kept != null && kept.id() == event.id() && change.nanos() > 0) {
        attributes.put(
            Told.RETAINED_TTL, Math.ceilDiv(change.nanos(), TimeUnit.SECONDS.toNanos(1)));
      }
    }
    return new Event(
        due.subscription(),
        due.publication(),
        EventDetails.of(
            details.topic(),
            details.publisher(),
            details.trustlevel(),
            true,
            details.passthru(),
            attributes),
        due.payload());
  }

  /** Returns the topics in event order. Above the replay limit, the oldest are omitted. */
  private Iterator<Uri> topics() {
    Loop loop = peer.loop();
    List<KeptEvent> events = find(membership.members.match, membership.members.uri);
    int limit = peer.link().replaysAll() ? events.size() : loop.limits().events().replay();
    omitted = Math.max(0, events.size() - limit);
    loop.counters().add(Counter.EVENTS_DROPPED_REPLAY, omitted);
    return events.stream().skip(omitted).map(KeptEvent::topic).toList().iterator();
  }

  private List<KeptEvent> find(MatchPolicy match, Uri uri) {
    return retained.find(match, uri, upTo, isForPeer, peer.loop().now());
  }
}
