package io.starling.router.broker;

import io.starling.router.broker.FollowingMember.Beginning;
import io.starling.router.broker.Members.Membership;
import io.starling.router.heap.Lease;
import io.starling.router.history.HistoryPages;
import io.starling.router.history.HistoryTail;
import io.starling.router.history.HistoryTails;
import io.starling.router.history.HistoryView;
import io.starling.router.history.InsideFollower;
import io.starling.router.history.NextEvent;
import io.starling.router.history.ReadMemory;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.memory.KeptEvent;
import io.starling.router.meta.Refusal;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Counter;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.router.realm.Errors;
import io.starling.router.realm.Inquiry;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Subscriptions that start with past events: client subscriptions with {@code x_after}, and the
 * node's internal readers.
 *
 * <p>SUBSCRIBED is sent only after the start position is resolved, so that no event is lost in
 * between.
 *
 * <p>Threads: belongs to one loop.
 */
final class Follows {

  private static final String AFTER = "x_after";

  /** Like {@code now}, for client libraries that ask for a position on every topic. */
  private static final String LATEST = "latest";

  /** Bytes for a follower and its entries in its history's tables. */
  private static final int FOLLOWER_OVERHEAD = 640;

  /** A SUBSCRIBE whose position is known. */
  private record Admission(
      Subscriber subscriber, Subscribe request, Beginning beginning, long storedSince) {}

  private final Loop loop;
  private final Rules rules;
  private final Subscriptions subscriptions;
  private final HistoryTails tails;

  Follows(Loop loop, Rules rules, Subscriptions subscriptions, HistoryTails tails) {
    this.loop = loop;
    this.rules = rules;
    this.subscriptions = subscriptions;
    this.tails = tails;
  }

  /** Returns whether the options have a start position. */
  static boolean isWanted(SubscribeOptions options) {
    return !options.attributes().isEmpty() && after(options) != null;
  }

  private static @Nullable Object after(SubscribeOptions options) {
    Map<String, Object> attributes = options.attributes();
    return attributes.getOrDefault(AFTER, attributes.get("_after"));
  }

  /** Handles a SUBSCRIBE with a start position. */
  void subscribe(Subscriber subscriber, Subscribe request) {
    if (!subscriptions.allows(subscriber, request)) {
      return;
    }
    Peer peer = subscriber.peer;
    MatchPolicy match = request.options().match();
    Uri topic = request.topic();
    Object after = after(request.options());
    boolean isLatest = LATEST.equals(after);
    Start start = isLatest ? new Start.Now() : Start.of(after);
    if (start == null) {
      refuse(peer, request, Refusal.invalidArgument(AFTER + ": " + Start.FORMS));
      return;
    }
    Decision asked = rules.currentDecision(peer, Action.SUBSCRIBE, topic, match);
    long asOf = rightsVersion(peer);
    if (isLatest && admitWithoutLookup(subscriber, request, asked)) {
      return;
    }
    peer.pauseReading(); // One such request at a time.
    Consumer<Refusal> otherwise =
        refusal -> {
          peer.resumeReading();
          refuse(peer, request, refusal);
        };
    Consumer<Beginning> admit =
        beginning ->
            findStoredSince(
                request,
                beginning,
                since -> admit(new Admission(subscriber, request, beginning, since), asked, asOf),
                otherwise);
    begin(
        match,
        topic,
        start,
        HistoryView.of(0, match, topic, peer)::shows,
        (tail, position) ->
            tails.resume(
                tail,
                position,
                (place, gap) -> admit.accept(new Beginning(tail, place, gap, position, false)),
                otherwise),
        otherwise);
  }

  /** Finds the time for {@link Replay#omitStored}. */
  private static void findStoredSince(
      Subscribe request, Beginning beginning, Consumer<Long> then, Consumer<Refusal> otherwise) {
    if (request.options().getRetained() && request.options().has(SubscribeOptions.RETAINED_ONCE)) {
      beginning.tail().pages().nextTime(beginning.position(), then, otherwise);
    } else {
      then.accept(Long.MAX_VALUE);
    }
  }

  /**
   * Handles {@code latest} if it needs no new position, and returns whether it did. A subscription
   * that already follows a history stays where it is, because moving it would skip events.
   */
  private boolean admitWithoutLookup(
      Subscriber subscriber, Subscribe request, @Nullable Decision asked) {
    Membership present = subscriptions.membership(subscriber, request);
    if (present != null && present.follower() instanceof FollowingMember member) {
      subscriptions.admit(subscriber, request, details(member.resumePosition()), Long.MAX_VALUE);
      permit(present, request, asked);
      return true;
    }
    SubscribeOptions options = request.options();
    if (options.wantsDetails() && tails.of(options.match(), request.topic()) == null) {
      permit(subscriptions.admit(subscriber, request), request, asked);
      return true;
    }
    return false;
  }

  private static Map<String, Object> details(Place position) {
    return Map.of(NextEvent.PLACE, position.text());
  }

