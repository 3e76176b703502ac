package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.administration.HistoryDependents.Effect;
import io.starling.administration.LossGuard.Losses;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.document.DocumentProblem;
import io.starling.security.document.ObjectForms;
import io.starling.security.model.Histories;
import io.starling.security.model.RealmDefinition;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.history.*}, which configure a realm's event histories and show
 * their contents. Each history covers one topic or pattern.
 */
final class HistoryProcedures {

  private static final String FORCE = "force";
  static final Uri CONTENTS = Uri.of("starling.nodes.history_contents");
  private static final Uri END = Uri.of("starling.nodes.history_end");
  private static final Uri CLEAR = Uri.of("starling.nodes.clear_history");

  private static final String SETTINGS_SHAPE =
      """
      HistorySettings {
        uri: string, match: string, events: integer, size: string | integer, time?: string,
        durable?: boolean, copies?: integer, copies_missing?: string, full?: string,
        zone_replication?: string
      }
      """;

  private static final String HISTORY_SHAPE =
      """
      History {
        ...HistorySettings, stored_events: integer, stored_bytes: integer,
        oldest_at: integer | null, latest_at: integer | null
      }
      """;

  private final AdminContext context;
  private final MetaApi meta;
  private final Function<Uri, List<HistoryReader>> readers;
  private final LossGuard guard;

  HistoryProcedures(
      AdminContext context,
      MetaApi meta,
      Function<Uri, List<HistoryReader>> readers,
      LossGuard guard) {
    this.guard = guard;
    this.readers = readers;
    this.context = context;
    this.meta = meta;
  }

  List<AdminProcedure> all() {
    String histories = "/realms/{realm}/histories";
    String history = histories + "/{uri}";
    Argument[] name = {text("uri"), text("match").optional()};
    return List.of(
        ofRealm("history.set", this::set, object("history"))
            .accepts("HistoryDocument")
            .returns(SETTINGS_SHAPE)
            .keywords(flag(FORCE), Precondition.ONLY_NEW, Precondition.REPLACES)
            .tells("history.updated")
            .at("PUT " + histories),
        ofRealm("history.list", this::list).returns("History[]").inPages().at("GET " + histories),
        ofRealm("history.get", this::get, name).returns(HISTORY_SHAPE).at("GET " + history),
        ofRealm("history.delete", this::delete, name)
            .returnsNothing()
            .keywords(flag(FORCE))
            .tells("history.deleted")
            .at("DELETE " + history),
        ofRealm("history.clear", this::clear, name)
            .returns("integer")
            .keywords(flag(FORCE))
            .tells("history.cleared")
            .at("DELETE " + history + "/events"));
  }

  /** Adds a history, or updates an existing one from the document. */
  private Object set(AdminCall call) {
    // A call of its own, so that the document's warnings are not reported twice.
    AdminCall trial = new AdminCall(call.call(), call.realm(), List.of(call.dict(0)));
    HistorySettings requested = context.documents(trial, call.realm()).history(trial.dict(0));
    checkPrecondition(call, call.realm(), requested);
    dependents(call).checkDelays(requested);
    Losses losses =
        guard.ofKeeping(call.realm(), call.realm().definition().histories().with(requested));
    losses.requireForce(call);
    HistorySettings saved =
        context
            .changes()
            .call(
                draft -> {
                  Realm in = call.realm(draft);
                  HistorySettings history = context.documents(call, in).history(call.dict(0));
                  checkPrecondition(call, in, history);
                  draft.define(
                      in.definition().withHistories(in.definition().histories().with(history)));
                  return history;
                });
    losses.reportDiscarded(call);
    if (saved.full() == HistorySettings.Full.REFUSE) {
      dependents(call).warnOfUnprotected(call, saved);
    } else if (!saved.durable()) {
      dependents(call).warnOfStranded(call, saved);
    }
    if (call.realm().definition().prototype()) {
      call.warn(RealmDefinition.notInherited(call.realm().uri().text(), "event_history"));
    }
    return ObjectForms.history(saved);
  }

  private static void checkPrecondition(AdminCall call, Realm realm, HistorySettings history) {
    boolean exists = realm.definition().histories().find(name(history)) != null;
    Precondition.check(call, "history", history.uri().text(), exists);
  }

  private HistoryDependents dependents(AdminCall call) {
    return new HistoryDependents(call.realm(), readers.apply(call.realm().uri()));
  }

