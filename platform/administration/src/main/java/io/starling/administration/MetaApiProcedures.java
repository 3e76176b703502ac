package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.AdminProcedure.ofSession;
import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.text;

import io.starling.router.port.CallOutcome;
import io.starling.router.port.Principal;
import io.starling.security.model.User;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.session.*}, {@code starling.registration.*} and {@code
 * starling.subscription.*}. They offer a realm's WAMP meta API to its administrators and to the
 * master realm's, and return whole objects where the meta API lists ids.
 */
final class MetaApiProcedures {

  private static final String SESSION = "wamp.session.";
  private static final String AUTHID = "authid";
  private static final Uri TRAFFIC = Uri.of("starling.traffic");
  private static final String INSPECT = "starling.nodes.session";
  static final String SESSION_HOME = "starling.nodes.session_home";

  private static final String TOP_SHAPE =
      """
      Top {
        procedures: TrafficRow {realm: string, uri?: string, session?: integer, authid?: string,
          address?: string | null, calls?: integer, events?: integer, bytes?: integer,
          errors?: integer, drops?: integer, queue?: integer, time_ms?: integer,
          memory?: integer}[],
        topics: TrafficRow[], sessions: TrafficRow[], users: TrafficRow[], addresses: TrafficRow[],
        callers: TrafficRow[], realm_memory: TrafficRow[], user_memory: TrafficRow[], losses: Loss[],
        unreachable: string[]
      }
      """;

  private static final String LISTED_SESSION_SHAPE =
      "ListedSession {...Session, client_id: string | null, node: string, joined_at?: integer}";

  private static final String SESSION_SHAPE =
      """
      Session {
        session: integer, authid: string, authrole: string, authmethod: string,
        authprovider: string, authextra?: {*: any},
        transport: {type: string, peer?: string},
        x_drain?: {drained: boolean, open_invocations: integer}, *: any
      }
      """;

  private final AdminContext context;
  private final MetaApi meta;
  private final Uri masterRealm;
  private final Supplier<List<DurableLoss>> featureLosses;
  private final Supplier<String> node;

  MetaApiProcedures(
      AdminContext context,
      MetaApi meta,
      Uri masterRealm,
      Supplier<List<DurableLoss>> featureLosses,
      Supplier<String> node) {
    this.node = node;
    this.featureLosses = featureLosses;
    this.context = context;
    this.meta = meta;
    this.masterRealm = masterRealm;
  }

  List<AdminProcedure> all() {
    String sessions = "/realms/{realm}/sessions";
    Argument[] farewell = {text("reason"), text("message")};
    return List.of(
        ofRealm("top", this::top)
            .returns(TOP_SHAPE)
            .keywords(number("limit"))
            .at("GET /top")
            .at("GET /realms/{realm}/top"),
        ofRealm("session.count", call -> ask(call, SESSION + "count")).returns("integer"),
        ofSession("session.self", this::self)
            .returns(
                "OwnSession {...Session, x_authroles: string[], x_meta: {*: any}, x_denied?:"
                    + " string[]}")
            .keywords(Argument.flag("denied"))
            .at("GET /session"),
        ofSession("session.denied", MetaApiProcedures::denied).returns("string[]"),
        ofRealm("session.list", this::sessions)
            .returns(LISTED_SESSION_SHAPE + "[]")
            .inPages(number("after"))
            .keywords(text(AUTHID))
            .at("GET " + sessions),
        ofOne("session.get", SESSION + "get")
            .returns(SESSION_SHAPE)
            .at("GET " + sessions + "/{id}"),
        ofRealm("session.subscription.list", this::subscriptions, number("id"))
            .returns("{...SessionRoute, id: integer | null}[]")
            .inPages(number("after"))
            .at("GET " + sessions + "/{id}/subscriptions"),
        ofOneSession("session.drain", "starling.nodes.drain")
            .returns("Session")
            .audited("session.drained")
            .at("POST " + sessions + "/{id}/drain"),
        ofOneSession("session.kill", SESSION + "kill")
            .returnsNothing()
            .keywords(farewell)
            .audited("session.killed")
            .at("DELETE " + sessions + "/{id}"),
        ofRealm(
                "session.kill_by_authid",
                call -> ask(call, SESSION + "kill_by_authid", call.text(0)),
                text("authid"))
            .returns("integer[]")
            .keywords(farewell)
            .audited("session.killed")
            .at("DELETE " + sessions),
        ofRealm("session.kill_all", call -> ask(call, SESSION + "kill_all"))
            .returns("integer")
            .keywords(farewell)
            .audited("session.killed"),
        ofRealm("registration.list", call -> objects(call, "wamp.registration.", "callees"))
            .returns("ListedRegistration {...Registration, callees: integer | null}[]")
            .inPages(number("after"))
            .at("GET /realms/{realm}/registrations"),
        ofOne("registration.get", "wamp.registration.get")
            .returns("Registration {...SessionRoute, created: instant, invoke: string}")
            .at("GET /realms/{realm}/registrations/{id}"),
        ofMembers("registration.callee.list", "wamp.registration.list_callees")
            .returns("integer[]")
            .at("GET /realms/{realm}/registrations/{id}/callees")
            .alsoInBondy("registration.list_callees"),
        ofRealm("subscription.list", call -> objects(call, "wamp.subscription.", "subscribers"))
            .returns("ListedSubscription {...Subscription, subscribers: integer | null}[]")
            .inPages(number("after"))
            .at("GET /realms/{realm}/subscriptions"),
        ofOne("subscription.get", "wamp.subscription.get")
            .returns("Subscription {...SessionRoute, created: instant}")
            .at("GET /realms/{realm}/subscriptions/{id}"),
        ofMembers("subscription.subscriber.list", "wamp.subscription.list_subscribers")
            .returns("integer[]")
            .at("GET /realms/{realm}/subscriptions/{id}/subscribers")
            .alsoInBondy("subscription.list_subscribers"));
  }

