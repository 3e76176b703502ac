package io.starling.router.broker;

import io.starling.router.diagnostics.traffic.Traffic.Measure;
import io.starling.router.history.Follower;
import io.starling.router.loop.Broadcast;
import io.starling.router.loop.LongMap;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.loop.Peer;
import io.starling.router.loop.RemoteFanOut;
import io.starling.router.memory.ValueSize;
import io.starling.router.port.Counter;
import io.starling.router.port.EventReceivers;
import io.starling.router.port.Fate;
import io.starling.router.port.Limits;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.router.port.WhenFull;
import io.starling.router.realm.Rules;
import io.starling.router.routing.Matches;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Receivers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Routes publications to subscribers, using the realm's subscription snapshot. Members on this loop
 * get the event immediately. Every other interested loop gets one mail, and every interested node
 * one message. Membership is checked on the member's loop.
 *
 * <p>Threads: belongs to one loop.
 */
final class Deliveries {

  /** The position of a publication that is for all members, whenever they joined. */
  private static final long AT_ONCE = Long.MAX_VALUE;

  /** From this many members on a loop, a broadcast is sent in slices; see {@link #isPaced}. */
  static final int PACED_MEMBERS_MIN = 5_000;

  private static final int PACED_BYTES_MAX = 16 << 10;

  private final Loop loop;
  private final Rules rules;
  private final Topics topics;
  private final Limits limits;
  private final LongMap<Members> members;
  private final Broker[] siblings;
  private final TransitDrops drops;
  private final RemoteFanOut.Share remoteShare;
  private final Crowds crowds = new Crowds();
  private final Matches<Subscription> matches = new Matches<>();

  /**
   * Creates the routing for one loop.
   *
   * @param members this loop's members, by subscription id
   * @param siblings the realm's brokers by loop index
   */
  Deliveries(Loop loop, Rules rules, Topics topics, LongMap<Members> members, Broker[] siblings) {
    this.loop = loop;
    this.rules = rules;
    this.topics = topics;
    this.limits = loop.limits();
    this.members = members;
    this.siblings = siblings;
    this.remoteShare = loop.remoteFanOut().newShare();
    this.drops = new TransitDrops(loop, topics);
  }

  /**
   * Routes a publication from this loop to all loops and nodes.
   *
   * @param position its position among the retained events, or 0 if it is not retained
   */
  void route(Publication publication, long position) {
    matches.clear();
    topics.match(publication.topic(), matches);
    routeHere(publication, position, AT_ONCE, false);
    sendToNodes(publication, matches);
    matches.clear();
  }

  /**
   * Routes another node's publication to all loops, but to no further node.
   *
   * @param position as for {@link #route}
   * @param isSuperseded whether a newer retained event of its topic arrived first. Members that
   *     joined since then already have the newer one
   */
  void receive(Publication publication, long position, boolean isSuperseded) {
    matches.clear();
    topics.match(publication.topic(), matches);
    routeHere(publication, position, isSuperseded ? position : AT_ONCE, true);
    matches.clear();
  }

  /** See {@link Broker#shed}. */
  void shed(Publication publication, Predicate<NodeMessage> queue) {
    matches.clear();
    topics.match(publication.topic(), matches);
    for (int i = 0; i < matches.size(); i++) {
      if (matches.get(i).loops() != 0) {
        drops.add(queue, matches.get(i));
      }
    }
    if (interestedLoops() != 0) {
      countOverload(publication);
    }
    matches.clear();
  }

  Crowds crowds() {
    return crowds;
  }

  private void routeHere(
      Publication publication, long position, long positionHere, boolean isRemote) {
    long loops = interestedLoops();
    if (publication.payload() instanceof EncodedPayload payload
        && (matches.size() > 1 || Long.bitCount(loops) > 1)) {
      payload.keepTranscodings();
    }
    for (int i = 0; i < matches.size(); i++) {
      Subscription subscription = matches.get(i);
      if (subscription.isOn(loop.bit())) {
        deliver(publication, subscription.id(), positionHere);
      }
    }
    for (long others = loops & ~loop.bit(); others != 0; others &= others - 1) {
      post(publication, position, Long.numberOfTrailingZeros(others), isRemote);
    }
  }

