package io.starling.contracts;

import io.starling.administration.AdminException;
import io.starling.contracts.model.TopicTemplate;
import io.starling.router.Router;
import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Asks the meta API about a realm's connected clients, on all nodes. It serves one request, and
 * reads each long list only once.
 *
 * <p>Threads: confined to one. Its methods block.
 */
final class RealmClients {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int NAMES_MAX = 5;
  private static final long PAGE = 200;
  private static final long CALLER_PAIRS_MAX = 50;

  private final Router router;
  private final Uri realm;
  private @Nullable Map<Object, Uri> exactSubscriptions;
  private @Nullable List<?> callerPairs;

  RealmClients(Router router, Uri realm) {
    this.router = router;
    this.realm = realm;
  }

  /** Returns the described procedures that have a callee. */
  List<?> describedProcedures() {
    return switch (call("starling.procedure.list", Payload.EMPTY).join()) {
      case CallOutcome.Result result -> Untyped.list(result.args().getFirst());
      case CallOutcome.Failure failure -> throw AdminException.invalid(failure.text());
    };
  }

  /** Names a procedure's callees; empty if it has none. */
  String callees(String procedure) {
    Object registration = ask("wamp.registration.match", procedure);
    return registration == null
        ? ""
        : names(Untyped.list(ask("wamp.registration.list_callees", registration)));
  }

  /** Names the subscribers of the topics that a template matches; empty if there are none. */
  String subscribers(TopicTemplate topic) {
    Set<Object> subscriptions =
        new LinkedHashSet<>(Untyped.list(ask("wamp.subscription.match", topic.filled(_ -> "_"))));
    if (!topic.parameters().isEmpty()) {
      subscriptions.addAll(narrowerSubscriptions(topic));
    }
    Set<Object> sessions = new LinkedHashSet<>();
    for (Object subscription : subscriptions) {
      sessions.addAll(Untyped.list(ask("wamp.subscription.list_subscribers", subscription)));
    }
    return names(List.copyOf(sessions));
  }

  /** Names the users who have called a procedure in the last minute; empty if none is known. */
  String recentCallers(String procedure) {
    List<?> pairs = callerPairs;
    if (pairs == null) {
      Payload request = Payload.of(List.of(realm.text()), Map.of("limit", CALLER_PAIRS_MAX));
      pairs =
          Untyped.list(Untyped.members(resultOf(call("starling.traffic", request))).get("callers"));
      callerPairs = pairs;
    }
    List<String> users =
        pairs.stream()
            .map(Untyped::members)
            .filter(pair -> procedure.equals(pair.get("uri")))
            .map(pair -> String.valueOf(pair.get("authid")))
            .toList();
    return summary(users.stream().limit(NAMES_MAX).toList(), users.size());
  }

  /** Returns the subscriptions to single topics of a template. */
  private List<Object> narrowerSubscriptions(TopicTemplate topic) {
    Map<Object, Uri> all = exactSubscriptions;
    if (all == null) {
      all = readExactSubscriptions();
      exactSubscriptions = all;
    }
    return all.entrySet().stream()
        .filter(it -> topic.overlaps(TopicTemplate.of(it.getValue().text())))
        .map(Map.Entry::getKey)
        .toList();
  }

  private Map<Object, Uri> readExactSubscriptions() {
    Map<Object, Uri> topics = new LinkedHashMap<>();
    Map<String, Object> paging = Map.of("limit", PAGE);
    while (true) {
      Map<String, Object> page =
          Untyped.members(resultOf(call("wamp.subscription.list", Payload.of(List.of(), paging))));
      Map<Object, CompletableFuture<CallOutcome>> details = new LinkedHashMap<>();
      for (Object id : Untyped.list(page.get("exact"))) {
        details.put(id, call("wamp.subscription.get", Payload.of(id)));
      }
      details.forEach(
          (id, answer) -> {
            if (Untyped.members(resultOf(answer)).get("uri") instanceof Uri uri) {
              topics.put(id, uri);
            }
          });
      LongSummaryStatistics ids =
          page.values().stream()
              .flatMap(list -> Untyped.list(list).stream())
              .mapToLong(id -> ((Number) id).longValue())
              .summaryStatistics();
      if (ids.getCount() < PAGE) {
        return topics;
      }
      paging = Map.of("limit", PAGE, "after", ids.getMax());
    }
  }

  private String names(List<?> sessions) {
    List<String> names = new ArrayList<>();
    for (Object id : sessions.subList(0, Math.min(NAMES_MAX, sessions.size()))) {
      Object user = Untyped.members(ask("wamp.session.get", id)).getOrDefault("authid", "a client");
      names.add(user + " (session " + id + ")");
    }
    return summary(names, sessions.size());
  }

  private static String summary(List<String> names, int total) {
    int more = total - names.size();
    return String.join(", ", names) + (more > 0 ? " and " + more + " more" : "");
  }

  private @Nullable Object ask(String procedure, Object argument) {
    return resultOf(call(procedure, Payload.of(argument)));
  }

  /** Returns null on failure, because sessions and routes can end at any time. */
  private static @Nullable Object resultOf(CompletableFuture<CallOutcome> answer) {
    return answer.join() instanceof CallOutcome.Result result && !result.args().isEmpty()
        ? result.args().getFirst()
        : null;
  }

  private CompletableFuture<CallOutcome> call(String procedure, Payload payload) {
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    router.client().call(realm, Uri.of(procedure), payload, TIMEOUT, outcome::complete);
    return outcome;
  }
}