  /** Returns the top recent traffic of the realm, or of all realms for the master realm. */
  private Object top(AdminCall call) {
    Uri realm = call.realm().uri();
    CallOutcome outcome =
        meta.call(
            realm,
            TRAFFIC,
            realm.equals(masterRealm) ? List.of() : List.of(realm.text()),
            call.call().kwargs());
    if (outcome instanceof CallOutcome.Failure failure) {
      throw AdminException.of(failure);
    }
    Map<String, @Nullable Object> top = new LinkedHashMap<>();
    ((Map<?, ?>) outcome.args().getFirst())
        .forEach((key, value) -> top.put(String.valueOf(key), value));
    top.put("losses", lossesInLastMinute(realm));
    top.put("unreachable", outcome.kwargs().getOrDefault("unreachable", List.of()));
    return top;
  }

  private List<?> lossesInLastMinute(Uri realm) {
    long since = System.currentTimeMillis() - TimeUnit.MINUTES.toMillis(1);
    return featureLosses.get().stream()
        .filter(loss -> realm.equals(masterRealm) || realm.equals(loss.realm()))
        .filter(loss -> loss.unixMillis() > since)
        .map(DurableLoss::view)
        .toList();
  }

  /** Declares a procedure that passes an id to the meta API. */
  private AdminProcedure ofOne(String name, String asked) {
    return ofRealm(name, call -> ask(call, asked, id(call)), number("id"));
  }

  /** Declares a procedure that acts on a session. The audit log names the session's user. */
  private AdminProcedure ofOneSession(String name, String asked) {
    return ofRealm(
        name,
        call -> {
          if (find(call, SESSION + "get", id(call)) instanceof Map<?, ?> session
              && session.get(AUTHID) instanceof String authid) {
            call.about(authid);
          }
          return ask(call, asked, id(call));
        },
        number("id"));
  }

  /** Declares a procedure that lists the sessions of a registration or subscription. */
  private AdminProcedure ofMembers(String name, String asked) {
    return ofRealm(name, call -> members(call, Uri.of(asked)), number("id"))
        .keywords(number("limit"), number("after"));
  }

  private List<Long> members(AdminCall call, Uri asked) {
    Uri realm = call.realm().uri();
    return Pages.ofIds(
        call,
        (after, limit) ->
            asIds(answer(meta.call(realm, asked, List.of(id(call)), part(after, limit)))));
  }

  private static Map<String, Object> part(@Nullable Object after, long limit) {
    Map<String, Object> part = new HashMap<>();
    if (limit < Long.MAX_VALUE) {
      part.put("limit", limit);
    }
    if (after != null) {
      part.put("after", after);
    }
    return part;
  }

  static long id(AdminCall call) {
    return switch (call.call().args().getLast()) {
      case Long id -> id;
      case Double id when id == Math.rint(id) -> id.longValue(); // JavaScript can send a float.
      case null, default -> throw AdminException.invalid("the last argument must be a numeric id");
    };
  }

  private @Nullable Object ask(AdminCall call, String procedure, Object... args) {
    return answer(
        meta.call(call.realm().uri(), Uri.of(procedure), List.of(args), call.call().kwargs()));
  }

  static @Nullable Object answer(CallOutcome outcome) {
    return switch (outcome) {
      case CallOutcome.Result result -> result.args().isEmpty() ? null : result.args().getFirst();
      case CallOutcome.Failure failure -> throw AdminException.of(failure);
    };
  }

