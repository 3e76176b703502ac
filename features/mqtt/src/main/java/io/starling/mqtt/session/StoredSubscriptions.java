package io.starling.mqtt.session;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.persistent.Client;
import io.starling.mqtt.persistent.Host;
import io.starling.mqtt.persistent.replica.PeerMessage;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.ReadRights;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.topic.Topic;
import io.starling.mqtt.topic.TopicFilter;
import io.starling.wamp.message.Error;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions that a connection keeps in the session store: all of a persistent session, and
 * the shared ones of a clean session. It also sends the messages of groups.
 */
final class StoredSubscriptions {

  /** A group's message can go to a second member, which QoS 2 would not allow. */
  private static final int SHARED_QOS_MAX = 1;

  /** One session's subscriptions can take this fraction of the session store's memory. */
  private static final int MEMORY_DIVISOR = 8;

  private final MqttSession session;
  private final Map<String, Subscription> byFilter = new LinkedHashMap<>(2);
  private Map<Long, Subscription> byGroup = Map.of();

  /** The stored filters that were refused when the client connected. */
  private Set<String> refused = Set.of();

  /** The shared filters that this connection has joined. They count against its quotas. */
  private Set<String> joined = Set.of();

  /** The entry with the client's {@link ReadRights}, once a subscription has been filtered. */
  private @Nullable Subscription rights;

  private @Nullable RegistrationRetry registrationRetry;

  private long memory;
  private boolean isRetryDue;
  private boolean isChanged;

  /** Offers can arrive while a session's subscriptions are still being restored. */
  private final List<Runnable> earlyOffers = new ArrayList<>(0);

  private boolean isRestored;

  StoredSubscriptions(MqttSession session) {
    this.session = session;
  }

  /** Takes over the entries of an earlier connection, and returns the client's subscriptions. */
  List<Subscription> inherit(List<Subscription> entries) {
    for (Subscription entry : entries) {
      if (ReadRights.areIn(entry)) {
        rights = currentRights();
        isChanged |= !entry.equals(rights);
      } else {
        store(entry);
      }
    }
    return List.copyOf(byFilter.values());
  }

  private Subscription currentRights() {
    return ReadRights.of(session.handle().principal()).toEntry();
  }

  /** Adds the client's rights if a subscription is the first that needs them, and returns that. */
  private boolean addRightsFor(Subscription subscription) {
    boolean isFirst =
        rights == null
            && !subscription.isProcedure()
            && session.subscriptions().isFiltered(subscription.pattern());
    if (isFirst) {
      rights = currentRights();
      isChanged = true;
    }
    return isFirst;
  }

  private @Nullable Subscription store(Subscription subscription) {
    Subscription replaced = byFilter.put(subscription.filter(), subscription);
    memory += replaced == null ? Subscription.memoryOf(subscription.filter()) : 0;
    return replaced;
  }

  /** Returns why a filter cannot be stored, or null. */
  @Nullable Outcome refusalOf(String filter) {
    if (byFilter.containsKey(filter)) {
      return null;
    }
    Host host = session.realm().service().sessions().host();
    long limit = host.sessionPool().size() / MEMORY_DIVISOR;
    if (memory + Subscription.memoryOf(filter) > limit) {
      return new Outcome(
          ReasonCode.QUOTA_EXCEEDED,
          "the stored subscriptions of a session are limited to " + limit + " bytes of memory");
    }
    return null;
  }

  /** A refused subscription stays stored, so that it works again once the obstacle is gone. */
  void refuse(Subscription subscription, Outcome refusal) {
    refused = refused.isEmpty() ? new HashSet<>() : refused;
    refused.add(subscription.filter());
    if (subscription.isProcedure() && !refusal.isPermanent()) {
      if (registrationRetry == null) {
        registrationRetry = new RegistrationRetry(session);
      }
      registrationRetry.schedule();
    }
  }

  private boolean hasRefused() {
    return !refused.isEmpty();
  }

  /** Returns whether the queue may contain messages of a subscription that was refused. */
  boolean hasRefusedTopics() {
    return hasRefused() && !refused.stream().allMatch(it -> it.startsWith(Subscription.PROCEDURE));
  }

  /** The connection is gone. */
  void stop() {
    if (registrationRetry != null) {
      registrationRetry.cancel();
    }
  }

  /** The filters that were refused may be allowed now, and others may have become filtered. */
  void rightsChanged() {
    if (byFilter.values().stream().anyMatch(this::addRightsFor) || hasRefused()) {
      retrySoon();
    }
  }

  void retrySoon() {
    isRetryDue = true;
    session.link().execute(this::retryRefused);
  }

  /** Retries the refused filters and saves, if that is due and no filters are being changed. */
  void retryRefused() {
    if (!isRetryDue || !session.isConnected() || session.subscriptions().isChanging()) {
      return;
    }
    isRetryDue = false;
    List<Subscription> allowed =
        byFilter.values().stream()
            .filter(each -> refused.contains(each.filter()))
            .filter(this::mayBeAllowed)
            .toList();
    FilterRequest.restore(session, allowed, this::refuse, () -> {});
  }