  private long interestedLoops() {
    long loops = 0;
    for (int i = 0; i < matches.size(); i++) {
      loops |= matches.get(i).loops();
    }
    return loops;
  }

  /** Posts one mail to a loop, for all of its subscribers. */
  private void post(Publication publication, long position, int receiver, boolean isRemote) {
    Broker sibling = siblings[receiver];
    long bytes = publication.payload().size();
    if (publication.intake() == null && !sibling.loop().mailbox().hasRoom(bytes)) {
      dropForMailbox(publication, sibling, matches);
      return;
    }
    publication.payload().retain();
    if (publication.intake() != null) {
      publication.intake().begin();
    }
    Deliveries there = sibling.deliveries();
    List<Subscription> subscriptions = matchesOn(there.loop.bit());
    int fanOut = isRemote ? there.crowds.deliveries(subscriptions, bytes) : 0;
    if (fanOut > 0) {
      there.remoteShare.posted(loop, fanOut);
    }
    loop.post(there.loop, new Delivery(there, publication, position, subscriptions, fanOut), bytes);
  }

  private List<Subscription> matchesOn(long loopBit) {
    List<Subscription> there = new ArrayList<>(matches.size());
    for (int i = 0; i < matches.size(); i++) {
      if (matches.get(i).isOn(loopBit)) {
        there.add(matches.get(i));
      }
    }
    return there;
  }

  /** Sends one message to each node, for all of its subscribers. */
  private void sendToNodes(Publication publication, Matches<Subscription> matching) {
    List<RemoteNode> sent = List.of();
    Published message = null;
    for (int i = 0; i < matching.size(); i++) {
      for (RemoteNode node : matching.get(i).nodes()) {
        if (sent.contains(node)) {
          continue;
        }
        if (message == null) {
          message = publication.toNodes(topics.clusterName());
          sent = new ArrayList<>();
        }
        sent.add(node);
        if (!send(node, message, publication)) {
          droppedFor(node, matching);
        }
      }
    }
    IngressBatch batch = publication.intake();
    if (batch != null) {
      topics.outages().published(publication.topic(), matching);
      if (message != null) {
        batch.forwarded(publication.topic(), topics.outages());
      }
    }
    if (publication.retained() != null) {
      sendToKeepers(publication, sent);
    }
  }

  private void droppedFor(RemoteNode node, Matches<Subscription> matching) {
    for (int i = 0; i < matching.size(); i++) {
      drops.add(node, matching.get(i));
    }
  }

  /** Every node stores a retained event, even without subscribers. */
  private void sendToKeepers(Publication publication, List<RemoteNode> sent) {
    for (RemoteNode node : loop.nodes().nodes()) {
      if (!sent.contains(node)) {
        send(node, publication.toNodes(topics.clusterName()), publication);
      }
    }
  }

  /** Returns false if the link has no room. The source of a batch pauses long before that. */
  private boolean send(RemoteNode node, Published message, Publication publication) {
    IngressBatch batch = publication.intake();
    if (!node.send(loop.index(), message, batch == null ? WhenFull.SHED : WhenFull.FAIL_LAST)) {
      loop.count(Counter.EVENTS_DROPPED_LINK);
      loop.lost(passage(publication, Party.of(node), Fate.LINK_BUSY));
      return false;
    }
    if (batch != null) {
      batch.sentTo(node);
    }
    if (loop.isObserved(rules.settings().uri())) {
      loop.tell(passage(publication, Party.of(node), Fate.FORWARDED));
    }
    return true;
  }

