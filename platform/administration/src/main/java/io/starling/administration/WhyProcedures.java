package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.router.memory.TopicMatch;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.DynamicAuthorizer;
import io.starling.router.port.Fate;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.Rejection;
import io.starling.security.authorization.Explanation;
import io.starling.security.authorization.Question;
import io.starling.security.directory.Realm;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Permission;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.why.event} and {@code starling.why.call}: what would become of a
 * message now, rule by rule, each judged by the code that judges messages. Nothing is sent.
 */
final class WhyProcedures {

  private static final Uri CALLEES = Uri.of("starling.nodes.callees");
  private static final Uri SUBSCRIBERS = Uri.of("starling.nodes.subscribers");

  private final MetaApi meta;
  private final RightsProcedures rights;
  private final Quotas ofNode;

  WhyProcedures(MetaApi meta, RightsProcedures rights, Quotas ofNode) {
    this.meta = meta;
    this.rights = rights;
    this.ofNode = ofNode;
  }

  /** Returns the procedures. */
  List<AdminProcedure> all() {
    return List.of(
        ofRealm("why.event", this::event, text("topic"), text("from"), text("to"))
            .keywords(object("options"))
            .at("GET /realms/{realm}/why/event"),
        ofRealm("why.call", this::call, text("procedure"), text("as"))
            .at("GET /realms/{realm}/why/call"));
  }

  /** What each rule says, and what stops the message first. */
  private static final class Rules {
    private final List<Map<String, Object>> all = new ArrayList<>();
    private final List<String> silent = new ArrayList<>();
    private @Nullable String obstacle;

    void holds(String rule, String text) {
      add(rule, true, text, "");
    }

    void stops(String rule, String text, String remedy) {
      add(rule, false, text, remedy);
      obstacle(text);
    }

    /** Tells of one of several sessions or callees: the others may do. */
    void add(String rule, boolean holds, String text, String remedy) {
      Map<String, Object> told = new LinkedHashMap<>();
      told.put("rule", rule);
      told.put("holds", holds);
      told.put("text", text);
      told.put("remedy", remedy);
      all.add(told);
    }

    void stops(String rule, Fate fate) {
      stops(rule, fate.text(), fate.remedy());
    }

    /** One of several sessions does not get it. */
    Fate stopsSession(String rule, String text, Fate fate) {
      add(rule, false, text, fate.remedy());
      return fate;
    }

    /** A node could not be asked. */
    void lacks(String node) {
      silent.add(node);
      add(
          "link",
          false,
          "node " + node + " does not answer, so its sessions are missing from this report",
          Fate.NETWORK_FAILURE.remedy());
    }

    /** Says that something was not found, which may be on a node that could not be asked. */
    String notFound(String text) {
      return silent.isEmpty()
          ? text
          : text
              + ", unless on "
              + String.join(" or ", silent)
              + (silent.size() == 1 ? ", which does not answer" : ", which do not answer");
    }

    /** Nothing else was in the way, but this. */
    void obstacle(String text) {
      obstacle = obstacle == null ? text : obstacle;
    }

    Map<String, Object> view(String does, String doesNot) {
      Map<String, Object> view = new LinkedHashMap<>();
      view.put("arrives", obstacle == null);
      view.put("verdict", obstacle == null ? does : doesNot + ": " + obstacle);
      view.put("rules", all);
      return view;
    }
  }

  // ----------------------------------------------------------------------------------- calls

  private Object call(AdminCall call) {
    Uri procedure = Uri.of(call.text(0));
    String caller = call.text(1);
    Rules rules = new Rules();
    judge(rules, call.realm(), caller, Permission.CALL, procedure);
    tellLimits(rules, call.realm());
    Map<?, ?> route = (Map<?, ?>) ask(call, rules, CALLEES, procedure.text());
    String whom = "nobody";
    if (route.get("callees") instanceof List<?> callees) {
      rules.holds(
          "registration",
          "the registration "
              + route.get("uri")
              + " ("
              + route.get("match")
              + ", "
              + route.get("invoke")
              + ") has it; callees: "
              + callees.size());
      whom = chosen(rules, callees, String.valueOf(route.get("invoke")));
    } else if (Boolean.TRUE.equals(route.get("is_of_router"))) {
      rules.holds("registration", "the router answers it itself");
      whom = "the router";
    } else {
      Fate fate = Fate.NO_SUCH_PROCEDURE;
      rules.stops("registration", rules.notFound(fate.text()), fate.remedy());
    }
    String named = "a call of " + procedure + " by " + caller;
    return rules.view(named + " goes to " + whom, named + " fails");
  }

