package io.starling.administration;

import io.starling.administration.backup.EventArchive;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.model.Histories;
import io.starling.wamp.message.WampUris;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Names the data that a realm stores, on all nodes. It asks those nodes, so it must not run inside
 * a change.
 */
record RealmInventory(MetaApi meta, Supplier<EventArchive> archive) {

  /** Names everything, such as "2 tasks". */
  List<String> of(Realm realm) {
    CallOutcome contents = contentsOf(realm);
    return Stream.of(
            events(contents, realm.definition().histories()).values(),
            others(realm),
            unreachable(realm, contents))
        .flatMap(Collection::stream)
        .toList();
  }

  /** Names the events of each given history that has or may have any. */
  Map<HistorySettings, String> of(Realm realm, List<HistorySettings> histories) {
    CallOutcome contents = contentsOf(realm);
    Map<HistorySettings, String> events = events(contents, histories);
    List<String> gaps = events.isEmpty() ? unreachable(realm, contents) : List.of();
    if (!gaps.isEmpty()) {
      histories.stream()
          .filter(HistorySettings::durable)
          .forEach(history -> events.put(history, unknown(history, "a member is down")));
    }
    return events;
  }

  private CallOutcome contentsOf(Realm realm) {
    return meta.call(realm.uri(), HistoryProcedures.CONTENTS, List.of(), Map.of());
  }

  private static Map<HistorySettings, String> events(
      CallOutcome contents, List<HistorySettings> histories) {
    Map<HistorySettings, String> events = new LinkedHashMap<>();
    if (contents instanceof CallOutcome.Failure failure) {
      if (!failure.error().equals(WampUris.NO_SUCH_REALM)) {
        histories.forEach(history -> events.put(history, unknown(history, failure.text())));
      }
      return events;
    }
    Map<String, Map<?, ?>> stored = HistoryProcedures.byName(contents.args().getFirst());
    for (HistorySettings history : histories) {
      if (stored.getOrDefault(name(history), Map.of()).get("stored_events") instanceof Long count) {
        EventArchive.counted(count, "event")
            .forEach(some -> events.put(history, some + " of the history " + name(history)));
      }
    }
    return events;
  }

  private static String unknown(HistorySettings history, String reason) {
    return "any events of the history "
        + name(history)
        + " (they cannot be counted: "
        + reason
        + ")";
  }

  private static String name(HistorySettings history) {
    return Histories.name(history.match(), history.uri());
  }

  private List<String> others(Realm realm) {
    try {
      return archive.get().survey(realm.uri());
    } catch (AdminException unknown) {
      return List.of("any waiting data (it cannot be counted: " + unknown.text() + ")");
    }
  }

  /** Names the data that only missing members can have. */
  List<String> unreachable(Realm realm) {
    return unreachable(realm, contentsOf(realm));
  }

  /** A member that is down matters only if it can hold all replicas of something. */
  private List<String> unreachable(Realm realm, CallOutcome contents) {
    boolean lacksNodes =
        contents instanceof CallOutcome.Result
            && contents.kwargs().get("unreachable") instanceof List<?> nodes
            && !nodes.isEmpty();
    List<String> gaps = lacksNodes ? archive.get().unreachable(realm.uri()) : List.of();
    return gaps.stream().map(gap -> "unreachable data (" + gap + ")").toList();
  }
}
