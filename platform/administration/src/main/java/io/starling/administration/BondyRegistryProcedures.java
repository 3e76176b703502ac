package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.text;

import io.starling.router.memory.TopicMatch;
import io.starling.router.port.CallOutcome;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Bondy's procedures for registrations and subscriptions that have no counterpart under {@code
 * starling.}. A list is a page of the form {@code {values, has_more, cursor}}.
 *
 * @param node returns this node's name
 */
record BondyRegistryProcedures(MetaApi meta, Supplier<String> node) {

  private static final String REGISTRATION = "wamp.registration.";
  private static final String SUBSCRIPTION = "wamp.subscription.";
  private static final String LIMIT = "limit";
  private static final String CURSOR = "cursor";
  private static final long DEFAULT_LIMIT = 100;
  private static final long MAX_LIMIT = 1_000;

  /** Returns the procedures, given Starling's own list of one registration's callees. */
  List<AdminProcedure> all(AdminProcedure calleesById) {
    return Stream.of(
            count("registration.count_callees"),
            count("subscription.count_subscribers"),
            ofRealm("registration.match", this::registrations, text("procedure")),
            ofRealm("subscription.match", this::subscriptions, text("topic")),
            ofRealm(
                    calleesById.name(),
                    call ->
                        call.has(0) && call.value(0) instanceof Number
                            ? calleesById.work().run(call)
                            : callees(call),
                    text("procedure").optional())
                .keywords(calleesById.keywords().toArray(Argument[]::new)))
        .map(AdminProcedure::onlyForBondy)
        .toList();
  }

  private AdminProcedure count(String name) {
    return ofRealm(
        name, call -> ask(call, "wamp." + name, MetaApiProcedures.id(call)), number("id"));
  }

  /** The meta API's own {@code match} returns only the best registration. */
  private Object registrations(AdminCall call) {
    Uri procedure = Uri.of(call.text(0));
    Stream<Long> patterns = ids(call, REGISTRATION + "list", List.of(), "exact");
    return page(
        call,
        Stream.concat(lookup(call), patterns),
        id ->
            find(call, REGISTRATION + "get", id) instanceof Map<?, ?> found
                    && matches(found, procedure)
                ? found
                : null);
  }

  private static boolean matches(Map<?, ?> registration, Uri procedure) {
    MatchPolicy match = MatchPolicy.of(String.valueOf(registration.get("match")));
    return match != null
        && TopicMatch.matches(match, Uri.of(String.valueOf(registration.get("uri"))), procedure);
  }

  private Object subscriptions(AdminCall call) {
    return page(
        call,
        MetaApiProcedures.asIds(ask(call, SUBSCRIPTION + "match", call.text(0))).stream(),
        id -> find(call, SUBSCRIPTION + "get", id));
  }

  private Object callees(AdminCall call) {
    if (call.has(0) && call.call().args().size() == 1) {
      throw AdminException.invalid("the first argument must be a realm that you administer");
    }
    Stream<Long> registrations =
        call.has(0) ? lookup(call) : ids(call, REGISTRATION + "list", List.of(), null);
    return page(
        call,
        registrations.flatMap(id -> ids(call, REGISTRATION + "list_callees", List.of(id), null)),
        session ->
            Map.of(
                "session_id",
                session,
                "node",
                Objects.requireNonNullElseGet(
                    find(call, MetaApiProcedures.SESSION_HOME, session), node)));
  }

  private Stream<Long> lookup(AdminCall call) {
    return Stream.ofNullable((Long) ask(call, REGISTRATION + "lookup", call.text(0)));
  }

  /**
   * Reads all pages of a list of ids.
   *
   * @param omitted a match policy whose ids are not wanted
   */
  private Stream<Long> ids(
      AdminCall call, String procedure, List<?> args, @Nullable String omitted) {
    List<Long> wanted = new ArrayList<>();
    Map<String, Object> keywords = Map.of(LIMIT, MAX_LIMIT);
    while (true) {
      Object result = unlessGone(meta.call(call.realm().uri(), Uri.of(procedure), args, keywords));
      Map<?, ?> lists =
          result instanceof Map<?, ?> byMatch
              ? byMatch
              : Map.of("", MetaApiProcedures.asIds(result));
      List<Long> page = new ArrayList<>();
      lists.forEach(
          (match, ids) -> {
            page.addAll(MetaApiProcedures.asIds(ids));
            if (!match.equals(omitted)) {
              wanted.addAll(MetaApiProcedures.asIds(ids));
            }
          });
      if (page.size() < MAX_LIMIT) {
        return wanted.stream();
      }
      keywords = Map.of(LIMIT, MAX_LIMIT, "after", Collections.max(page));
    }
  }

  private static Object page(
      AdminCall call, Stream<Long> ids, Function<Long, @Nullable Object> view) {
    long limit =
        call.call().kwargs().get(LIMIT) instanceof Long asked && asked > 0 && asked <= MAX_LIMIT
            ? asked
            : DEFAULT_LIMIT;
    long cursor = cursor(call);
    List<Object> values = new ArrayList<>();
    for (long id : ids.collect(Collectors.toCollection(TreeSet::new)).tailSet(cursor)) {
      Object value = view.apply(id);
      if (value != null && values.size() == limit) {
        return Map.of("values", values, "has_more", true, CURSOR, Long.toString(id));
      } else if (value != null) {
        values.add(value);
      }
    }
    return Map.of("values", values, "has_more", false);
  }

  /** Returns the first id of the requested page. */
  private static long cursor(AdminCall call) {
    try {
      return Long.parseLong(Objects.requireNonNullElse(call.textKeyword(CURSOR), "0"));
    } catch (NumberFormatException _) {
      throw AdminException.invalid("cursor: must come from the previous page");
    }
  }

  private @Nullable Object ask(AdminCall call, String procedure, Object argument) {
    return MetaApiProcedures.answer(outcome(call, procedure, argument));
  }

  private @Nullable Object find(AdminCall call, String procedure, long id) {
    return unlessGone(outcome(call, procedure, id));
  }

  private CallOutcome outcome(AdminCall call, String procedure, Object argument) {
    return meta.call(call.realm().uri(), Uri.of(procedure), List.of(argument), Map.of());
  }

  /** Returns null for something that has ended since it was listed. */
  private static @Nullable Object unlessGone(CallOutcome outcome) {
    return outcome instanceof CallOutcome.Failure failure
            && failure.error().text().contains(".no_such_")
        ? null
        : MetaApiProcedures.answer(outcome);
  }
}
