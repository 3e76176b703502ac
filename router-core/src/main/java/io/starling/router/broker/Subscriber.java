package io.starling.router.broker;

import io.starling.router.loop.LongMap;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Fate;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Resource;
import io.starling.router.port.Told;
import io.starling.wamp.message.Event;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The broker's state for one session: its subscriptions, its pending replays, and the publishers
 * that wait for it.
 *
 * <p>Threads: belongs to the session's home loop.
 */
public final class Subscriber {

  final Peer peer;
  private @Nullable LongMap<Members.Membership> memberships;
  private @Nullable List<PausedPublisher> waiting;
  private @Nullable AwaitedSubscriber awaited;
  private @Nullable Replays replays;
  private boolean hasLeft;

  /** The subscriptions that a protocol adapter keeps outside the broker. */
  private int external;

  public Subscriber(Peer peer) {
    this.peer = peer;
  }

  Members.@Nullable Membership membership(long subscription) {
    return memberships == null ? null : memberships.get(subscription);
  }

  /** Returns an event's topic, from its details or else from its subscription. */
  public @Nullable Uri topicOf(Event event) {
    Uri told = event.details().topic();
    Members.Membership membership = membership(event.subscription());
    return told != null || membership == null ? told : membership.members.uri;
  }

  /** Reports to any traces that a retained event, or its removal, was sent. */
  void traceRetained(Uri realm, Uri topic, Event event) {
    Loop loop = peer.loop();
    if (loop.isObserved(realm)) {
      loop.tell(new Passage(realm, topic, event, Party.UNKNOWN, peer.party(), Fate.DELIVERED));
    }
  }

  /** Records that the client's connection cannot carry an event. */
  public void undeliverable(Event event) {
    Members.Membership membership = membership(event.subscription());
    if (membership != null && membership.watcher != null) {
      membership.watcher.undeliverable(event);
    } else {
      missed(event, GapNotice.Reason.UNDELIVERABLE);
    }
  }

  void missed(Event event, GapNotice.Reason reason) {
    Members.Membership membership = membership(event.subscription());
    if (membership != null) {
      GapNotice.missedOne(membership, reason);
    }
  }

  /** Returns the number of subscriptions. */
  public int count() {
    return external + (memberships == null ? 0 : memberships.size());
  }

  /** Counts an adapter's subscription against the quotas. Returns the exceeded limit, or null. */
  public @Nullable LimitExceeded addExternal() {
    LimitExceeded limit = peer.enter(Resource.SUBSCRIPTIONS, count(), 0);
    external += limit == null ? 1 : 0;
    return limit;
  }

  /** Stops counting one of the adapter's subscriptions. */
  public void removeExternal() {
    if (external > 0) {
      external--;
      peer.leave(Resource.SUBSCRIPTIONS, 0);
    }
  }

  /** Returns the {@code id}, {@code uri} and {@code match} of each subscription. */
  public List<Map<String, Object>> describeSubscriptions() {
    return memberships().stream()
        .map(membership -> membership.members)
        .map(
            it ->
                Map.<String, Object>of(
                    "id", it.id, "uri", it.uri.text(), "match", it.match.wireName()))
        .toList();
  }

  void put(Members.Membership membership) {
    if (memberships == null) {
      memberships = new LongMap<>();
    }
    memberships.put(membership.members.id, membership);
  }

  Members.@Nullable Membership remove(long subscription) {
    return memberships == null ? null : memberships.remove(subscription);
  }

  List<Members.Membership> memberships() {
    List<Members.Membership> all = new ArrayList<>(count());
    if (memberships != null) {
      memberships.forEach((id, membership) -> all.add(membership));
    }
    return all;
  }

  /** Called when the session ends. */
  void clear() {
    while (external > 0) {
      removeExternal();
    }
    memberships = null;
    hasLeft = true;
  }

  /** Returns whether the session has ended, and so must not subscribe again. */
  boolean hasLeft() {
    return hasLeft;
  }

  /** Returns the session's replays, creating the queue if needed. */
  Replays replays() {
    Replays present = replays;
    if (present == null) {
      present = new Replays(this);
      replays = present;
    }
    return present;
  }

  /** Returns whether retained events, or live events that follow them, are still to be sent. */
  public boolean isReplaying() {
    return replays != null;
  }

  /** Called when the last replay has ended. */
  void forgetReplays() {
    replays = null;
    if (queuedBytes() <= peer.loop().limits().outboundSoft() / 2) {
      releaseWaiting();
    }
  }

  /** Returns the bytes queued for the client, in its link and in its replays. */
  long queuedBytes() {
    Replays present = replays;
    return peer.link().queuedBytes() + (present == null ? 0 : present.heldBytes());
  }

  /** Returns whether the client's queued bytes exceed a threshold. */
  boolean isAbove(long queued) {
    return replays == null ? peer.link().isAbove(queued) : queuedBytes() > queued;
  }

  void addWaiting(PausedPublisher publisher) {
    if (waiting == null) {
      waiting = new ArrayList<>(1);
    }
    waiting.add(publisher);
  }

  boolean hasWaiting(Peer publisher) {
    return waiting != null && waiting.stream().anyMatch(paused -> paused.isOf(publisher));
  }

  /** Makes an ingress batch wait for this session. Returns false after a timeout. */
  boolean holdUp(IngressBatch ingressBatch, Event event) {
    AwaitedSubscriber present = awaited;
    if (present == null) {
      present = new AwaitedSubscriber(this, ingressBatch.patienceNanos());
      awaited = present;
    }
    return present.holdUp(ingressBatch, event.details().attributes().containsKey(Told.MQTT));
  }

  void forget(PausedPublisher publisher) {
    if (waiting != null) {
      waiting.remove(publisher);
    }
  }

  /** Resumes waiting publishers and batches, after the queue has shrunk or the session left. */
  public void releaseWaiting() {
    if (awaited != null) {
      awaited.end();
      awaited = null;
    }
    if (waiting != null) {
      waiting.forEach(PausedPublisher::resume);
      waiting = null;
    }
  }
}
