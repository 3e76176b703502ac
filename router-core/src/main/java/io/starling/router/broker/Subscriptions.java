package io.starling.router.broker;

import io.starling.router.broker.Members.Membership;
import io.starling.router.broker.Members.Replayed;
import io.starling.router.loop.LongMap;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.TopicMatch;
import io.starling.router.meta.Ending;
import io.starling.router.meta.MemberNotices;
import io.starling.router.meta.MetaEvents;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Counter;
import io.starling.router.port.Fate;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Principal.Rights;
import io.starling.router.port.Resource;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.router.realm.Errors;
import io.starling.router.realm.ReservedUris;
import io.starling.router.realm.Rules;
import io.starling.router.routing.Matches;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.Unsubscribe;
import io.starling.wamp.message.Unsubscribed;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Handles SUBSCRIBE and UNSUBSCRIBE, and holds the members, for one realm on one loop.
 *
 * <p>Threads: belongs to one loop.
 */
final class Subscriptions {

  /** Maximum number of subscriptions listed for one session. */
  static final int TOLD_MAX = 20;

  private static final String RETAIN_AS_PUBLISHED = "x_retain_as_published";

  private final Loop loop;
  private final Rules rules;
  private final Topics topics;
  private final RetainedEvents retained;
  private final MemberNotices notices;
  private final Watchers watchers;
  private final LongMap<Members> members;
  private final Crowds crowds;

  /**
   * Creates the subscriptions of a realm on a loop.
   *
   * @param members by subscription id, shared with event delivery
   * @param events publishes the subscription meta events
   */
  Subscriptions(
      Loop loop,
      Rules rules,
      Topics topics,
      RetainedEvents retained,
      LongMap<Members> members,
      Crowds crowds,
      MetaEvents events) {
    this.loop = loop;
    this.rules = rules;
    this.topics = topics;
    this.retained = retained;
    this.watchers = new Watchers(loop, rules.settings().uri(), retained);
    this.members = members;
    this.crowds = crowds;
    this.notices = new MemberNotices(events, MemberNotices.Kind.SUBSCRIPTION);
  }

  /** Handles SUBSCRIBE. */
  void subscribe(Subscriber subscriber, Subscribe request) {
    Uri uri = request.topic();
    MatchPolicy match = request.options().match();
    boolean isFiltered =
        rules.isValid(uri, match) && rules.filtersSubscription(subscriber.peer, uri, match);
    if (isFiltered || allows(subscriber, request)) {
      Membership membership = enter(subscriber, request, Map.of());
      if (membership != null) {
        membership.setFiltered(isFiltered);
        permit(
            membership,
            request,
            rules.currentDecision(subscriber.peer, Action.SUBSCRIBE, uri, match));
        replayIfWanted(membership, request, Long.MAX_VALUE);
      }
    }
  }

  /** Handles a SUBSCRIBE for live state. Repeating it starts a new snapshot. */
  void watch(Subscriber subscriber, Subscribe request) {
    Uri uri = request.topic();
    MatchPolicy match = request.options().match();
    Watcher present = watchers.find(subscriber, match, uri);
    if (Follows.isWanted(request.options()) || request.options().has(SubscribeOptions.SEPARATE)) {
      refuse(
          subscriber,
          request,
          WampUris.INVALID_ARGUMENT,
          "x_retained_state cannot be combined with a position or x_separate");
    } else if (allows(subscriber, request)
        && (present != null || isWithinLimits(subscriber, request))) {
      Watcher watcher = present == null ? watchers.add(subscriber, match, uri) : present;
      subscriber.peer.send(
          new Subscribed(request.request(), watcher.membership.members.id, Map.of()));
      watcher.reload();
      permit(
          watcher.membership,
          request,
          rules.currentDecision(subscriber.peer, Action.SUBSCRIBE, uri, match));
    }
  }

  /** Keeps what a dynamic authorizer has allowed, so that a review can repeat the question. */
  void permit(Membership membership, Subscribe request, @Nullable Decision decision) {
    if (decision != null
        && !membership.setPermit(
            new Members.Permit(AccessRequest.of(request.topic(), request.options()), decision))) {
      end(
          membership,
          WampUris.LIMIT_EXCEEDED,
          "there is no memory for the subscription's options; raise limits.routing-size");
    }
  }

  /** See {@link Broker#confirm}. */
  void confirm(Subscriber subscriber, AccessRequest request, Decision decision) {
    Subscription present = topics.find(request.match(), request.uri());
    for (Membership membership : memberships(subscriber, present)) {
      if (membership.request().equals(request)) {
        membership.setPermit(new Members.Permit(request, decision));
      }
    }
  }

