package io.starling.client;

import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.uri.MatchPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a client's subscriptions across sessions. The router keeps one membership for each topic
 * and match policy, however often a session subscribes. Several {@link Subscription}s can therefore
 * share an id, and only the last to end sends UNSUBSCRIBE.
 *
 * <p>If a method returns an id, the caller must send UNSUBSCRIBE for it. Confined to the home loop.
 */
final class Subscriptions {

  /** Only a separate subscription has an owner. */
  private record Key(String topic, MatchPolicy match, @Nullable Subscription owner) {}

  private record Membership(Key key, List<Subscription> members) {}

  private final Map<Long, Membership> byId = new HashMap<>();

  /** An index of the memberships, because a client can have 100,000. */
  private final Map<Key, Set<Long>> ids = new HashMap<>();

  private final Set<Subscription> wanted = new LinkedHashSet<>();
  private final Map<Key, Integer> asked = new HashMap<>();

  /** Subscriptions that were temporarily refused, and wait for a retry. */
  private final Set<Subscription> postponed = new LinkedHashSet<>();

  /**
   * Groups the subscriptions that are at the same position of one topic. Each SUBSCRIBE with a
   * position moves the shared membership, so a second one would repeat events.
   */
  static Collection<List<Subscription>> byPosition(List<Subscription> subscriptions) {
    Map<Object, List<Subscription>> groups = new LinkedHashMap<>();
    for (Subscription each : subscriptions) {
      String place = each.position().place();
      Object group = place == null ? each : List.of(key(each), place);
      groups.computeIfAbsent(group, ignored -> new ArrayList<>(1)).add(each);
    }
    return groups.values();
  }

  /** Returns whether the session has, or has asked for, a subscription of the same topic. */
  boolean hasTopicOf(Subscription subscription) {
    Key key = key(subscription);
    return ids.containsKey(key)
        || asked.containsKey(key)
        || postponed.stream().anyMatch(other -> key(other).equals(key));
  }

  /** Returns the subscriptions to restore in a new session. */
  List<Subscription> wanted() {
    return List.copyOf(wanted);
  }

  /** Returns the subscriptions that share an id. */
  List<Subscription> members(long id) {
    Membership membership = byId.get(id);
    return membership == null ? List.of() : membership.members();
  }

  /** Records a sent SUBSCRIBE. */
  void asked(Subscription subscription) {
    asked.merge(key(subscription), 1, Integer::sum);
  }

  /** Handles SUBSCRIBED, for a SUBSCRIBE with these options. */
  OptionalLong answered(Subscription subscription, SubscribeOptions options, Subscribed reply) {
    long id = reply.subscription();
    Key key = key(subscription);
    postponed.remove(subscription);
    forgetAsked(key);
    Membership membership = byId.get(id);
    if (membership == null) {
      membership = new Membership(key, new ArrayList<>(1));
      byId.put(id, membership);
      ids.computeIfAbsent(key, ignored -> new LinkedHashSet<>(1)).add(id);
    }
    if (subscription.isActive()) {
      if (subscription.isSeparate() && byId.containsKey(subscription.id())) {
        members(subscription.id())
            .clear(); // Each SUBSCRIBE gets a new id, so the old one is unused.
      }
      subscription.bind(id);
      if (!membership.members().contains(subscription)) {
        membership.members().add(subscription);
      }
      if (wanted.add(subscription)) {
        start(subscription, membership, reply);
      } else if (subscription.position().place() == null) {
        subscription.advance(reply.details());
      }
    }
    membership.members().forEach(member -> member.position().resume(options));
    return releaseUnused(key);
  }

  /** Gives a new subscription the position that the others of its topic have, or the router's. */
  private void start(Subscription subscription, Membership membership, Subscribed reply) {
    subscription.advance(reply.details());
    if (subscription.sharesPosition()) {
      Stream.concat(membership.members().stream(), postponed.stream())
          .filter(other -> other != subscription && key(other).equals(membership.key()))
          .map(Subscription::position)
          .filter(position -> position.place() != null)
          .findFirst()
          .ifPresent(subscription.position()::follow);
    }
    subscription.started();
  }

  /** Handles a refused SUBSCRIBE that will be retried. */
  OptionalLong postponed(Subscription subscription) {
    forgetAsked(key(subscription));
    if (subscription.isActive()) {
      subscription.position().fallBehind();
      postponed.add(subscription);
    }
    return releaseUnused(key(subscription));
  }

  /** Handles a permanently refused SUBSCRIBE. */
  OptionalLong refused(Subscription subscription) {
    forgetAsked(key(subscription));
    return remove(subscription);
  }

  /** Ends a subscription. */
  OptionalLong remove(Subscription subscription) {
    wanted.remove(subscription);
    postponed.remove(subscription);
    Membership membership = byId.get(subscription.id());
    if (membership != null) {
      membership.members().remove(subscription);
    }
    subscription.end();
    return releaseUnused(key(subscription));
  }

  /** Removes a revoked membership and returns its subscriptions, which stay wanted. */
  List<Subscription> revoked(long id) {
    Membership membership = byId.get(id);
    if (membership == null) {
      return List.of();
    }
    forget(membership.key(), id);
    membership.members().forEach(member -> member.bind(0));
    return membership.members();
  }

  /** Called when the session ends. The subscriptions stay wanted. */
  void lost() {
    byId.clear();
    ids.clear();
    asked.clear();
    postponed.clear();
    wanted.forEach(subscription -> subscription.bind(0));
  }

  /** Called when the client is closed. */
  void closed() {
    wanted.forEach(Subscription::end);
    wanted.clear();
  }

  /**
   * Drops an unused membership. It stays while a SUBSCRIBE with the same key is in flight, because
   * an UNSUBSCRIBE would also end the membership that this SUBSCRIBE gets.
   */
  private OptionalLong releaseUnused(Key key) {
    if (!asked.containsKey(key)) {
      for (long id : ids.getOrDefault(key, Set.of())) {
        Membership membership = byId.get(id);
        if (membership != null && membership.members().isEmpty()) {
          forget(key, id);
          return OptionalLong.of(id);
        }
      }
    }
    return OptionalLong.empty();
  }

  private void forget(Key key, long id) {
    byId.remove(id);
    ids.computeIfPresent(key, (ignored, same) -> same.remove(id) && same.isEmpty() ? null : same);
  }

  private void forgetAsked(Key key) {
    asked.computeIfPresent(key, (ignored, count) -> count == 1 ? null : count - 1);
  }

  private static Key key(Subscription subscription) {
    return new Key(
        subscription.topic(),
        subscription.match(),
        subscription.isSeparate() ? subscription : null);
  }
}