  /**
   * Posts a publication to all loops, including this one, and to all nodes. Call it in the realm's
   * write section, so that every loop sees the same order.
   *
   * @param position as for {@link #route}
   */
  void postToAll(Publication publication, long position) {
    long from = position == 0 ? AT_ONCE : position;
    Matches<Subscription> found = new Matches<>();
    topics.match(publication.topic(), found);
    List<Subscription> subscriptions = new ArrayList<>(found.size());
    long loops = 0;
    for (int i = 0; i < found.size(); i++) {
      subscriptions.add(found.get(i));
      loops |= found.get(i).loops();
    }
    long bytes = ValueSize.of(publication.payload());
    for (; loops != 0; loops &= loops - 1) {
      Broker receiver = siblings[Long.numberOfTrailingZeros(loops)];
      if (receiver.loop().mailbox().hasRoom(bytes)) {
        loop.post(
            receiver.loop(),
            new Delivery(receiver.deliveries(), publication, from, subscriptions, 0),
            bytes);
      } else {
        dropForMailbox(publication, receiver, found);
      }
    }
    sendToNodes(publication, found);
  }

  /** Returns this loop's members of a subscription, or null if it has none. */
  @Nullable Members members(long subscription) {
    return members.get(subscription);
  }

  private void dropForMailbox(
      Publication publication, Broker home, Matches<Subscription> matching) {
    for (int i = 0; i < matching.size(); i++) {
      drops.add(home, matching.get(i));
    }
    countOverload(publication);
  }

  private void countOverload(Publication publication) {
    loop.count(Counter.EVENTS_DROPPED_MAILBOX);
    loop.lost(passage(publication, Party.ROUTER, Fate.NODE_BUSY));
  }

  private Passage passage(Publication publication, Party to, Fate fate) {
    return publication.passage(rules.settings().uri(), to, fate);
  }

  private record Delivery(
      Deliveries receiver,
      Publication publication,
      long position,
      List<Subscription> subscriptions,
      int remoteFanOut)
      implements Mail {

    @Override
    public Owner owner() {
      Peer publisher = publication.publisher();
      return new Owner(receiver.rules.settings().uri(), publisher == null ? 0 : publisher.id());
    }

    @Override
    public void deliver() {
      for (Subscription subscription : subscriptions) {
        receiver.deliver(publication, subscription.id(), position);
      }
    }

    @Override
    public void discard() {
      publication.payload().release();
      if (remoteFanOut > 0) {
        receiver.remoteShare.handled(remoteFanOut);
      }
      if (publication.intake() != null) {
        publication.intake().end();
      }
    }
  }

  private void deliver(Publication publication, long subscription, long position) {
    Members group = members.get(subscription);
    if (group == null) {
      return;
    }
    deliver(publication, group, position);
    if (group.hasSeparate()) {
      group.separate().forEach(separate -> deliver(publication, separate, position));
    }
  }

  private void deliver(Publication publication, Members group, long position) {
    Event event = publication.event(group.id, group.match);
    Notice notice = publication.publisher() == null ? Notice.of(publication, loop, rules) : null;
    boolean mayBePast = position != AT_ONCE && group.hasReplayed();
    boolean mayBeReplaying = group.hasReplaying();
    boolean mayBeFollowing = group.hasFollowing() && publication.isRecordable();
    boolean mayKeepFlag = publication.retained() != null && group.hasReplayed();
    boolean isObserved = loop.isObserved(rules.settings().uri());
    boolean hasLists = !publication.receivers().equals(Receivers.ALL);
    boolean isPaced = isPaced(publication, group) && !hasLists;
    Broadcast broadcast = group.size() == 1 ? null : new Broadcast(isPaced ? onHeap(event) : event);
    Broadcast flagged =
        mayKeepFlag ? new Broadcast(publication.retainedEvent(group.id, group.match)) : null;
    Event kept = null;
    // Iterates backwards, because closing a slow receiver moves the last member into its slot.
    for (int i = group.size() - 1; i >= 0; i--) {
      Subscriber subscriber = group.get(i);
      Follower follower = mayBeFollowing ? group.follower(i) : null;
      if (follower != null) {
        follower.tail.wake(follower, publication.id());
        continue;
      }
      // A withheld event is no loss, and never makes its publisher wait for this subscriber.
      if ((mayBePast && group.isPast(i, position))
          || group.withholds(i, publication.topic(), rules)) {
        continue;
      }
      Peer peer = subscriber.peer;
      boolean isFor =
          publication.isFor(peer)
              ? notice == null || notice.isFor(peer)
              : OperatorTopics.isFor(publication.topic(), peer, rules);
      boolean isSent = isFor && hasRoom(subscriber, publication, event);
      if (isSent) {
        GapNotice gap = group.member(i).gap;
        if (gap != null) {
          gap.send();
        }
        Replay replay = mayBeReplaying ? group.replay(i) : null;
        if (flagged != null && group.keepsRetainFlag(i)) {
          send(subscriber, replay, flagged);
        } else if (replay != null) {
          kept = kept == null ? onHeap(event) : kept;
          subscriber.replays().hold(replay, kept);
        } else if (hasLists && peer.link().wantsReceiverLists()) {
          peer.send(EventReceivers.attach(event, publication.receivers(), peer.link()));
        } else if (broadcast == null) {
          peer.send(event);
        } else if (isPaced) {
          peer.sendPaced(broadcast);
        } else {
          peer.send(broadcast);
        }
      }
      if (isObserved && (isSent || !isFor)) {
        Fate fate = isSent ? Fate.DELIVERED : publication.reason(peer);
        loop.tell(passage(publication, peer.party(), fate));
      }
    }
  }

