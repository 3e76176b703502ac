package io.starling.router.session;

import io.starling.router.loop.SessionIds;
import io.starling.router.meta.Argument;
import io.starling.router.meta.Ending;
import io.starling.router.meta.LoopPoll;
import io.starling.router.meta.LoopPoll.Question;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Page;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.ScatterGather;
import io.starling.router.meta.Signature;
import io.starling.router.port.ArgumentLimit;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.port.Principal.Rights;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Authrole;
import io.starling.wamp.message.Copies;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code wamp.session...} (WAMP, "Session Meta API").
 *
 * <p>Threads: belongs to one loop.
 */
final class SessionMeta {

  private static final Signature ID = Signature.of(Argument.ID);
  private static final ScatterGather FIRST = new ScatterGather.Home(0);
  private static final Signature ROLES = Signature.NONE.optionally(Argument.TEXTS);

  /** Each closed session gets its own copy of the message. */
  private static final Map<String, ArgumentLimit> FAREWELL_LIMITS =
      Map.of("message", ArgumentLimit.ofCharacters(1024));

  /** The details that the router sets, and that clients cannot change. */
  private static final Set<String> FIXED_DETAILS =
      Set.of(
          "session",
          "authid",
          "authrole",
          "authmethod",
          "authprovider",
          "authextra",
          "transport",
          SessionDetails.DRAIN);

  private final Realm realm;
  private final Rules rules;

  SessionMeta(Realm realm, Rules rules) {
    this.realm = realm;
    this.rules = rules;
  }

  void addTo(MetaProcedures procedures) {
    procedures.add(BuiltInProcedure.SESSION_COUNT, ROLES, ScatterGather.SUM, this::count);
    procedures.add(BuiltInProcedure.SESSION_LIST, ROLES, ScatterGather.IDS, this::list);
    procedures.add(BuiltInProcedure.SESSION_GET, ID, FIRST, this::get);
    procedures.add(BuiltInProcedure.SESSION_KILL, withFarewell(ID), FIRST, this::kill);
    procedures.add(
        BuiltInProcedure.SESSION_KILL_BY_AUTHID,
        withFarewell(Signature.of(Argument.TEXT)),
        ScatterGather.IDS,
        call -> {
          String authid = call.text(0);
          kill(call, session -> session.principal().authid().equals(authid), call::result);
        });
    procedures.add(
        BuiltInProcedure.SESSION_KILL_BY_AUTHROLE,
        withFarewell(Signature.of(Argument.TEXT)),
        ScatterGather.SUM,
        call -> {
          String role = call.text(0);
          Set<String> authrole = Set.of(role);
          kill(
              call,
              session ->
                  Authrole.isOneOf(session.principal().authrole(), authrole)
                      || session.principal().bindingGroups().contains(role),
              killed -> call.result(killed.size()));
        });
    procedures.add(
        BuiltInProcedure.SESSION_KILL_ALL,
        withFarewell(Signature.NONE),
        ScatterGather.SUM,
        this::killAll);
    procedures.add(
        BuiltInProcedure.SESSION_MODIFY_DETAILS,
        Signature.of(Argument.ID, Argument.DICT).onlyKeywords(),
        FIRST,
        this::modifyDetails);
  }

  private static Signature withFarewell(Signature signature) {
    return signature.onlyKeywords("reason", "message").limiting(FAREWELL_LIMITS);
  }

  // ------------------------------------------------------------------------------- queries

  private static Predicate<Session> filter(MetaCall call) {
    if (!call.has(0)) {
      return session -> true;
    }
    Set<String> roles = Copies.ofSet(call.texts(0));
    return session -> Authrole.matches(session.principal().authrole(), roles);
  }

  private void count(MetaCall call) {
    Predicate<Session> filter = filter(call);
    askAll(
        call,
        local ->
            call.has(0)
                ? local.sessions().stream().filter(filter).count()
                : (long) local.sessionCount(),
        parts -> call.result(parts.stream().mapToLong(Long::longValue).sum()));
  }

  private void list(MetaCall call) {
    String authid = call.textKeyword("authid");
    Predicate<Session> filter =
        filter(call).and(session -> authid == null || session.principal().authid().equals(authid));
    Page page = Page.of(call);
    askAll(
        call,
        local -> page.of(local.sessions().stream().filter(filter).map(Session::id).toList()),
        parts -> call.result(page.ofParts(parts)));
  }

  private void get(MetaCall call) {
    boolean withTime = call.flagKeyword("x_joined_at");
    askHome(
        call,
        session -> {
          Map<String, @Nullable Object> details = session.details();
          if (withTime) {
            details.put("joined_at", session.joinedMillis() / 1_000);
          }
          return details;
        },
        details -> call.result(details.orElseThrow(() -> noSuchSession(call))));
  }