  private boolean mayBeAllowed(Subscription stored) {
    return stored.isProcedure()
        ? session.procedures().mayBeAllowed(stored.filter())
        : session.subscriptions().mayBeAllowed(TopicFilter.of(stored.topicFilter()));
  }

  /** Returns whether the subscription is new, or has other options. */
  boolean put(Subscription subscription) {
    if (hasRefused()) {
      refused.remove(subscription.filter());
    }
    boolean isNew = !subscription.equals(store(subscription));
    isChanged |= isNew;
    addRightsFor(subscription);
    return isNew;
  }

  /** Returns whether there was such a subscription. */
  boolean remove(String filter) {
    boolean existed = byFilter.remove(filter) != null;
    isChanged |= existed;
    memory -= existed ? Subscription.memoryOf(filter) : 0;
    if (hasRefused()) {
      refused.remove(filter);
    }

    if (!joined.isEmpty() && joined.remove(filter)) {
      session.handle().removeSubscription(filter);
    }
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
          Outcome.invalid(
              ReasonCode.TOPIC_FILTER_INVALID,
              "expected $share/GROUP/FILTER, with no wildcard in GROUP"));
    } else if (joined.contains(shared.filter())) {
      boolean excludesParent =
          Objects.requireNonNull(byFilter.get(shared.filter())).excludesParent();
      then.accept(grant(new Subscription(shared.filter(), excludesParent, options)));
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
                then.accept(admit(shared));
              } else if (refusal.isPermanent()
                  && session.subscriptions().secondChoice(pattern) != null) {
                authorize(new Subscription(shared.filter(), true, shared.options()), refusal, then);
              } else {
                then.accept(first == null ? refusal : first);
              }
            });
  }

  private Outcome admit(Subscription shared) {
    TopicFilter pattern = shared.pattern();
    Error refusal =
        session.handle().addSubscription(shared.filter(), pattern.uri(), pattern.match());
    if (refusal != null) {
      return Outcome.of(refusal);
    }
    joined = joined.isEmpty() ? new HashSet<>() : joined;
    joined.add(shared.filter());

    return grant(shared);
  }

  private Outcome grant(Subscription shared) {
    put(shared);
    return new Outcome(ReasonCode.granted(shared.options().qos()), "");
  }

  /** Stores the changes, and runs {@code then} when they are active on all linked nodes. */
  void save(Runnable then) {
    Owner owner = Arrival.ownerOf(session);
    List<Subscription> all =
        Stream.concat(byFilter.values().stream(), Stream.ofNullable(rights)).toList();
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
        refusal -> claim.onLoop(refusal == null ? then : () -> session.evict(refusal, null)).run();
    claim.execute(store -> store.connections().subscribe(claim.attachment(), owner, all, saved));
  }

  /** Sends a group's message, or gives it back. */
  void offered(String steward, PeerMessage.Offer offer, Runnable written) {
    if (!isRestored && session.isConnected()) {
      earlyOffers.add(() -> offered(steward, offer, written));
    } else {
      send(steward, offer);
      session.outbound().releaseWhenWritten(written);
    }
  }

  private void send(String steward, PeerMessage.Offer offer) {
    MqttMessage message = offer.message();
    Subscription via = byGroup.get(offer.group());
    if (via == null || !session.isConnected()) {
      settle(steward, offer, PeerMessage.Verdict.RETURNED);
    } else if (refused.contains(via.filter()) || isExcludedParent(via, message.topic())) {
      settle(steward, offer, PeerMessage.Verdict.FORBIDDEN);
    } else if (!session.handle().mayReceive(via.filter(), message.topic().uri())) {
      decline(steward, offer, via);
    } else {
      Delivery delivery = Subscriptions.through(via.options(), message, false);
      Outbound.Ticket ticket =
          new Outbound.Ticket(0, false, settlement(steward, offer, PeerMessage.Verdict.DONE));
      if (session.outbound().send(delivery, ticket, offer.ageMillis())) {
        session.outbound().trace(message, 0);
      } else {
        settle(steward, offer, PeerMessage.Verdict.TOO_LARGE);
      }
    }
  }

  /** The client stays in the group if its grants allow other topics of the filter. */
  private void decline(String steward, PeerMessage.Offer offer, Subscription shared) {
    if (session.subscriptions().isFiltered(shared.pattern())) {
      settle(steward, offer, PeerMessage.Verdict.FORBIDDEN);
    } else {
      settle(steward, offer, PeerMessage.Verdict.RETURNED);
      session.close(ReasonCode.NOT_AUTHORIZED, "a subscription was revoked");
    }
  }

  private static boolean isExcludedParent(Subscription subscription, Topic topic) {
    return subscription.excludesParent() && subscription.topicFilter().equals(topic.name() + "/#");
  }

  private void settle(String steward, PeerMessage.Offer offer, PeerMessage.Verdict verdict) {
    settlement(steward, offer, verdict).run();
  }

  /** The result does not refer to the message, which must not stay in memory until its PUBACK. */
  private Runnable settlement(
      String steward, PeerMessage.Offer offer, PeerMessage.Verdict verdict) {
    PeerMessage.Settle settle = new PeerMessage.Settle(offer.group(), offer.lease(), verdict);
    return () -> session.claim().execute(store -> store.groups().settle(steward, settle));
  }
}
