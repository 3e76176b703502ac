package io.starling.administration;

import io.starling.router.port.CallOutcome;
import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.model.Histories;
import io.starling.wamp.message.WampUris;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Warns of an edit that removes a history with events, or takes it off the disk. */
record HistoryRemovalWarnings(MetaApi meta) {

  /** Call it before the edit. It asks all nodes, so it must not run inside a change. */
  List<String> of(Realm realm, HistoryList after) {
    List<HistorySettings> removed =
        after.changesSince(realm.definition().histories()).stream()
            .filter(change -> change.endsDurable() || change.after() == null)
            .map(change -> Objects.requireNonNull(change.before()))
            .toList();
    if (removed.isEmpty()) {
      return List.of();
    }
    CallOutcome contents = meta.call(realm.uri(), HistoryProcedures.CONTENTS, List.of(), Map.of());
    Map<String, Map<?, ?>> stored =
        contents instanceof CallOutcome.Result
            ? HistoryProcedures.byName(contents.args().getFirst())
            : Map.of();
    List<String> warnings = new ArrayList<>();
    for (HistorySettings history : removed) {
      String name = Histories.name(history.match(), history.uri());
      String removal =
          realm.uri()
              + ": this change removes the "
              + (history.durable() ? "durable " : "")
              + "history "
              + name;
      if (stored.getOrDefault(name, Map.of()).get("stored_events") instanceof Long count
          && count > 0) {
        warnings.add(
            removal
                + ", which has "
                + count
                + (count == 1 ? " event" : " events")
                + remedy(realm, history));
      } else if (!isComplete(contents)) {
        warnings.add(removal + ", whose events cannot be counted now" + remedy(realm, history));
      }
    }
    return warnings;
  }

  /** The router does not know a realm that has had neither sessions nor stored events. */
  private static boolean isComplete(CallOutcome contents) {
    return contents instanceof CallOutcome.Failure failure
        ? failure.error().equals(WampUris.NO_SUCH_REALM)
        : !(contents.kwargs().get("unreachable") instanceof List<?> nodes) || nodes.isEmpty();
  }

  private static String remedy(Realm realm, HistorySettings history) {
    String command = HistorySetCommand.of(realm.uri(), history);
    return (history.durable()
            ? ". Later events are not stored on disk. To get it back with its events, run '"
                + command
                + "' within a week"
            : ". They are discarded. To store later events, run '" + command + "'")
        + ", and add it to event_history in the realm's file";
  }
}
