package io.starling.router.dealer;

import io.starling.router.loop.Loop;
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
import io.starling.router.realm.Rules;
import io.starling.router.realm.Visibility;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code wamp.registration...} (WAMP, "Registration Meta API").
 *
 * <p>Threads: belongs to one loop.
 */
final class RegistrationMeta {

  private static final Signature ID = Signature.of(Argument.ID);

  private final Rules rules;
  private final Procedures procedures;
  private final Dealer[] dealers;

  RegistrationMeta(Rules rules, Procedures procedures, Dealer[] dealers) {
    this.rules = rules;
    this.procedures = procedures;
    this.dealers = dealers;
  }

  void addTo(MetaProcedures meta) {
    meta.add(BuiltInProcedure.REGISTRATION_LIST, Signature.NONE, this::list);
    meta.add(
        BuiltInProcedure.REGISTRATION_LOOKUP,
        Signature.of(Argument.TEXT).optionally(Argument.DICT),
        call -> answer(call, IdsByMatch.matchOption(call, 1), procedures::find));
    meta.add(
        BuiltInProcedure.REGISTRATION_MATCH,
        Signature.of(Argument.TEXT),
        call -> answer(call, MatchPolicy.EXACT, (exact, uri) -> procedures.match(uri)));
    meta.add(BuiltInProcedure.REGISTRATION_GET, ID, call -> call.result(details(find(call))));
    meta.add(BuiltInProcedure.REGISTRATION_LIST_CALLEES, ID, this::listCallees);
    meta.add(
        BuiltInProcedure.REGISTRATION_COUNT_CALLEES, ID, call -> call.result(find(call).size()));
    meta.add(
        BuiltInProcedure.REGISTRATION_REMOVE_CALLEE,
        Signature.of(Argument.ID, Argument.ID).onlyKeywords("reason"),
        new ScatterGather.Home(1),
        this::removeCallee);
  }

  /** Returns a registration's details for the meta API. */
  static Map<String, Object> details(Registration registration) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("id", registration.id);
    details.put("created", WallClock.text(registration.created));
    details.put("uri", registration.uri);
    details.put("match", registration.match.wireName());
    details.put("invoke", registration.policy.wireName());
    return details;
  }

  private Visibility sight(MetaCall call) {
    return rules.sight(call.caller(), Action.CALL, call.procedure());
  }

  /** Answers with the registration id for the call's URI, if the caller may see it. */
  private void answer(
      MetaCall call, MatchPolicy match, BiFunction<MatchPolicy, Uri, @Nullable Registration> by) {
    Uri uri = Uri.of(call.text(0));
    Registration found = sight(call).hasProcedure(uri, match) ? by.apply(match, uri) : null;
    call.result(found == null ? (@Nullable Object) null : found.id);
  }

  private Registration find(MetaCall call) {
    Registration registration = procedures.get(call.id(0));
    if (registration == null || !sight(call).hasProcedure(registration.uri, registration.match)) {
      throw new Refusal(WampUris.NO_SUCH_REGISTRATION, "no registration has the id " + call.id(0));
    }
    return registration;
  }

  private void list(MetaCall call) {
    IdsByMatch ids = new IdsByMatch();
    Visibility visibility = sight(call);
    procedures.forEach(
        registration -> {
          if (visibility.hasProcedure(registration.uri, registration.match)) {
            ids.add(registration.match, registration.id);
          }
        });
    call.result(ids.page(Page.of(call)));
  }

  private void listCallees(MetaCall call) {
    Registration registration = find(call);
    List<Long> sessions = new ArrayList<>(registration.size());
    for (int i = 0; i < registration.size(); i++) {
      sessions.add(registration.callee(i).session());
    }
    call.result(Page.of(call).of(sessions));
  }

  private void removeCallee(MetaCall call) {
    String reason = call.textKeyword("reason");
    if (!(find(call).find(call.id(1)) instanceof LocalCallee callee)) {
      throw notCallee(call);
    }
    if (!rules.mayEnd(call.ender(), callee.participant.peer)) {
      Ending.answer(call, List.of(Ending.REFUSED), () -> notCallee(call));
      return;
    }
    Loop home = callee.home.loop();
    Dealer dealer = dealers[home.index()];
    LoopPoll.ask(
        call,
        List.of(new Question<>(home, () -> dealer.revoke(callee, reason))),
        parts -> {
          if (!parts.contains(true)) {
            throw notCallee(call);
          }
          call.result();
        });
  }

  private static Refusal notCallee(MetaCall call) {
    return new Refusal(
        WampUris.NO_SUCH_SESSION, "session " + call.id(1) + " does not have this registration");
  }
}