  private long rightsVersion(Peer peer) {
    return rules.rightsVersion() + rules.reauthorizations(peer);
  }

  /** Repeats the authorization if permissions have changed while the position was looked up. */
  private void admit(Admission admission, @Nullable Decision asked, long asOf) {
    Peer peer = admission.subscriber.peer;
    Subscribe request = admission.request;
    peer.resumeReading();
    if (asked != null && asOf == rightsVersion(peer)) {
      admit(admission, asked);
    } else {
      rules.authorize(
          peer,
          Inquiry.of(
              AccessRequest.of(request.topic(), request.options()),
              decision -> admit(admission, decision)));
    }
  }

  private void admit(Admission admission, Decision decision) {
    Subscriber subscriber = admission.subscriber;
    Subscribe request = admission.request;
    Beginning beginning = admission.beginning;
    Uri error = decision.refusal();
    if (error != null) {
      refuse(
          subscriber.peer, request, new Refusal(error, "the permission to subscribe was revoked"));
      return;
    }
    if (subscriber.hasLeft()) {
      return;
    }
    Peer peer = subscriber.peer;
    Lease<Place> memory = Lease.withOverhead(beginning.beforeGap(), FOLLOWER_OVERHEAD, peer);
    if (memory == null) {
      loop.count(Counter.SUBSCRIPTIONS_REFUSED_LIMIT);
      peer.refuse(
          rules.settings().uri(),
          request,
          Errors.of(MessageType.SUBSCRIBE, request.request(), peer.memoryExceeded()));
      return;
    }
    Membership membership =
        subscriptions.admit(
            subscriber, request, details(beginning.beforeGap()), admission.storedSince);
    if (membership == null) {
      memory.release();
    } else {
      membership.setFollowerMemory(memory);
      membership.follow(new FollowingMember(tails, membership, beginning, rules, subscriptions));
    }
    permit(membership, request, rules.hasAuthorizer(subscriber.peer) ? decision : null);
  }

  private void permit(
      @Nullable Membership membership, Subscribe request, @Nullable Decision decision) {
    if (membership != null && !membership.hasEnded()) {
      subscriptions.permit(membership, request, decision);
    }
  }

  /** Finds the history and the position at which a subscription begins. */
  private void begin(
      MatchPolicy match,
      Uri topic,
      Start start,
      Predicate<KeptEvent> shows,
      BiConsumer<HistoryTail, Place> then,
      Consumer<Refusal> otherwise) {
    tails.find(
        match,
        topic,
        start,
        (tail, from) ->
            begin(tail.pages(), from, shows, place -> then.accept(tail, place), otherwise),
        otherwise);
  }

  private static void begin(
      HistoryPages pages,
      Start start,
      Predicate<KeptEvent> shows,
      Consumer<Place> then,
      Consumer<Refusal> otherwise) {
    if (start instanceof Start.AfterPublication) { // Reads a page if the event is not found.
      pages
          .memory()
          .forPage(
              memory ->
                  pages.begin(
                      start,
                      shows,
                      ReadMemory.closing(memory, then),
                      ReadMemory.closing(memory, otherwise)),
              otherwise);
    } else {
      pages.begin(start, shows, then, otherwise);
    }
  }

  private void refuse(Peer peer, Subscribe request, Refusal refusal) {
    peer.refuse(
        rules.settings().uri(),
        request,
        Errors.of(MessageType.SUBSCRIBE, request.request(), refusal.error(), refusal.payload()));
  }

  /**
   * Subscribes an internal reader to a durable topic.
   *
   * @param subscriber has no client
   * @param otherwise called once if reading fails or ends, with the reason and where to restart
   */
  void follow(
      Subscriber subscriber,
      MatchPolicy match,
      Uri topic,
      Start start,
      EventReader reader,
      BiConsumer<String, Start> otherwise) {
    Subscribe request = new Subscribe(1, SubscribeOptions.DEFAULT.withMatch(match), topic);
    Consumer<Place> ended =
        end -> {
          subscriptions.leave(subscriber);
          otherwise.accept("the history was removed", new Start.After(end));
        };
    begin(
        match,
        topic,
        start,
        _ -> true,
        (tail, place) -> {
          Membership membership =
              subscriber.hasLeft() ? null : subscriptions.admit(subscriber, request);
          if (membership != null) {
            reader.begins(place);
            membership.follow(
                new InsideFollower(
                    tail, match, topic, place, loop, rules.settings().uri(), reader, ended));
          }
        },
        refusal -> otherwise.accept(refusal.text(), start));
  }

  /** Finds the position at which {@link #follow} would begin, without subscribing. */
  void findPosition(MatchPolicy match, Uri topic, Start start, CompletableFuture<Place> found) {
    begin(
        match,
        topic,
        start,
        _ -> true,
        (_, place) -> found.complete(place),
        found::completeExceptionally);
  }
}