  private List<Membership> memberships(Subscriber subscriber, @Nullable Subscription of) {
    Members group = of == null ? null : members.get(of.id());
    return group == null ? List.of() : group.of(subscriber);
  }

  /** Returns whether a session may subscribe, and sends it an ERROR if not. */
  boolean allows(Subscriber subscriber, Subscribe request) {
    Uri uri = request.topic();
    MatchPolicy match = request.options().match();
    if (!rules.isValid(uri, match)) {
      refuse(subscriber, request, WampUris.INVALID_URI, "not a valid topic: " + uri);
      return false;
    }
    if (request.options().has(SubscribeOptions.SEPARATE) && ReservedUris.contain(uri)) {
      refuse(subscriber, request, WampUris.INVALID_ARGUMENT, "x_separate does not apply to " + uri);
      return false;
    }
    Uri refusal = rules.refusal(subscriber.peer, Action.SUBSCRIBE, uri, match);
    if (refusal != null) {
      String text = rules.refusalMessage(refusal, subscriber.peer, Action.SUBSCRIBE, uri, match);
      refuse(subscriber, request, refusal, text);
      return false;
    }
    return true;
  }

  /** Subscribes an authorized session. Returns null if it has reached a limit. */
  @Nullable Membership admit(Subscriber subscriber, Subscribe request) {
    return admit(subscriber, request, Map.of(), Long.MAX_VALUE);
  }

  /**
   * Like the other method, with details for SUBSCRIBED. They are sent if the client asked.
   *
   * @param storedSince see {@link Replay#omitStored}
   */
  @Nullable Membership admit(
      Subscriber subscriber, Subscribe request, Map<String, Object> offered, long storedSince) {
    Membership membership = enter(subscriber, request, offered);
    if (membership != null) {
      replayIfWanted(membership, request, storedSince);
    }
    return membership == null || membership.hasEnded() ? null : membership;
  }

  private @Nullable Membership enter(
      Subscriber subscriber, Subscribe request, Map<String, Object> offered) {
    Map<String, Object> details = request.options().wantsDetails() ? offered : Map.of();
    Uri uri = request.topic();
    MatchPolicy match = request.options().match();
    Peer peer = subscriber.peer;
    Subscription present = topics.find(match, uri);
    Membership existing = membership(subscriber, request);
    if (existing != null) {
      existing.wantsHistoryGaps |= request.options().has(SubscribeOptions.HISTORY_GAPS);
      existing.wantsGaps |= request.options().wantsGaps();
      peer.send(new Subscribed(request.request(), existing.members.id, details));
      return existing;
    }
    if (!isWithinLimits(subscriber, request)) {
      return null;
    }
    Members local = present == null ? null : members.get(present.id());
    long ownId = request.options().has(SubscribeOptions.SEPARATE) ? loop.drawPublicationId() : 0;
    Consumer<Members> join =
        group ->
            join(
                subscriber,
                ownId == 0 ? group : group.addSeparate(ownId, subscriber),
                request,
                details);
    if (local == null) {
      topics.inWriteSection(() -> joinFirst(subscriber, request, join));
    } else if (local.includes(subscriber)) {
      join.accept(local);
    } else {
      join.accept(local);
      notices.joined(peer, local.id);
    }
    return ownId == 0 ? membership(subscriber, request) : subscriber.membership(ownId);
  }

  /** Counts a new subscription, or refuses it. */
  private boolean isWithinLimits(Subscriber subscriber, Subscribe request) {
    Peer peer = subscriber.peer;
    LimitExceeded limitExceeded =
        peer.enter(Resource.SUBSCRIPTIONS, subscriber.count(), request.topic().length());
    if (limitExceeded != null) {
      loop.count(Counter.SUBSCRIPTIONS_REFUSED_LIMIT);
      peer.refuse(
          rules.settings().uri(),
          request,
          Errors.of(MessageType.SUBSCRIBE, request.request(), limitExceeded));
    }
    return limitExceeded == null;
  }

  /** Adds this loop's first member, and creates the subscription if it is new. */
  private void joinFirst(Subscriber subscriber, Subscribe request, Consumer<Members> join) {
    Uri uri = request.topic();
    MatchPolicy match = request.options().match();
    boolean isNew = topics.find(match, uri) == null;
    topics.join(
        match, uri, loop.bit(), loop.unixMillis(), id -> join.accept(newGroup(id, uri, match)));
    Subscription joined = topics.find(match, uri);
    if (joined != null) {
      if (isNew) {
        notices.created(subscriber.peer, () -> SubscriptionMeta.details(joined));
      }
      notices.joined(subscriber.peer, joined.id());
    }
  }

  private Members newGroup(long id, Uri uri, MatchPolicy match) {
    Members group = new Members(id, uri, match);
    members.put(id, group);
    return group;
  }

