package io.starling.mqtt.session;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.persistent.Client;
import io.starling.mqtt.persistent.replica.PeerMessage;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.topic.Topic;
import io.starling.mqtt.topic.TopicFilter;
import io.starling.router.port.Authorizer.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions that a connection keeps in the session store: all of a persistent session, and
 * the shared ones of a clean session. It also sends the messages of groups.
 */
final class StoredSubscriptions {

  /** A group's message can go to a second member, which QoS 2 would not allow. */
  private static final int SHARED_QOS_MAX = 1;

  private final MqttSession session;
  private final Map<String, Subscription> byFilter = new LinkedHashMap<>(2);
  private Map<Long, Subscription> byGroup = Map.of();

  /** The stored filters that the client was not allowed when it connected. */
  private Set<String> refused = Set.of();

  private boolean isChanged;

  /** Offers can arrive while a session's subscriptions are still being restored. */
  private final List<Runnable> earlyOffers = new ArrayList<>(0);

  private boolean isRestored;

  StoredSubscriptions(MqttSession session) {
    this.session = session;
  }

  /** Takes over the subscriptions of an earlier connection. */
  void inherit(List<Subscription> subscriptions) {
    subscriptions.forEach(subscription -> byFilter.put(subscription.filter(), subscription));
  }

  /** A forbidden subscription stays stored, so that it works again if the permission returns. */
  void refuse(String filter) {
    refused = refused.isEmpty() ? new HashSet<>() : refused;
    refused.add(filter);
  }

  boolean hasRefused() {
    return !refused.isEmpty();
  }

  void put(Subscription subscription) {
    if (hasRefused()) {
      refused.remove(subscription.filter());
    }
    isChanged |= !subscription.equals(byFilter.put(subscription.filter(), subscription));
  }

  /** Returns whether there was such a subscription. */
  boolean remove(String filter) {
    boolean existed = byFilter.remove(filter) != null;
    isChanged |= existed;
    return existed;
  }

  /** Joins a group, if the client is allowed to subscribe to the group's filter. */
  void join(Packet.Subscription wanted, Consumer<Outcome> then) {
    Packet.SubscriptionOptions asked = wanted.options();
    Packet.SubscriptionOptions options =
        new Packet.SubscriptionOptions(
            Math.min(asked.qos(), SHARED_QOS_MAX),
            false,
            asked.retainAsPublished(),
            asked.retainHandling(),
            asked.identifier());
    Subscription shared = new Subscription(wanted.filter(), false, options);
    if (asked.noLocal()) {
      session.close(ReasonCode.PROTOCOL_ERROR, "a shared subscription cannot have No Local");
    } else if (!Topic.isName(shared.group()) || shared.topicFilter().isEmpty()) {
      then.accept(
          new Outcome(
              ReasonCode.TOPIC_FILTER_INVALID,
              "expected $share/GROUP/FILTER, with no wildcard in GROUP"));
    } else {
      TopicFilter whole = shared.pattern();
      boolean excludesParent = !session.subscriptions().firstChoice(whole).equals(whole);
      authorize(new Subscription(shared.filter(), excludesParent, options), null, then);
    }
  }

  /** A grant on the prefix {@code a.} allows {@code a/#} without the parent topic {@code a}. */
  private void authorize(Subscription shared, @Nullable Outcome first, Consumer<Outcome> then) {
    TopicFilter pattern = shared.pattern();
    session
        .subscriptions()
        .authorize(
            pattern,
            refusal -> {
              if (refusal == null) {
                put(shared);
                then.accept(new Outcome(ReasonCode.granted(shared.options().qos()), ""));
              } else if (refusal.isPermanent()
                  && session.subscriptions().secondChoice(pattern) != null) {
                authorize(new Subscription(shared.filter(), true, shared.options()), refusal, then);
              } else {
                then.accept(first == null ? refusal : first);
              }
            });
  }

  /** Stores the changes, and runs {@code then} when they are active on all linked nodes. */
  void save(Runnable then) {
    Owner owner = Arrival.ownerOf(session);
    List<Subscription> all = List.copyOf(byFilter.values());
    byGroup = new HashMap<>();
    all.stream().filter(Subscription::isShared).forEach(it -> byGroup.put(owner.groupId(it), it));
    isRestored = true;
    earlyOffers.forEach(session.link()::execute);
    earlyOffers.clear();
    if (!isChanged) {
      then.run();
      return;
    }
    isChanged = false;
    ClientClaim claim = session.claim();
    Consumer<Client.@Nullable Eviction> saved =
        refusal -> claim.onLoop(refusal == null ? then : () -> session.evict(refusal)).run();
    claim.execute(store -> store.connections().subscribe(claim.attachment(), owner, all, saved));
  }

  /** Sends a group's message, or gives it back. */
  void offered(String steward, PeerMessage.Offer offer) {
    MqttMessage message = offer.message();
    Subscription via = byGroup.get(offer.group());
    if (!isRestored && session.isConnected()) {
      earlyOffers.add(() -> offered(steward, offer));
    } else if (via == null || !session.isConnected()) {
      settle(steward, offer, PeerMessage.Verdict.RETURNED);
    } else if (refused.contains(via.filter()) || isExcludedParent(via, message.topic())) {
      settle(steward, offer, PeerMessage.Verdict.FORBIDDEN);
    } else if (!session.handle().may(Action.SUBSCRIBE, message.topic().uri())) {
      settle(steward, offer, PeerMessage.Verdict.RETURNED);
      session.close(ReasonCode.NOT_AUTHORIZED, "a subscription was revoked");
    } else {
      Delivery delivery = Subscriptions.through(via.options(), message, false);
      Outbound.Ticket ticket =
          new Outbound.Ticket(0, false, () -> settle(steward, offer, PeerMessage.Verdict.DONE));
      if (!session.outbound().send(delivery, ticket, offer.ageMillis())) {
        settle(steward, offer, PeerMessage.Verdict.TOO_LARGE);
      }
    }
  }

  private static boolean isExcludedParent(Subscription subscription, Topic topic) {
    return subscription.excludesParent() && subscription.topicFilter().equals(topic.name() + "/#");
  }

  private void settle(String steward, PeerMessage.Offer offer, PeerMessage.Verdict verdict) {
    PeerMessage.Settle settle = new PeerMessage.Settle(offer.group(), offer.lease(), verdict);
    session.claim().execute(store -> store.groups().settle(steward, settle));
  }
}
