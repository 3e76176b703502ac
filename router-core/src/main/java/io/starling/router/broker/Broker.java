package io.starling.router.broker;

import io.starling.router.history.Histories;
import io.starling.router.history.HistoryMeta;
import io.starling.router.history.HistoryParts;
import io.starling.router.history.HistoryTail;
import io.starling.router.history.HistoryTails;
import io.starling.router.history.HistoryUpkeep;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.loop.LongMap;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.memory.NamedPublications;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.meta.MetaEvents;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.port.Compatibility;
import io.starling.router.port.Counter;
import io.starling.router.port.Descriptions;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.Outlet;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.RemoteNode;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.Unsubscribe;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The broker of one realm on one loop (WAMP, "Publish and Subscribe"). It manages subscriptions and
 * routes publications to them.
 *
 * <p>Threads: belongs to one loop.
 */
public final class Broker implements MetaEvents {

  private final Loop loop;
  private final Rules rules;
  private final Topics topics;
  private final RetainedEvents retained;
  private final Histories histories;
  private final Broker[] siblings;
  private final Subscriptions subscriptions;
  private final Publications publications;
  private final OutletFeed outlet;
  private final Deliveries deliveries;
  private final HistoryTails tails;
  private final Follows follows;
  private final MissedEvents missed;

  /**
   * Creates the broker of a realm on a loop.
   *
   * @param outlet forwards publications to external systems
   * @param siblings the realm's brokers by loop index, later including this one
   */
  public Broker(
      Loop loop,
      Rules rules,
      Topics topics,
      RetainedEvents retained,
      Histories histories,
      NamedPublications named,
      Outlet outlet,
      Broker[] siblings) {
    this.loop = loop;
    this.rules = rules;
    this.topics = topics;
    this.retained = retained;
    this.histories = histories;
    this.siblings = siblings;
    LongMap<Members> members = new LongMap<>();
    this.deliveries = new Deliveries(loop, rules, topics, members, siblings);
    this.outlet = new OutletFeed(loop, rules.settings().uri(), retained.incarnation(), outlet);
    this.publications =
        new Publications(loop, rules, topics, retained, histories, named, this.outlet, deliveries);
    this.subscriptions =
        new Subscriptions(
            loop, rules, topics, retained, members, deliveries.crowds(), publications);
    this.tails = new HistoryTails(loop, histories);
    this.follows = new Follows(loop, rules, subscriptions, tails);
    this.missed = new MissedEvents(loop, rules.settings().uri(), members);
  }

  /**
   * Registers the meta procedures for subscriptions and topics.
   *
   * @param written topic descriptions by administrators
   */
  public void addTo(MetaProcedures procedures, Descriptions written) {
    publications.addTo(procedures);
    tails.addTo(procedures);
    new SubscriptionMeta(rules, topics, histories, siblings).addTo(procedures);
    new HistoryMeta(rules, topics::subscribed, histories, tails, retained.incarnation())
        .addTo(procedures);
    new HistoryUpkeep(histories, tails).addTo(procedures);
    HistoryParts.addTo(procedures);
    new RetentionMeta(rules, retained).addTo(procedures);
    new TopicMeta(rules, retained, written).addTo(procedures);
  }

  Loop loop() {
    return loop;
  }

  Subscriptions subscriptions() {
    return subscriptions;
  }

  Deliveries deliveries() {
    return deliveries;
  }

  /** Handles SUBSCRIBE. */
  public void subscribe(Subscriber subscriber, Subscribe request) {
    if (request.options().wantsState()) {
      subscriptions.watch(subscriber, request);
    } else if (Follows.isWanted(request.options())) {
      follows.subscribe(subscriber, request);
    } else {
      subscriptions.subscribe(subscriber, request);
    }
  }

  /**
   * Subscribes an internal reader to a durable topic, until {@link #leave}.
   *
   * @param subscriber has no client
   * @param otherwise called once if reading fails or ends, with the reason and where to restart
   */
  public void follow(
      Subscriber subscriber,
      MatchPolicy match,
      Uri topic,
      Start start,
      EventReader reader,
      BiConsumer<String, Start> otherwise) {
    follows.follow(subscriber, match, topic, start, reader, otherwise);
  }

  /** Resolves a start to a position. The future fails if the lookup is refused. */
  public void findPosition(
      MatchPolicy match, Uri topic, Start start, CompletableFuture<Place> found) {
    follows.findPosition(match, topic, start, found);
  }

  /** See {@link HistoryTail#revision}; empty if no durable history covers the topic. */
  public OptionalLong historyRevision(MatchPolicy match, Uri topic) {
    HistoryTail tail = tails.of(match, topic);
    return tail == null ? OptionalLong.empty() : OptionalLong.of(tail.revision());
  }

  /** Called when the realm's histories may have changed. */
  public void settingsChanged() {
    tails.settingsChanged();
  }

  /** Called when the realm is deleted. */
  public void close() {
    tails.close();
    outlet.close();
  }

  /** Handles UNSUBSCRIBE. */
  public void unsubscribe(Subscriber subscriber, Unsubscribe request) {
    subscriptions.unsubscribe(subscriber, request);
  }