  private void join(
      Subscriber subscriber, Members group, Subscribe request, Map<String, Object> details) {
    boolean replayed = request.options().getRetained();
    boolean keepsRetainFlag =
        Boolean.TRUE.equals(request.options().attributes().get(RETAIN_AS_PUBLISHED));
    Membership membership =
        replayed ? group.addReplayed(subscriber, keepsRetainFlag) : group.add(subscriber);
    crowds.joined(group);
    membership.wantsGaps = request.options().wantsGaps();
    membership.wantsHistoryGaps = request.options().has(SubscribeOptions.HISTORY_GAPS);
    membership.includesOwn = request.options().has(SubscribeOptions.INCLUDE_OWN);
    subscriber.put(membership);
    subscriber.peer.send(new Subscribed(request.request(), group.id, details));
  }

  /**
   * Sends the retained events after SUBSCRIBED and before any live event; see {@link Replays}. A
   * new member gets no older event afterwards; see {@link Replayed}. A member that repeats its
   * SUBSCRIBE keeps getting all live events.
   */
  private void replayIfWanted(Membership membership, Subscribe request, long storedSince) {
    Subscriber subscriber = membership.subscriber;
    if (!request.options().getRetained() || membership.hasEnded()) {
      return;
    }
    // Read after the subscription is visible, so that later retained events arrive live.
    long upTo = retained.position();
    if (membership instanceof Replayed member && member.begin(upTo)) {
      loop.post(loop, member, 0);
    }
    Replay running = membership.replay();
    Replay replay = running == null ? new Replay(membership, retained, rules) : running;
    replay.omitStored(storedSince);
    subscriber.replays().begin(replay, upTo, request.options().wantsRetainedEnd());
  }

  /** Returns the membership that a request shares with earlier ones, or null. */
  @Nullable Membership membership(Subscriber subscriber, Subscribe request) {
    Subscription present = topics.find(request.options().match(), request.topic());
    return present == null || request.options().has(SubscribeOptions.SEPARATE)
        ? null
        : subscriber.membership(present.id());
  }

  /** Handles UNSUBSCRIBE. */
  void unsubscribe(Subscriber subscriber, Unsubscribe request) {
    Membership membership = subscriber.membership(request.subscription());
    if (membership == null) {
      subscriber.peer.send(
          Errors.of(
              MessageType.UNSUBSCRIBE,
              request.request(),
              WampUris.NO_SUCH_SUBSCRIPTION,
              "this session has no subscription " + request.subscription()));
      return;
    }
    leave(membership);
    subscriber.peer.send(new Unsubscribed(request.request()));
  }

  private void leave(Membership membership) {
    membership.subscriber.remove(membership.members.id);
    Members group = membership.members.shared();
    Peer leaver = membership.subscriber.peer;
    Replay replay = membership.replay();
    if (replay != null) {
      membership.subscriber.replays().end(replay);
    }
    membership.follow(null);
    membership.setPermit(null);
    membership.members.remove(membership);
    leaver.leave(Resource.SUBSCRIPTIONS, group.uri.length());
    if (membership.watcher != null) {
      watchers.removed(membership.watcher);
      return;
    }
    if (!group.includes(membership.subscriber)) {
      notices.left(leaver, group.id);
    }
    if (group.size() == 0 && !group.hasSeparate()) {
      members.remove(group.id);
      crowds.ended(group);
      topics.inWriteSection(() -> leaveLast(group, leaver));
    }
  }

  /** Handles the loss of this loop's last member, which may delete the subscription. */
  private void leaveLast(Members group, Peer leaver) {
    topics.leave(group.match, group.uri, loop.bit());
    if (topics.get(group.id) == null) {
      notices.deleted(leaver, group.id);
    }
  }

  /** See {@link Broker#subscriptions}. Those that match the topic come first. */
  List<List<Object>> of(Subscriber subscriber, Uri topic) {
    Matches<Subscription> matches = new Matches<>();
    topics.match(topic, matches);
    Set<Long> delivering = new HashSet<>();
    for (int i = 0; i < matches.size(); i++) {
      delivering.add(matches.get(i).id());
    }
    Predicate<Membership> isMatching =
        it ->
            it.watcher == null
                ? delivering.contains(it.members.shared().id)
                : TopicMatch.matches(it.members.match, it.members.uri, topic);
    return subscriber.memberships().stream()
        .sorted(Comparator.comparing(isMatching.negate()::test))
        .limit(TOLD_MAX)
        .map(
            it ->
                List.<Object>of(
                    it.members.uri.text(),
                    it.members.match.wireName(),
                    isMatching.test(it),
                    it.withholds(topic, rules),
                    it.watcher != null,
                    it.follower() != null))
        .toList();
  }