  /** Lists ids through the meta API, passing only the keywords that it supports. */
  private @Nullable Object ids(
      AdminCall call, String namespace, @Nullable Object after, long limit) {
    Map<String, Object> part = part(after, limit);
    String authid = namespace.equals(SESSION) ? call.textKeyword(AUTHID) : null;
    if (authid != null) {
      part.put(AUTHID, authid);
    }
    return answer(meta.call(call.realm().uri(), Uri.of(namespace + "list"), List.of(), part));
  }

  private @Nullable Object find(AdminCall call, String procedure, Object id) {
    return find(call, procedure, id, Map.of());
  }

  private @Nullable Object find(
      AdminCall call, String procedure, Object id, Map<String, ?> keywords) {
    CallOutcome outcome = meta.call(call.realm().uri(), Uri.of(procedure), List.of(id), keywords);
    return outcome instanceof CallOutcome.Result result && !result.args().isEmpty()
        ? result.args().getFirst()
        : null;
  }

  /** Returns a modifiable copy of a result, or null if nothing was found. */
  private static @Nullable Map<String, @Nullable Object> asObject(@Nullable Object result) {
    return result instanceof Map ? Untyped.dict(result) : null;
  }

  /** Returns the caller's session with the user's groups and metadata, in Bondy's format. */
  private Object self(AdminCall call) {
    Map<String, @Nullable Object> self =
        Untyped.dict(ask(call, SESSION + "get", call.call().session()));
    User user = context.userOf(call.call());
    self.put("x_authroles", call.call().principal().authroles());
    self.put("x_meta", user == null ? Map.of() : user.meta());
    if (call.flagKeyword("denied")) {
      self.put("x_denied", call.deniedProcedures());
    }
    return self;
  }

  private static Object denied(AdminCall call) {
    if (call.call().principal().rights().equals(Principal.Rights.ANONYMOUS)) {
      throw new AdminException(AdminException.NOT_AUTHORIZED, "not allowed for anonymous clients");
    }
    return call.deniedProcedures();
  }

  private Object sessions(AdminCall call) {
    return Pages.ofIds(
        call,
        "session",
        (after, limit) -> asIds(ids(call, SESSION, after, limit)),
        id -> describeSession(call, id));
  }

  /** Returns null if the session has closed. */
  private @Nullable Map<String, @Nullable Object> describeSession(AdminCall call, Long id) {
    Map<String, @Nullable Object> session =
        asObject(find(call, SESSION + "get", id, Map.of("x_joined_at", true)));
    if (session != null) {
      session.put("client_id", session.get("x_client_id"));
      session.put("node", Objects.requireNonNullElseGet(find(call, SESSION_HOME, id), node));
    }
    return session;
  }

  private Object subscriptions(AdminCall call) {
    return Pages.ofBatches(
        call,
        after -> subscriptionsAfter(call, after),
        MetaApiProcedures::idOf,
        route -> subscription(call, route));
  }

  private List<Map<?, ?>> subscriptionsAfter(AdminCall call, long after) {
    Map<String, ?> keywords = after == 0 ? Map.of() : Map.of("after", after);
    Object session =
        answer(meta.call(call.realm().uri(), Uri.of(INSPECT), List.of(id(call)), keywords));
    return itemsOf(session, "subscriptions").<Map<?, ?>>map(Map.class::cast).toList();
  }

  private static long idOf(Map<?, ?> route) {
    return (Long) Objects.requireNonNull(route.get("id"));
  }

  private static Stream<?> itemsOf(@Nullable Object object, String key) {
    return object instanceof Map<?, ?> map && map.get(key) instanceof List<?> items
        ? items.stream()
        : Stream.empty();
  }

  /** The id is null until this node knows the subscription. */
  private Map<String, @Nullable Object> subscription(AdminCall call, Map<?, ?> route) {
    String uri = String.valueOf(route.get("uri"));
    String match = String.valueOf(route.get("match"));
    Map<String, @Nullable Object> subscription = new LinkedHashMap<>();
    subscription.put("id", ask(call, "wamp.subscription.lookup", uri, Map.of("match", match)));
    subscription.put("uri", uri);
    subscription.put("match", match);
    return subscription;
  }

  private Object objects(AdminCall call, String namespace, String members) {
    return Pages.ofIds(
        call,
        "id",
        (after, limit) ->
            ids(call, namespace, after, limit) instanceof Map<?, ?> lists
                ? lists.values().stream().flatMap(list -> asIds(list).stream()).sorted().toList()
                : List.of(),
        id -> {
          Map<String, @Nullable Object> object = asObject(find(call, namespace + "get", id));
          if (object != null) {
            object.put(members, find(call, namespace + "count_" + members, id));
          }
          return object;
        });
  }

  static List<Long> asIds(@Nullable Object list) {
    return list instanceof List<?> ids ? ids.stream().map(Long.class::cast).toList() : List.of();
  }
}
