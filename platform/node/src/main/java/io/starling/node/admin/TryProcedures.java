package io.starling.node.admin;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.array;
import static io.starling.administration.Argument.duration;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.AdminProcedures;
import io.starling.administration.ExternalUsers;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.SessionEnded;
import io.starling.kit.session.UserSession;
import io.starling.node.storage.Administration;
import io.starling.router.port.ArgumentLimit;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Origin;
import io.starling.router.port.ValueMemory;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.User;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.try.*}, with which an administrator calls, publishes and
 * subscribes as one of a realm's users. Each call opens its own session.
 *
 * <p>Threads: safe for all. A subscription keeps its thread until it ends.
 */
final class TryProcedures {

  /** The session's authid in a realm without security, unless the caller chooses one. */
  private static final String DEFAULT_USER = "console";

  private static final int SESSIONS_PER_REALM = 16;
  private static final long CALL_SECONDS = 30;
  private static final Duration SUBSCRIPTION_TIME = Duration.ofMinutes(10);

  private final AdminProcedures procedures;
  private final ActingSession.Connector connector;
  private final Origin origin;
  private final SecurityDirectory directory;
  private final ValueMemory values;
  private final ExternalUsers externals;

  /** Counted by the caller's realm, so that a tenant cannot lock out the master realm. */
  private final Map<Uri, Integer> sessions = new ConcurrentHashMap<>();

  /** {@code origin} is the node's own, which needs no credentials. */
  TryProcedures(Administration administration, ActingSession.Connector connector, Origin origin) {
    this.procedures = administration.procedures();
    this.directory = administration.directory();
    this.connector = connector;
    this.origin = origin;
    this.values = administration.values();
    this.externals = new ExternalUsers(procedures.ofAllNodes(administration::ask));
  }

  List<AdminProcedure> all() {
    return List.of(
        declare("try.call", "procedure", this::call)
            .returns("Outcome {error?: string, args: any[], kwargs: {*: any}}")
            .keywords(array("args").limitedTo(ArgumentLimit.NONE).secret(), object("kwargs"))
            .audited("try.called"),
        declare("try.publish", "topic", TryProcedures::publish)
            .returns("Outcome")
            .keywords(
                array("args").limitedTo(ArgumentLimit.NONE).secret(),
                object("kwargs"),
                flag("retain"))
            .audited("try.published"),
        declare("try.subscribe", "topic", this::subscribe)
            .returns("Outcome | null")
            .keywords(text("match"), duration("seconds"))
            .audited("try.subscribed"));
  }

  private AdminProcedure declare(
      String name, String argument, BiFunction<AdminCall, UserSession, @Nullable Object> work) {
    return ofRealm(name, call -> asUser(call, work), text(argument))
        .keywords(text("user"), ExternalUsers.GROUPS)
        .actsAsUsers();
  }

  private @Nullable Object asUser(
      AdminCall call, BiFunction<AdminCall, UserSession, @Nullable Object> work) {
    UserSession.Identity identity = identity(call);
    call.record("user", identity.username());
    Set<String> groups = identity.externalGroups();
    if (groups != null) {
      call.record("groups", String.join(",", groups));
    }
    Uri realm = call.call().realm();
    try (ValueMemory.Share memory = values.openAdministration(realm)) {
      if (sessions.merge(realm, 1, Integer::sum) > SESSIONS_PER_REALM) {
        throw new AdminException(
            "limit_exceeded",
            "a realm is limited to "
                + SESSIONS_PER_REALM
                + " concurrent starling.try calls; try again later");
      }
      try (UserSession session = UserSession.open(connector, origin, identity, memory).join()) {
        return work.apply(call, session);
      }
    } catch (CompletionException failed) {
      throw switch (failed.getCause()) {
        case SessionEnded ended -> AdminException.invalid("" + ended.getMessage());
        case ApiError error -> new AdminException("limit_exceeded", "" + error.getMessage());
        case RuntimeException other -> other;
        case null, default -> failed;
      };
    } finally {
      sessions.computeIfPresent(realm, (_, count) -> count == 1 ? null : count - 1);
    }
  }

