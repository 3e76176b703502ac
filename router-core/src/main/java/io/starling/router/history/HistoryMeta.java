package io.starling.router.history;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Start;
import io.starling.router.meta.Argument;
import io.starling.router.meta.CallerAccess;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.protocol.FoundEvent;
import io.starling.router.protocol.NodeRequest.FindEvents;
import io.starling.router.protocol.NodeRequest.FindPositions;
import io.starling.router.protocol.RequestType;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.ReadableValues;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.topic.history} and {@code wamp.subscription.get_events} (WAMP,
 * "Event History"). Each node stores the events published on it, and positions order them across
 * all nodes.
 *
 * <p>Threads: belongs to one loop.
 */
public final class HistoryMeta {

  /** The topic or pattern of a subscription. */
  public record Subscribed(MatchPolicy match, Uri uri) {}

  private static final String AFTER_PLACE = "after_place";

  private final Rules rules;
  private final LongFunction<@Nullable Subscribed> subscriptions;
  private final Histories histories;
  private final HistoryTails tails;

  /** How often a realm of this name was deleted before this one was created. */
  private final int incarnation;

  public HistoryMeta(
      Rules rules,
      LongFunction<@Nullable Subscribed> subscriptions,
      Histories histories,
      HistoryTails tails,
      int incarnation) {
    this.incarnation = incarnation;
    this.rules = rules;
    this.subscriptions = subscriptions;
    this.histories = histories;
    this.tails = tails;
  }

  public void addTo(MetaProcedures procedures) {
    procedures.add(
        BuiltInProcedure.SUBSCRIPTION_GET_EVENTS,
        Signature.of(Argument.ID).optionally(Argument.ID),
        call -> getEvents(withNewest(call), procedures));
    procedures.add(BuiltInProcedure.TOPIC_HISTORY, Signature.of(Argument.TEXT), this::getPage);
    procedures.serve(FindPositions.class, this::tellPositions);
    procedures.serve(FindEvents.class, (request, call, _) -> tellEvents(request, call));
  }

  /** Turns a number of newest events into the keywords, which nodes of every version read. */
  private MetaCall withNewest(MetaCall call) {
    if (!call.has(1)) {
      long usual = rules.settings().compatibility().newestEvents();
      if (usual == 0 || call.hasKeywordsExcept("limit")) {
        return call;
      }
      Object limit = Objects.requireNonNullElse(call.keyword("limit"), usual);
      return call.withKeywords(Map.of("limit", limit, "reverse", true));
    }
    if (call.keyword("limit") != null
        || call.keyword("reverse") != null
        || call.keyword(AFTER_PLACE) != null) {
      throw Refusal.invalidArgument(
          "a positional event count cannot be combined with limit, reverse or " + AFTER_PLACE);
    }
    return call.withKeywords(Map.of("limit", call.id(1), "reverse", true));
  }

  private void getEvents(MetaCall call, MetaProcedures procedures) {
    HistoryView view = view(call);
    AccessRequest request = AccessRequest.of(Action.SUBSCRIBE, view.uri(), view.match());
    CallerAccess.requireUntilAnswered(
        rules, call, request, allowed -> getEvents(allowed, view, procedures));
  }

  private void getEvents(MetaCall call, HistoryView view, MetaProcedures procedures) {
    HistoryQuery query = query(call);
    withMemory(call, charged -> read(charged, view, query, procedures));
  }

  /** Needs the permission of a subscriber that reads the whole history. */
  private void getPage(MetaCall call) {
    MatchPolicy match =
        MatchPolicy.of(Objects.requireNonNullElse(call.textKeyword("match"), "exact"));
    if (match == null || call.hasKeywordsExcept("match", "last", "before")) {
      throw Refusal.invalidArgument(
          "the keywords are last, before, and match (exact, prefix or wildcard)");
    }
    Start end = Start.of(Objects.requireNonNullElse(call.keyword("before"), "now"));
    if (end == null) {
      throw Refusal.invalidArgument("before: " + Start.FORMS);
    }
    Uri topic = Uri.of(call.text(0));
    if (!rules.isValid(topic, match)) {
      throw new Refusal(WampUris.INVALID_URI, "not a valid topic: " + topic);
    }
    long last = Math.min(call.positiveKeyword("last", 20), rules.limits().events().historyAnswer());
    HistoryView view = HistoryView.of(0, match, topic, call.caller());
    Consumer<MetaCall> search =
        charged ->
            tails.find(
                match,
                topic,
                end,
                (tail, from) -> new BackwardSearch(charged, view, tail.pages(), last).begin(from),
                charged::refuse);
    AccessRequest request =
        new AccessRequest(Action.SUBSCRIBE, topic, match, Map.of("x_after", "earliest"));
    CallerAccess.requireUntilAnswered(rules, call, request, allowed -> withMemory(allowed, search));
  }