  /** See {@link Broker#mayReceive}. */
  boolean mayReceive(Subscriber subscriber, Uri topic) {
    return switch (rules.decide(subscriber.peer, Action.SUBSCRIBE, topic)) {
      case ALLOW -> true;
      case ASK -> hasUnfiltered(subscriber, topic);
      case DENY -> false;
    };
  }

  private boolean hasUnfiltered(Subscriber subscriber, Uri topic) {
    Matches<Subscription> matches = new Matches<>();
    topics.match(topic, matches);
    for (int i = 0; i < matches.size(); i++) {
      if (!memberships(subscriber, matches.get(i)).stream().allMatch(Membership::isFiltered)) {
        return true;
      }
    }
    return false;
  }

  /** Ends all subscriptions of a session. */
  void leave(Subscriber subscriber) {
    subscriber.memberships().forEach(this::leave);
    subscriber.clear();
    subscriber.releaseWaiting();
  }

  /**
   * Filters or ends the memberships that a permission change has forbidden.
   *
   * @return the number of memberships checked
   */
  int revokeForbidden(Subscriber subscriber, Predicate<AccessRequest> isRevoked) {
    Peer peer = subscriber.peer;
    List<Membership> memberships = subscriber.memberships();
    for (Membership membership : memberships) {
      Members group = membership.members;
      if (rules.filtersSubscription(peer, group.uri, group.match)) {
        membership.setFiltered(true);
      } else if (isForbidden(membership, isRevoked)) {
        loop.count(Counter.SUBSCRIPTIONS_REVOKED);
        Subscribe request =
            new Subscribe(1, SubscribeOptions.DEFAULT.withMatch(group.match), group.uri);
        Uri realm = rules.settings().uri();
        loop.lost(new Passage(realm, group.uri, request, Party.ROUTER, peer.party(), Fate.REVOKED));
        revoke(membership, "no longer authorized");
      } else if (membership.watcher != null) {
        membership.watcher.rightsChanged();
      }
    }
    return memberships.size();
  }

  /**
   * A filtered membership stays filtered when its grants widen. It ends when its session gets a
   * dynamic authorizer, which has never allowed the pattern.
   */
  private boolean isForbidden(Membership membership, Predicate<AccessRequest> isRevoked) {
    Peer peer = membership.subscriber.peer;
    return (membership.isFiltered() && rules.hasAuthorizer(peer))
        || isRevoked.test(membership.request());
  }

  /** Revokes a membership, or closes the session if its client does not support revocations. */
  void end(Membership membership, Uri reason, String text) {
    Peer peer = membership.subscriber.peer;
    revoke(membership, text);
    if (!peer.has(Role.SUBSCRIBER, Feature.SUBSCRIPTION_REVOCATION)) {
      peer.kill(reason, text);
    }
  }

  private void revoke(Membership membership, @Nullable String reason) {
    Subscriber subscriber = membership.subscriber;
    long id = membership.members.id;
    leave(membership);
    if (subscriber.peer.has(Role.SUBSCRIBER, Feature.SUBSCRIPTION_REVOCATION)) {
      subscriber.peer.send(new Unsubscribed(0, new Revocation(id, reason)));
    }
  }

  /**
   * Ends the membership of a session on this loop.
   *
   * @param whose the requester's permissions
   * @param reason a human-readable reason, or null
   */
  Ending revoke(long subscription, long session, Rights whose, @Nullable String reason) {
    Members group = members.get(subscription);
    Subscriber subscriber =
        group == null
            ? null
            : group.subscribers().filter(it -> it.peer.id() == session).findAny().orElse(null);
    if (group == null || subscriber == null) {
      return Ending.NOT_FOUND;
    }
    if (!rules.mayEnd(whose, subscriber.peer)) {
      return Ending.REFUSED;
    }
    group.of(subscriber).forEach(membership -> revoke(membership, reason));
    return Ending.DONE;
  }

  /** Returns the sessions of this loop that have a subscription. */
  List<Long> subscribers(long subscription) {
    Members group = members.get(subscription);
    return group == null ? List.of() : group.subscribers().map(it -> it.peer.id()).toList();
  }

  /** Returns the number of sessions of this loop that have a subscription. */
  int countSubscribers(long subscription) {
    Members group = members.get(subscription);
    return group == null ? 0 : (int) group.subscribers().count();
  }

  private void refuse(Subscriber subscriber, Subscribe request, Uri error, String text) {
    subscriber.peer.refuse(
        rules.settings().uri(),
        request,
        Errors.of(MessageType.SUBSCRIBE, request.request(), error, text));
  }
}