  /** Returns who of several callees gets a call. */
  private static String chosen(Rules rules, List<?> callees, String policy) {
    List<String> ready = new ArrayList<>();
    Rejection last = Rejection.GONE;
    for (Object each : callees) {
      Map<?, ?> callee = (Map<?, ?>) each;
      String name =
          "session "
              + callee.get("session")
              + (callee.get("node") == null ? "" : " on node " + callee.get("node"));
      if (callee.get("refusal") instanceof String refusal) {
        last = Rejection.valueOf(refusal.toUpperCase(Locale.ROOT));
        rules.add("callee", false, name + " takes no call: " + last.text(), remedy(last));
      } else {
        rules.add("callee", true, name + " takes calls", "");
        ready.add(name);
      }
    }
    if (ready.isEmpty()) {
      rules.stops("callees", last.text(), remedy(last));
      return "nobody";
    }
    return ready.size() == 1
        ? ready.getFirst()
        : "one of " + ready.size() + " sessions, by " + policy;
  }

  private static String remedy(Rejection why) {
    return (why == Rejection.UNREACHABLE ? Fate.NETWORK_FAILURE : Fate.of(why.error())).remedy();
  }

  // ---------------------------------------------------------------------------------- events

  private Object event(AdminCall call) {
    Uri topic = Uri.of(call.text(0));
    String publisher = call.text(1);
    String subscriber = call.text(2);
    Rules rules = new Rules();
    judge(rules, call.realm(), publisher, "wamp.publish", topic);
    tellLimits(rules, call.realm());
    Map<?, ?> found = (Map<?, ?>) ask(call, rules, SUBSCRIBERS, topic.text(), subscriber);
    if (!Boolean.TRUE.equals(found.get("is_open"))) {
      rules.stops("topic", Fate.INVALID_URI);
    }
    List<?> sessions = found.get("sessions") instanceof List<?> all ? all : List.of();
    if (sessions.isEmpty()) {
      tellAbsence(rules, call.realm(), subscriber);
    }
    Receivers receivers = receivers(call.call().kwargs().get("options"));
    List<Fate> fates = new ArrayList<>();
    sessions.forEach(session -> fates.add(judge(rules, (Map<?, ?>) session, receivers)));
    int served = Collections.frequency(fates, Fate.DELIVERED);
    if (served == 0) {
      rules.obstacle(
          fates.stream()
              .filter(fate -> fate != Fate.NO_SUBSCRIPTION)
              .map(Fate::text)
              .findFirst()
              .orElse(rules.notFound(subscriber + " has not subscribed to the topic")));
    }
    if (served > 0 && excludesPublisher(call.call().kwargs().get("options"), publisher, sessions)) {
      Fate fate = Fate.PUBLISHER_EXCLUDED;
      rules.add("publisher", false, fate.text(), fate.remedy());
    }
    tellHistory(rules, call.realm(), topic);
    String named = "an event of " + topic + " by " + publisher;
    return rules.view(
        named + " reaches " + subscriber + (served > 1 ? ", in " + served + " sessions" : ""),
        named + " does not reach " + subscriber);
  }

  private static void tellAbsence(Rules rules, Realm realm, String subscriber) {
    if (subscriber.matches("[0-9]+") && realm.userByNameOrAlias(subscriber) == null) {
      rules.stops(
          "session",
          rules.notFound("there is no session " + subscriber),
          "a client gets a new session id when it reconnects: name its user instead");
    } else {
      login(rules, realm, subscriber);
      rules.stops(
          "session",
          rules.notFound(subscriber + " has no open session"),
          "start the client, and look at the log for a refused login");
    }
  }