  private void withMemory(MetaCall call, Consumer<MetaCall> read) {
    tails
        .memory()
        .forQuery(
            call,
            memory -> {
              MetaCall charged =
                  call.whenAnswered(() -> tails.memory().releaseAfterAnswer(memory, call.caller()));
              charged.attempt(() -> read.accept(charged));
            });
  }

  private void read(
      MetaCall call, HistoryView view, HistoryQuery query, MetaProcedures procedures) {
    Object after = call.keyword(AFTER_PLACE);
    if (after != null) {
      goOn(call, view, query, after);
      return;
    }
    HistoryTail tail = tails.of(view.match(), view.uri());
    resolve(
        call,
        view,
        procedures,
        positions -> {
          List<Long> unknown = HistoryBounds.publications(call);
          unknown.removeAll(positions.keySet());
          if (tail == null || unknown.isEmpty()) {
            search(call, view, query, HistoryBounds.of(call, positions), procedures);
          } else {
            tail.pages().forgotten(unknown.getFirst(), view::shows, call::refuse);
          }
        });
  }

  /** Answers with the events after a position, and the next position. */
  private void goOn(MetaCall call, HistoryView view, HistoryQuery query, Object after) {
    Start start = Start.of(after);
    if (start == null) {
      throw Refusal.invalidArgument(AFTER_PLACE + ": " + Start.FORMS);
    }
    tails.find(
        view.match(),
        view.uri(),
        start,
        (tail, from) -> new PlacedSearch(call, view, query, tail.pages()).begin(from, histories),
        call::refuse);
  }

  private HistoryView view(MetaCall call) {
    long id = call.id(0);
    Subscribed subscription = subscriptions.apply(id);
    if (subscription != null) {
      return HistoryView.of(id, subscription.match(), subscription.uri(), call.caller());
    }
    History history = histories.get(id);
    if (history != null) {
      return HistoryView.of(id, history.match(), history.uri(), call.caller());
    }
    throw new Refusal(WampUris.NO_SUCH_SUBSCRIPTION, "no subscription has the id " + id);
  }

  private HistoryQuery query(MetaCall call) {
    return HistoryQuery.of(call, rules.limits().events().historyAnswer());
  }

  // ---------------------------------------------------------------------------- publications

  /** Finds the positions of the publications that a call names, on this node or on others. */
  private void resolve(
      MetaCall call, HistoryView view, MetaProcedures procedures, Consumer<Map<Long, Long>> then) {
    List<Long> publications = HistoryBounds.publications(call);
    find(
        call,
        view,
        publications,
        here -> {
          List<Long> unknown =
              publications.stream().filter(publication -> !here.containsKey(publication)).toList();
          if (unknown.isEmpty()) {
            then.accept(here);
            return;
          }
          procedures.askOthers(
              call,
              new FindPositions(view.viewer(), unknown, call.keywords()),
              replies -> {
                for (List<Optional<Long>> there : Reply.results(replies)) {
                  for (int i = 0; i < Math.min(unknown.size(), there.size()); i++) {
                    Long publication = unknown.get(i);
                    there.get(i).ifPresent(position -> here.put(publication, position));
                  }
                }
                then.accept(here);
              });
        });
  }

  /** Finds the positions of the publications that this node stores. */
  private void find(
      MetaCall call, HistoryView view, List<Long> publications, Consumer<Map<Long, Long>> then) {
    History history = histories.covering(view.match(), view.uri());
    if (history == null || publications.isEmpty()) {
      then.accept(new HashMap<>());
      return;
    }
    EventHistory events = history.events();
    long now = call.loop().now();
    HistorySearch.run(call, events, () -> positions(events, view, publications, now), then);
  }