  /**
   * A paced event is not charged to a memory account, so large events are not paced. Neither are
   * ingress events, whose batch must see the subscribers' queues grow.
   */
  private static boolean isPaced(Publication publication, Members group) {
    return group.size() >= PACED_MEMBERS_MIN
        && publication.intake() == null
        && publication.payload() instanceof EncodedPayload payload
        && payload.size() <= PACED_BYTES_MAX;
  }

  private static void send(Subscriber subscriber, @Nullable Replay replay, Broadcast broadcast) {
    if (replay == null) {
      subscriber.peer.send(broadcast);
    } else {
      subscriber.replays().hold(replay, onHeap(broadcast.event()));
    }
  }

  /** Copies the payload to the heap, so that the event can wait for a replay. */
  private static Event onHeap(Event event) {
    return new Event(
        event.subscription(), event.publication(), event.details(), event.payload().onHeap());
  }

  /** Applies the slow receiver policy. Returns false if the event is dropped. */
  private boolean hasRoom(Subscriber subscriber, Publication publication, Event event) {
    if (!subscriber.isAbove(limits.outboundSoft())) {
      return true;
    }
    subscriber.peer.missed(0);
    boolean isPromised = subscriber.peer.link().mustDeliver(event);
    IngressBatch ingressBatch = publication.intake();
    if (ingressBatch != null
        && !subscriber.peer.link().mayMiss(event)
        && !subscriber.isAbove(limits.outboundHard())
        && subscriber.holdUp(ingressBatch, event)) {
      return true;
    }
    if (isPromised
        ? subscriber.isAbove(limits.outboundHard())
        : limits.slowReceiver() == SlowReceiverPolicy.CLOSE) {
      loop.lost(passage(publication, subscriber.peer.party(), Fate.SLOW_READER));
      missed(subscriber, publication);
      subscriber.peer.overflow();
      return false;
    }
    Peer publisher = publication.publisher();
    if (limits.slowReceiver() == SlowReceiverPolicy.PAUSE
        && publisher != null
        && !subscriber.isAbove(limits.outboundHard())) {
      pause(publisher, subscriber);
      return true;
    }
    if (isPromised) {
      return true;
    }
    loop.count(Counter.EVENTS_DROPPED_SLOW_RECEIVER);
    loop.lost(passage(publication, subscriber.peer.party(), Fate.SLOW_READER));
    missed(subscriber, publication);
    subscriber.missed(event, GapNotice.Reason.OVERFLOW);
    return false;
  }

  private void missed(Subscriber subscriber, Publication publication) {
    subscriber.peer.missed(1);
    loop.traffic()
        .addEvent(rules.settings().uri(), publication.topic(), Measure.DROPS, 0, loop.now());
  }

  private static void pause(Peer publisher, Subscriber subscriber) {
    if (!publisher.equals(subscriber.peer) && !subscriber.hasWaiting(publisher)) {
      subscriber.addWaiting(new PausedPublisher(publisher, subscriber));
    }
  }
}