  private @Nullable Object delete(AdminCall call) {
    HistorySettings history = named(call, call.realm());
    HistoryDependents dependents = dependents(call);
    List<Effect> effects = dependents.ofDeleting(history);
    Losses losses = guard.ofDeleting(call.realm(), history, effects);
    losses.requireForce(call);
    String end = end(call);
    context
        .changes()
        .run(
            draft -> {
              Realm in = call.realm(draft);
              HistorySettings deleted = named(call, in);
              context
                  .changes()
                  .deleteEvents(
                      in.uri(),
                      deleted.match(),
                      deleted.uri(),
                      HistoryDependents.counted(effects),
                      end);
              draft.define(
                  in.definition()
                      .withHistories(in.definition().histories().without(name(deleted))));
              effects.forEach(Effect::countWithHistory);
            });
    losses.reportDiscarded(call);
    effects.forEach(effect -> effect.report(call));
    dependents.warnOfDeadLetters(call, history);
    return null;
  }

  /** Returns the position after a history's last event; empty if the history is not durable. */
  private String end(AdminCall call) {
    CallOutcome outcome =
        meta.call(call.realm().uri(), END, List.of(call.text(0), match(call)), Map.of());
    return outcome instanceof CallOutcome.Result && outcome.args().getFirst() instanceof String end
        ? end
        : "";
  }

  private static String match(AdminCall call) {
    return call.has(1) ? call.text(1) : MatchPolicy.EXACT.wireName();
  }

  private static String name(HistorySettings history) {
    return Histories.name(history.match(), history.uri());
  }

  /** Returns the history that the arguments name. */
  private static HistorySettings named(AdminCall call, Realm realm) {
    MatchPolicy match = call.has(1) ? MatchPolicy.of(call.text(1)) : MatchPolicy.EXACT;
    if (match == null) {
      throw AdminException.invalid("match: expected exact, prefix or wildcard");
    }
    String name = Histories.name(match, Uri.of(call.text(0)));
    HistorySettings history = realm.definition().histories().find(name);
    if (history == null) {
      throw new AdminException("no_such_history", "there is no history " + name);
    }
    return history;
  }

  // ---------------------------------------------------------------------------------- events

  private Object list(AdminCall call) {
    Map<String, Map<?, ?>> contents = contents(call);
    return Pages.ofNameless(
        call,
        call.realm().definition().histories().stream(),
        history -> view(history, contents),
        "uri",
        "match");
  }

  private Object get(AdminCall call) {
    return view(named(call, call.realm()), contents(call));
  }

  /** Returns a history's settings, and its stored totals across all nodes. */
  private static Map<String, @Nullable Object> view(
      HistorySettings history, Map<String, Map<?, ?>> contents) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>(ObjectForms.history(history));
    view.put("stored_events", 0L);
    view.put("stored_bytes", 0L);
    view.put("oldest_at", null);
    view.put("latest_at", null);
    contents
        .getOrDefault(name(history), Map.of())
        .forEach((key, value) -> view.put(String.valueOf(key), value));
    return view;
  }

  /** Returns the stored totals of a realm's histories, by name. */
  private Map<String, Map<?, ?>> contents(AdminCall call) {
    return byName(ask(call, CONTENTS, "is not counted"));
  }

  /** Reads the result of {@link #CONTENTS}. */
  static Map<String, Map<?, ?>> byName(@Nullable Object result) {
    Map<String, Map<?, ?>> contents = new HashMap<>();
    if (result instanceof List<?> all) {
      for (Object each : all) {
        List<?> nameAndStored = (List<?>) each;
        contents.put((String) nameAndStored.getFirst(), (Map<?, ?>) nameAndStored.getLast());
      }
    }
    return contents;
  }

  /** Deletes a history's events on all nodes, and returns their number. */
  private Object clear(AdminCall call) {
    HistorySettings history = named(call, call.realm());
    List<Effect> effects = dependents(call).ofClearing(history);
    Losses losses = new Losses(HistoryDependents.losses(effects), List.of());
    losses.requireForce(call);
    HistoryDependents.readUpTo(effects)
        .ifPresent(
            end -> context.changes().recordClearing(call.realm().uri(), name(history), end.text()));
    Object cleared = ask(call, CLEAR, "remains on that node", call.text(0), match(call));
    losses.reportDiscarded(call);
    return cleared == null ? 0L : cleared;
  }

  /**
   * Calls a router procedure that covers all nodes.
   *
   * @param consequence ends the warning about a node that does not answer
   * @return null if the realm has not been used yet
   */
  private @Nullable Object ask(AdminCall call, Uri procedure, String consequence, Object... args) {
    CallOutcome outcome = meta.call(call.realm().uri(), procedure, List.of(args), Map.of());
    if (outcome instanceof CallOutcome.Failure failure) {
      if (failure.error().equals(WampUris.NO_SUCH_REALM)) {
        return null;
      }
      throw AdminException.of(failure);
    }
    if (outcome.kwargs().get("unreachable") instanceof List<?> silent) {
      silent.forEach(
          node ->
              call.remark(
                  new DocumentProblem("", node + " does not answer, so its data " + consequence)));
    }
    return outcome.args().getFirst();
  }
}
