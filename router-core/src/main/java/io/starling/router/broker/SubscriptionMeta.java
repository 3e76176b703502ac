package io.starling.router.broker;

import io.starling.router.history.Histories;
import io.starling.router.history.History;
import io.starling.router.loop.WallClock;
import io.starling.router.meta.Argument;
import io.starling.router.meta.Ending;
import io.starling.router.meta.IdsByMatch;
import io.starling.router.meta.LoopPoll;
import io.starling.router.meta.LoopPoll.Question;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Page;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.ScatterGather;
import io.starling.router.meta.Signature;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.port.Principal.Rights;
import io.starling.router.realm.Rules;
import io.starling.router.realm.Visibility;
import io.starling.router.routing.Matches;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code wamp.subscription...} (WAMP, "Subscription Meta API").
 *
 * <p>Threads: belongs to one loop.
 */
final class SubscriptionMeta {

  private static final Signature ID = Signature.of(Argument.ID);

  private final Rules rules;
  private final Topics topics;
  private final Histories histories;
  private final Broker[] brokers;

  SubscriptionMeta(Rules rules, Topics topics, Histories histories, Broker[] brokers) {
    this.rules = rules;
    this.topics = topics;
    this.histories = histories;
    this.brokers = brokers;
  }

  void addTo(MetaProcedures procedures) {
    procedures.add(BuiltInProcedure.SUBSCRIPTION_LIST, Signature.NONE, this::list);
    procedures.add(
        BuiltInProcedure.SUBSCRIPTION_LOOKUP,
        Signature.of(Argument.TEXT).optionally(Argument.DICT),
        this::lookup);
    procedures.add(BuiltInProcedure.SUBSCRIPTION_MATCH, Signature.of(Argument.TEXT), this::match);
    procedures.add(BuiltInProcedure.SUBSCRIPTION_GET, ID, call -> call.result(details(find(call))));
    procedures.add(
        BuiltInProcedure.SUBSCRIPTION_LIST_SUBSCRIBERS,
        ID,
        ScatterGather.IDS,
        this::listSubscribers);
    procedures.add(
        BuiltInProcedure.SUBSCRIPTION_COUNT_SUBSCRIBERS,
        ID,
        ScatterGather.SUM,
        this::countSubscribers);
    procedures.add(
        BuiltInProcedure.SUBSCRIPTION_REMOVE_SUBSCRIBER,
        Signature.of(Argument.ID, Argument.ID).onlyKeywords("reason"),
        new ScatterGather.Home(1),
        this::removeSubscriber);
  }

  /** Returns a subscription's details in the meta API's format. */
  static Map<String, Object> details(Subscription subscription) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("id", subscription.id());
    details.put("created", WallClock.text(subscription.created()));
    details.put("uri", subscription.uri());
    details.put("match", subscription.match().wireName());
    return details;
  }

  private Visibility sight(MetaCall call) {
    return rules.sight(call.caller(), Action.CALL, call.procedure());
  }

  private Subscription find(MetaCall call) {
    Subscription subscription = topics.get(call.id(0));
    if (subscription == null || !sight(call).hasTopic(subscription.uri(), subscription.match())) {
      throw new Refusal(WampUris.NO_SUCH_SUBSCRIPTION, "no subscription has the id " + call.id(0));
    }
    return subscription;
  }

  private void list(MetaCall call) {
    IdsByMatch ids = new IdsByMatch();
    Visibility visibility = sight(call);
    topics.forEach(
        subscription -> {
          if (visibility.hasTopic(subscription.uri(), subscription.match())) {
            ids.add(subscription.match(), subscription.id());
          }
        });
    call.result(ids.page(Page.of(call)));
  }

  /** A topic with a history has an id even without subscribers, so that it can be read. */
  private void lookup(MetaCall call) {
    MatchPolicy match = IdsByMatch.matchOption(call, 1);
    Uri uri = Uri.of(call.text(0));
    boolean mayKnow = sight(call).hasTopic(uri, match);
    Subscription found = mayKnow ? topics.find(match, uri) : null;
    History history = mayKnow ? histories.find(match, uri) : null;
    call.result(
        found != null ? found.id() : history != null ? history.id() : (@Nullable Object) null);
  }

  private void match(MetaCall call) {
    Matches<Subscription> found = new Matches<>();
    Uri topic = Uri.of(call.text(0));
    if (sight(call).hasTopic(topic, MatchPolicy.EXACT)) {
      topics.match(topic, found);
    }
    List<Long> ids = new ArrayList<>(found.size());
    for (int i = 0; i < found.size(); i++) {
      ids.add(found.get(i).id());
    }
    call.result(ids.isEmpty() ? (@Nullable Object) null : ids);
  }

  private void listSubscribers(MetaCall call) {
    Subscription subscription = find(call);
    Page page = Page.of(call);
    LoopPoll.ask(
        call,
        questions(
            subscription, broker -> page.of(broker.subscriptions().subscribers(subscription.id()))),
        parts -> call.result(page.ofParts(parts)));
  }

  private void countSubscribers(MetaCall call) {
    Subscription subscription = find(call);
    LoopPoll.ask(
        call,
        questions(
            subscription, broker -> broker.subscriptions().countSubscribers(subscription.id())),
        parts -> call.result(parts.stream().mapToInt(Integer::intValue).sum()));
  }

  private void removeSubscriber(MetaCall call) {
    Subscription subscription = find(call);
    long session = call.id(1);
    String reason = call.textKeyword("reason");
    Rights caller = call.ender();
    LoopPoll.ask(
        call,
        questions(
            subscription,
            broker -> broker.subscriptions().revoke(subscription.id(), session, caller, reason)),
        parts ->
            Ending.answer(
                call,
                parts,
                () ->
                    new Refusal(
                        WampUris.NO_SUCH_SESSION,
                        "session " + session + " does not have this subscription")));
  }

  /** Returns one question for each loop that has subscribers. */
  private <P> List<Question<P>> questions(Subscription subscription, Function<Broker, P> answer) {
    List<Question<P>> questions = new ArrayList<>();
    for (long loops = subscription.loops(); loops != 0; loops &= loops - 1) {
      Broker broker = brokers[Long.numberOfTrailingZeros(loops)];
      questions.add(new Question<>(broker.loop(), () -> answer.apply(broker)));
    }
    return questions;
  }
}