  /** Ends all subscriptions of a session. */
  public void leave(Subscriber subscriber) {
    subscriptions.leave(subscriber);
  }

  /**
   * Describes up to {@value Subscriptions#TOLD_MAX} subscriptions of a session. Each row has the
   * topic or pattern, its match policy, whether it matches {@code topic}, whether the grants
   * withhold {@code topic}, whether it is a live map, and whether it has a position.
   */
  public List<List<Object>> subscriptions(Subscriber subscriber, Uri topic) {
    return subscriptions.of(subscriber, topic);
  }

  /**
   * Returns whether a session may receive a topic: a grant allows the topic, or a dynamic
   * authorizer has allowed a subscription that matches it.
   */
  public boolean mayReceive(Subscriber subscriber, Uri topic) {
    return subscriptions.mayReceive(subscriber, topic);
  }

  /**
   * Ends the memberships that a permission change has forbidden.
   *
   * @return the number of memberships checked
   */
  public int revokeForbidden(Subscriber subscriber, Predicate<AccessRequest> isRevoked) {
    return subscriptions.revokeForbidden(subscriber, isRevoked);
  }

  /** Records that a dynamic authorizer has allowed a subscription again, and for how long. */
  public void confirm(Subscriber subscriber, AccessRequest request, Decision decision) {
    subscriptions.confirm(subscriber, request, decision);
  }

  /** Repeats a SUBSCRIBE that was already authorized, if the session still has its subscription. */
  public void resubscribe(Subscriber subscriber, Subscribe request) {
    if (subscriptions.membership(subscriber, request) != null) {
      subscriptions.admit(subscriber, request);
    }
  }

  /**
   * Handles PUBLISH.
   *
   * @param batch waits for slow subscribers instead of dropping the event; null for none
   */
  public void publish(Peer publisher, Publish request, @Nullable IngressBatch batch) {
    publications.publish(publisher, request, batch);
  }

  /**
   * Publishes an event from an external system.
   *
   * @param ingressBatch the event's batch
   * @return the error, or null if it was published
   */
  public @Nullable Uri publish(IngressEvent event, IngressBatch ingressBatch) {
    return publications.publish(event, ingressBatch);
  }

  /** Finds out which of a session's next publications are already stored; see {@link IdLookup}. */
  public CompletableFuture<?> lookUpIds(Peer publisher, List<Publish> planned) {
    return publications.lookUpIds(publisher, planned);
  }

  /** Publishes a testament of a session that has just been closed. */
  public void execute(Peer testator, Publish testament) {
    publications.execute(testator, testament);
  }

  /**
   * Delivers another node's publication to this node's subscribers.
   *
   * @param ingressBatch the publication's batch, or null
   */
  public void receive(NodeMessage.Published message, @Nullable IngressBatch ingressBatch) {
    publications.receive(Publication.of(message, ingressBatch));
  }

  /**
   * Drops an event of another node, because too many of its realm's messages are waiting.
   *
   * @param queue takes the report for the subscribers, or returns false while it has no room
   */
  public void shed(NodeMessage.Published message, Predicate<NodeMessage> queue) {
    deliveries.shed(Publication.of(message, null), queue);
  }

  /** Counts events that another node could not send here, and informs their subscribers. */
  public void missed(RemoteNode from, Outages.Gap gap) {
    Subscription subscription = topics.find(gap.match(), gap.uri());
    if (subscription == null || subscription.loops() == 0) {
      loop.counters().add(Counter.EVENTS_DROPPED_LINK, gap.events());
      return;
    }
    AtomicBoolean isCounted = new AtomicBoolean();
    for (long loops = subscription.loops(); loops != 0; loops &= loops - 1) {
      Broker home = siblings[Long.numberOfTrailingZeros(loops)];
      loop.post(
          home.loop,
          () -> {
            if (home.missed.report(subscription.id(), Party.of(from), gap.events())
                && !isCounted.getAndSet(true)) {
              home.loop.counters().add(Counter.EVENTS_DROPPED_LINK, gap.events());
            }
          },
          0);
    }
  }

  /** Informs the subscribers on all loops that another node has dropped their events. */
  public void dropped(MatchPolicy match, Uri uri) {
    Subscription subscription = topics.find(match, uri);
    if (subscription == null) {
      return;
    }
    for (long loops = subscription.loops(); loops != 0; loops &= loops - 1) {
      Broker home = siblings[Long.numberOfTrailingZeros(loops)];
      loop.post(home.loop, () -> home.missed.dropped(subscription.id()), 0);
    }
  }

  /**
   * Informs this loop's subscribers that another node was cut off; from any thread.
   *
   * @param sessions the number of the realm's sessions on this node
   */
  public void reportOutage(long sessions) {
    Loop.postFromOutside(loop, () -> missed.disconnected(sessions), 0);
  }

  MissedEvents missedEvents() {
    return missed;
  }

  @Override
  public boolean isHeard(Uri topic) {
    return publications.isHeard(topic);
  }

  @Override
  public void publish(Uri topic, Payload payload, long excluded) {
    publications.publish(topic, payload, excluded);
  }

  /** Returns the router that the realm imitates. */
  public Compatibility compatibility() {
    return rules.settings().compatibility();
  }
}