  /** Returns what would become of an event for a session. */
  private static Fate judge(Rules rules, Map<?, ?> session, Receivers receivers) {
    String name = "session " + session.get("session");
    List<String> others = new ArrayList<>();
    String by = null;
    for (Object each : (List<?>) Objects.requireNonNull(session.get("subscriptions"))) {
      List<?> subscription = (List<?>) each;
      String text = subscription.get(0) + " (" + subscription.get(1) + ")";
      if (Boolean.TRUE.equals(subscription.get(2))) {
        by = text;
      } else {
        others.add(text);
      }
    }
    if (by == null) {
      String has = others.isEmpty() ? "nothing" : String.join(", ", others);
      return rules.stopsSession(
          "subscription", name + " has subscribed to " + has, Fate.NO_SUBSCRIPTION);
    }
    rules.holds("subscription", name + " has subscribed to " + by);
    if (!receivers.include(
        (Long) Objects.requireNonNull(session.get("session")),
        String.valueOf(session.get("authid")),
        String.valueOf(session.get("authrole")))) {
      return rules.stopsSession("lists", name + " is excluded by the options", Fate.NOT_LISTED);
    }
    return Boolean.TRUE.equals(session.get("is_slow"))
        ? rules.stopsSession("queue", "too much waits for " + name, Fate.SLOW_READER)
        : Fate.DELIVERED;
  }

  /** Which of their sessions would publish is not known, but that one would get nothing. */
  private static boolean excludesPublisher(
      @Nullable Object options, String publisher, List<?> sessions) {
    return !(options instanceof Map<?, ?> given && Boolean.FALSE.equals(given.get("exclude_me")))
        && sessions.stream()
            .anyMatch(session -> publisher.equals(((Map<?, ?>) session).get("authid")));
  }

  private static void tellHistory(Rules rules, Realm realm, Uri topic) {
    realm.definition().histories().stream()
        .filter(history -> TopicMatch.matches(history.match(), history.uri(), topic))
        .findFirst()
        .ifPresent(
            history ->
                rules.holds(
                    "history",
                    "events of the topic are stored, so offline subscribers can read them later: "
                        + history.uri()));
  }

  /** Reads the lists among the options of PUBLISH. */
  private static Receivers receivers(@Nullable Object options) {
    return options instanceof Map<?, ?> given
        ? new Receivers(
            list(given, "exclude", Long.class),
            list(given, "exclude_authid", String.class),
            list(given, "exclude_authrole", String.class),
            list(given, "eligible", Long.class),
            list(given, "eligible_authid", String.class),
            list(given, "eligible_authrole", String.class))
        : Receivers.ALL;
  }

  private static <T> @Nullable Set<T> list(Map<?, ?> options, String key, Class<T> type) {
    return switch (options.get(key)) {
      case null -> null;
      case List<?> items when items.stream().allMatch(type::isInstance) ->
          items.stream().map(type::cast).collect(Collectors.toSet());
      default -> throw AdminException.invalid(key + ": expected a list as in PUBLISH.Options");
    };
  }

  // ----------------------------------------------------------------------------------- both

  /** Whether these stop a message depends on the message, and on those before it. */
  private void tellLimits(Rules rules, Realm realm) {
    Quotas quotas = realm.effectiveRouting().quotas().over(ofNode);
    String limits =
        Stream.of(Quota.values())
            .filter(quota -> quota.unit().isRate() || quota == Quota.PAYLOAD_SIZE)
            .filter(quota -> quotas.of(quota) > 0)
            .map(quota -> quota.key() + " " + quotas.of(quota))
            .collect(Collectors.joining(", "));
    if (!limits.isEmpty()) {
      rules.holds("limits", "if it keeps to " + limits);
    }
  }