  private UserSession.Identity identity(AdminCall call) {
    String name = call.textKeyword("user");
    List<Set<String>> groups = name == null ? List.of() : externals.groupsFor(call, name);
    if (groups.size() > 1) {
      throw AdminException.invalid(
          "groups: the sessions of " + name + " have different groups; choose from " + groups);
    }
    String user = name == null || groups.isEmpty() ? storedUser(call, name) : name;
    return new UserSession.Identity(
        call.realm(),
        user,
        directory.createdMillis(call.realm().uri(), user),
        groups.isEmpty() ? null : groups.getFirst());
  }

  private static String storedUser(AdminCall call, @Nullable String name) {
    if (!call.realm().isSecurityEnabled()) {
      return Objects.requireNonNullElse(name, DEFAULT_USER);
    }
    if (name == null) {
      throw AdminException.invalid("user: missing; name the user to act as");
    }
    User user = call.realm().user(name);
    if (user == null) {
      String hint =
          ExternalUsers.canExistIn(call.realm())
              ? "; for an external user without an open session, name the groups"
              : "";
      throw new AdminException("no_such_user", "there is no user " + name + hint);
    }
    if (!call.realm().isEnabled(user)) {
      throw AdminException.invalid("user: " + name + " is disabled");
    }
    return user.username();
  }

  /**
   * Administration is excluded. It would appear in the audit log under the user's name, and a
   * single sign-on user's tickets and password are valid in other realms too.
   */
  private Object call(AdminCall call, UserSession session) {
    Uri procedure = Uri.of(call.text(0));
    if (procedures.find(call.realm().uri(), procedure) != null) {
      throw AdminException.invalid(
          procedure + " is an administration procedure, which you can call only as yourself");
    }
    CallOptions options = CallOptions.DEFAULT.withTimeoutMillis(CALL_SECONDS * 1_000);
    return view(call, session.call(procedure, payload(call), options).join());
  }

  private static Object publish(AdminCall call, UserSession session) {
    PublishOptions options = PublishOptions.DEFAULT.withRetain(call.flagKeyword("retain"));
    return view(call, session.publish(Uri.of(call.text(0)), payload(call), options).join());
  }

  private @Nullable Object subscribe(AdminCall call, UserSession session) {
    if (!call.call().takesProgress()) {
      throw AdminException.invalid(
          "this call returns events as progressive results; set the option receive_progress");
    }
    MatchPolicy match =
        MatchPolicy.of(Objects.requireNonNullElse(call.textKeyword("match"), "exact"));
    if (match == null) {
      throw AdminException.invalid("match: expected exact, prefix or wildcard");
    }
    long longest = SUBSCRIPTION_TIME.toSeconds();
    Duration time = Duration.ofSeconds(Math.min(call.secondsKeyword("seconds", longest), longest));
    call.record("match", match.wireName());
    Uri topic = Uri.of(call.text(0));
    EventRelay relay = new EventRelay(topic, call.call()::progress);
    SubscribeOptions options = SubscribeOptions.DEFAULT.withMatch(match).withGetRetained(true);
    if (session.subscribe(topic, options, relay::add).join()
        instanceof CallOutcome.Failure refusal) {
      return view(call, refusal);
    }
    call.auditNow();
    call.warn(relay.run(time, session.interrupted(), () -> procedures.checkAdmitted(call)));
    return null;
  }

  private static Payload payload(AdminCall call) {
    Map<String, @Nullable Object> keywords = call.call().kwargs();
    if (!(Objects.requireNonNullElse(keywords.get("args"), List.of()) instanceof List<?> args)) {
      throw AdminException.invalid("args: expected a list");
    }
    if (!(Objects.requireNonNullElse(keywords.get("kwargs"), Map.of()) instanceof Map<?, ?> map)) {
      throw AdminException.invalid("kwargs: expected an object");
    }
    return Payload.of(args, Untyped.dict(map));
  }

  /** An error of the callee or the router is a result here: it is what the user would see. */
  private static Map<String, Object> view(AdminCall call, CallOutcome outcome) {
    Map<String, Object> view = new LinkedHashMap<>();
    if (outcome instanceof CallOutcome.Failure failure) {
      view.put("error", failure.error().text());
      call.recordError(failure.error().text());
    }
    view.put("args", outcome.args());
    view.put("kwargs", outcome.kwargs());
    return view;
  }
}