  private static Map<Long, Long> positions(
      EventHistory events, HistoryView view, List<Long> publications, long now) {
    Map<Long, Long> positions = new HashMap<>();
    for (Long publication : publications) {
      Entry entry = events.find(publication, now);
      if (entry != null && view.shows(entry.event())) {
        positions.put(publication, entry.position());
      }
    }
    return positions;
  }

  private void tellPositions(
      FindPositions request, MetaCall call, Consumer<List<Optional<Long>>> reply) {
    List<Long> asked = request.publications();
    find(
        call,
        HistoryView.of(request.viewer(), List.of(), 0),
        asked,
        found -> reply.accept(asked.stream().map(found::get).map(Optional::ofNullable).toList()));
  }

  // ---------------------------------------------------------------------------------- events

  private void search(
      MetaCall call,
      HistoryView view,
      HistoryQuery query,
      HistoryBounds bounds,
      MetaProcedures procedures) {
    var scope =
        new FindEvents.Scope(
            bounds.after(),
            bounds.before(),
            view.createdMillis(),
            (long) incarnation,
            view.bindingGroups().isEmpty() ? null : view.bindingGroups());
    FindEvents request = new FindEvents(view.viewer(), scope, call.keywords());
    find(
        call,
        view,
        query,
        bounds,
        here ->
            procedures.surveyOthers(call, request, replies -> answer(call, query, here, replies)));
  }

  /** Searches this node's history, if it has one for the subscription. */
  private void find(
      MetaCall call,
      HistoryView view,
      HistoryQuery query,
      HistoryBounds bounds,
      Consumer<List<FoundEvent>> then) {
    History history = histories.covering(view.match(), view.uri());
    if (history == null) {
      then.accept(List.of());
    } else {
      new HistoryReading(call, view, query, bounds, history.events(), then).search();
    }
  }

  /**
   * Answers another node's search. It finds nothing in another incarnation of the realm, which a
   * node that was offline may still have.
   */
  private void tellEvents(FindEvents request, MetaCall call) {
    ReadableValues readable = new ReadableValues(call.loop().payloads(), null, Integer.MAX_VALUE);
    Consumer<List<FoundEvent>> reply =
        found -> call.result(readable.result(RequestType.of(request).encodeReply(found)));
    FindEvents.Scope scope = request.scope();
    if (scope.incarnation() != null && scope.incarnation() != incarnation) {
      reply.accept(List.of());
      return;
    }
    HistoryView view =
        HistoryView.of(
            request.viewer(),
            Objects.requireNonNullElse(scope.bindingGroups(), List.of()),
            Objects.requireNonNullElse(scope.userCreatedMillis(), 0L));
    find(call, view, query(call), new HistoryBounds(scope.after(), scope.before()), reply);
  }

  private static void answer(
      MetaCall call,
      HistoryQuery query,
      List<FoundEvent> here,
      List<Reply<List<FoundEvent>>> replies) {
    List<FoundEvent> all = new ArrayList<>(here);
    Reply.results(replies).forEach(all::addAll);
    Comparator<FoundEvent> order = Comparator.comparingLong(FoundEvent::position);
    all.sort(query.reverse() ? order.reversed() : order);
    List<FoundEvent> distinct = distinct(all);
    List<FoundEvent> wanted = distinct.subList(0, Math.min(distinct.size(), query.limit()));
    long most = call.loop().limits().outboundSoft();
    if (wanted.stream().mapToLong(FoundEvent::bytes).sum() > most) {
      throw new Refusal(
          WampUris.PAYLOAD_SIZE_EXCEEDED,
          "the events exceed " + most + " bytes; request fewer with 'limit'");
    }
    call.result(wanted.stream().map(event -> event.dict().orElse(null)).toList(), replies);
  }

  /** Removes other nodes' replicas of an event, which are adjacent in the sorted list. */
  private static List<FoundEvent> distinct(List<FoundEvent> sorted) {
    List<FoundEvent> distinct = new ArrayList<>(sorted.size());
    for (FoundEvent event : sorted) {
      if (distinct.isEmpty() || !distinct.getLast().isSameAs(event)) {
        distinct.add(event);
      }
    }
    return distinct;
  }
}