  /** Tells whether somebody can log in, and may do something. */
  private void judge(Rules rules, Realm realm, String name, String permission, Uri uri) {
    if (!realm.isSecurityEnabled()) {
      rules.holds("right", "security is off in " + realm + ", so everybody may do it");
    } else if (login(rules, realm, name)) {
      Question question = new Question(permission, uri, MatchPolicy.EXACT);
      Explanation why = rights.explain(realm, name, question);
      String protector = rights.protector(realm, question);
      String remedy =
          "starling grant create "
              + realm
              + " --role "
              + name
              + " --permission "
              + permission
              + " --uri "
              + uri;
      if (protector != null && why.outcome() == Explanation.Outcome.NOT_GRANTED) {
        rules.stops(
            "right",
            protector + " protects the procedure, and no grant is on exactly its URI",
            remedy);
      } else {
        judge(rules, realm, why, remedy);
      }
    }
  }

  private static void judge(Rules rules, Realm realm, Explanation why, String remedy) {
    String by =
        why.rule()
            .map(rule -> rule.grant())
            .map(
                grant ->
                    grant.role()
                        + " on "
                        + grant.resource().uri()
                        + " ("
                        + grant.resource().match().wireName()
                        + ")")
            .orElse("");
    DynamicAuthorizer dynamic = realm.authorizer();
    if (why.isAllowed()) {
      rules.holds("right", "there is a grant to " + by);
    } else if (why.outcome() == Explanation.Outcome.DENIED) {
      rules.stops("right", "there is a denial for " + by, "revoke it: starling grant revoke");
    } else if (why.outcome() == Explanation.Outcome.MALFORMED) {
      rules.stops("right", Fate.INVALID_URI);
    } else if (dynamic != null) {
      rules.holds("right", "no grant says so; " + dynamic.procedure() + " is asked each time");
    } else {
      rules.stops("right", "no grant allows it", remedy);
    }
  }

  /** Returns whether it is somebody who can log in. */
  private static boolean login(Rules rules, Realm realm, String name) {
    User user = realm.userByNameOrAlias(name);
    if (!realm.allowsConnections()) {
      rules.stops(
          "login",
          "the realm does not accept connections",
          "starling realm update " + realm + " --allow-connections true");
    } else if (user != null && !realm.isEnabled(user)) {
      rules.stops("login", name + " is disabled", "starling user enable " + realm + " " + name);
    } else if (user == null && name.equals("anonymous") && !admitsAnonymous(realm)) {
      rules.stops(
          "login",
          realm + " lets in nobody who does not log in",
          "name a user, or add anonymous to the authmethods and the sources of the realm");
    } else if (user == null && !name.equals("anonymous") && hasOthers(realm)) {
      rules.holds(
          "login",
          name
              + " is not a stored user, but an external provider may authenticate them and assign"
              + " permissions");
      return false;
    } else if (user == null && realm.isSecurityEnabled() && !name.equals("anonymous")) {
      rules.stops(
          "login",
          "there is no user " + name + " in " + realm,
          "starling user add " + realm + " " + name + ", or name another realm with --realm");
      return false;
    } else {
      rules.holds("login", name + " may log in");
    }
    return true;
  }

  private static boolean admitsAnonymous(Realm realm) {
    return !realm.isSecurityEnabled()
        || realm.authenticator() != null
        || (realm.effectiveMethods().contains(AuthMethod.ANONYMOUS)
            && realm.effectiveSources(Role.ANONYMOUS).stream()
                .anyMatch(source -> source.method() == AuthMethod.ANONYMOUS));
  }

  /** Returns whether somebody can log in who is no user of the realm. */
  private static boolean hasOthers(Realm realm) {
    return realm.authenticator() != null || !realm.effectiveOAuth().issuers().isEmpty();
  }

  /** Asks all nodes; one that does not answer is a rule of its own. */
  private Object ask(AdminCall call, Rules rules, Uri procedure, Object... args) {
    CallOutcome outcome = meta.call(call.realm().uri(), procedure, List.of(args), Map.of());
    if (outcome instanceof CallOutcome.Failure failure) {
      throw AdminException.of(failure);
    }
    if (outcome.kwargs().get("unreachable") instanceof List<?> silent) {
      silent.forEach(node -> rules.lacks(String.valueOf(node)));
    }
    return outcome.args().getFirst();
  }
}