  private void modifyDetails(MetaCall call) {
    Map<String, @Nullable Object> changes = call.dict(1);
    for (String fixed : FIXED_DETAILS) {
      if (changes.containsKey(fixed)) {
        throw Refusal.invalidArgument(fixed + " cannot be changed");
      }
    }
    askHome(
        call,
        session -> session.modifyDetails(changes),
        done -> {
          if (!done.orElseThrow(() -> noSuchSession(call))) {
            throw new Refusal(
                WampUris.LIMIT_EXCEEDED,
                "a session is limited to "
                    + SessionDetails.ADDED_MAX
                    + " added details and "
                    + SessionDetails.ADDED_BYTES_MAX
                    + " bytes in total");
          }
          call.result();
        });
  }

  // ------------------------------------------------------------------------------- killing

  /** The GOODBYE reason and message for killed sessions. */
  private record Farewell(Uri reason, @Nullable String message) {

    static Farewell of(MetaCall call, Rules rules) {
      String text = call.textKeyword("reason");
      Uri reason = text == null ? WampUris.KILLED : Uri.of(text);
      if (reason.length() == 0 || !rules.isValid(reason, MatchPolicy.EXACT)) {
        throw new Refusal(WampUris.INVALID_URI, "the reason is not a valid URI: " + reason);
      }
      return new Farewell(reason, call.textKeyword("message"));
    }

    Ending kill(Session session) {
      session.kill(reason, message);
      return Ending.DONE;
    }
  }

  private void kill(MetaCall call) {
    Farewell farewell = Farewell.of(call, rules);
    if (call.id(0) == call.caller().id()) {
      throw noSuchSession(call);
    }
    Rights caller = call.ender();
    askHome(
        call,
        session -> {
          boolean mayEnd = session.realm().mayEnd(caller, session);
          return mayEnd ? farewell.kill(session) : Ending.REFUSED;
        },
        ended ->
            Ending.answer(
                call, List.of(ended.orElse(Ending.NOT_FOUND)), () -> noSuchSession(call)));
  }

  /** Kills sessions, but neither the caller's own nor those that it may not end. */
  private void kill(MetaCall call, Predicate<Session> filter, Consumer<List<Long>> then) {
    kill(call, filter, session -> {}, then);
  }

  private void kill(
      MetaCall call,
      Predicate<Session> filter,
      Consumer<Session> before,
      Consumer<List<Long>> then) {
    Farewell farewell = Farewell.of(call, rules);
    long caller = call.caller().id();
    Rights rights = call.ender();
    askAll(
        call,
        local -> {
          List<Long> killed = new ArrayList<>();
          for (Session session : local.sessions()) {
            if (session.isOpen()
                && session.id() != caller
                && filter.test(session)
                && local.mayEnd(rights, session)) {
              before.accept(session);
              farewell.kill(session);
              killed.add(session.id());
            }
          }
          return killed;
        },
        parts -> then.accept(parts.stream().flatMap(List::stream).toList()));
  }

  /** Publishes no {@code on_leave} events (WAMP, "Session Meta Procedures"). */
  private void killAll(MetaCall call) {
    kill(call, session -> true, Session::silence, killed -> call.result(killed.size()));
  }

  // ------------------------------------------------------------------------------- asking

  private static Refusal noSuchSession(MetaCall call) {
    return new Refusal(WampUris.NO_SUCH_SESSION, "there is no session with the id " + call.id(0));
  }

  /** Asks all loops that may have sessions of the realm. */
  private <P> void askAll(MetaCall call, Function<LocalRealm, P> answer, Consumer<List<P>> then) {
    List<Question<P>> questions = new ArrayList<>();
    for (LocalRealm local : realm.locals()) {
      questions.add(new Question<>(local.loop(), () -> answer.apply(local)));
    }
    LoopPoll.ask(call, questions, then);
  }

  /** Asks the home loop of the session whose id is the first argument. The id encodes the loop. */
  private <P> void askHome(MetaCall call, Function<Session, P> answer, Consumer<Optional<P>> then) {
    long id = call.id(0);
    LocalRealm home = id <= 0 ? null : realm.local(SessionIds.loopOf(id));
    if (home == null) {
      then.accept(Optional.empty());
      return;
    }
    LoopPoll.ask(
        call,
        List.of(
            new Question<>(home.loop(), () -> Optional.ofNullable(home.session(id)).map(answer))),
        parts -> then.accept(parts.getFirst()));
  }
}
