package io.starling.administration;

import io.starling.administration.HistoryDependents.Effect;
import io.starling.router.history.api.Place;
import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Histories;
import io.starling.security.model.RealmDefinition;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a change of a realm may discard only if it is forced. It waits for disks and other
 * nodes, so it must not run inside a change.
 */
public final class LossGuard {

  /**
   * What a change discards.
   *
   * @param descriptions such as "3 unread events of consumer billing"
   * @param remedies say how to get some of it back
   */
  record Losses(List<String> descriptions, List<String> remedies) {

    /** Refuses a change that discards something, unless it is forced. */
    void requireForce(AdminCall call) {
      if (refuses(call)) {
        throw AdminException.unforced("nothing was changed: " + forecast(), effect());
      }
    }

    /** A preview is not refused, so that it still lists the changes. */
    void warnInPreview(AdminCall call) {
      if (refuses(call)) {
        call.warnOfRefusal(forecast());
      } else if (!descriptions.isEmpty()) {
        call.warn(effect());
      }
    }

    void reportDiscarded(AdminCall call) {
      descriptions.forEach(loss -> call.warn("discarded " + loss));
      remedies.forEach(call::warn);
    }

    private boolean refuses(AdminCall call) {
      return !descriptions.isEmpty() && !call.flagKeyword("force");
    }

    private String effect() {
      return "this change would discard " + PartialDocument.some(descriptions);
    }

    private String forecast() {
      return "this change needs --force, because it would discard "
          + PartialDocument.some(descriptions);
    }
  }

  private final SecurityDirectory directory;
  private final Function<Uri, List<HistoryReader>> readers;
  private final Supplier<Explainer> features;
  private volatile @Nullable RealmInventory inventory;
  private volatile EvictionForecast evictions = EvictionForecast.NOTHING;

  LossGuard(
      SecurityDirectory directory,
      Function<Uri, List<HistoryReader>> readers,
      Supplier<Explainer> features) {
    this.directory = directory;
    this.readers = readers;
    this.features = features;
  }

  /** Enables the counts of stored data, which need a router. */
  void countWith(RealmInventory stored) {
    inventory = stored;
  }

  /** Enables the check of lower limits, which needs the stored events. */
  public void forecastWith(EvictionForecast forecast) {
    evictions = forecast;
  }

  /** Makes all linked nodes open a history, and returns whether they have done so. */
  boolean isOpenEverywhere(Realm realm, HistorySettings history) {
    return evictions.evictedBy(realm.uri(), history).isPresent();
  }

  /** Returns what {@code apply} or {@code backup restore} discards. */
  Losses lossesOf(List<RealmDifference> differences) {
    Losses all = new Losses(new ArrayList<>(), new ArrayList<>());
    for (RealmDifference difference : differences) {
      Realm realm = directory.realm(difference.definition().uri());
      if (realm != null) {
        Losses ofHistories = ofKeeping(realm, difference.definition().histories());
        Stream.concat(ofHistories.descriptions.stream(), ofUsers(realm, difference).stream())
            .forEach(loss -> all.descriptions.add(loss + " in realm " + realm.uri()));
        all.remedies.addAll(ofHistories.remedies);
      }
    }
    return all;
  }

  /** Returns what is lost if a realm has only these histories, with these limits. */
  Losses ofKeeping(Realm realm, HistoryList histories) {
    List<HistoryList.Change> changes = histories.changesSince(realm.definition().histories());
    List<String> evicted =
        changes.stream()
            .filter(HistoryList.Change::lowersLimit)
            .flatMap(change -> ofLimiting(realm, Objects.requireNonNull(change.after())).stream())
            .toList();
    List<HistorySettings> removed =
        changes.stream()
            .filter(change -> change.endsDurable() || change.after() == null)
            .map(change -> Objects.requireNonNull(change.before()))
            .toList();
    if (removed.isEmpty()) {
      return new Losses(evicted, List.of());
    }
    Map<HistorySettings, String> stored = eventsOf(realm, removed);
    List<Effect> effects =
        new HistoryDependents(realm, readers.apply(realm.uri())).ofKeeping(histories.durable());
    return new Losses(
        Stream.concat(with(stored.values(), effects).stream(), evicted.stream()).toList(),
        stored.keySet().stream()
            .filter(HistorySettings::durable)
            .map(history -> remedy(realm, history))
            .toList());
  }

  private List<String> ofLimiting(Realm realm, HistorySettings limits) {
    HistoryDependents dependents = new HistoryDependents(realm, readers.apply(realm.uri()));
    RealmInventory known = inventory;
    if (known == null || dependents.exposedTo(limits).isEmpty()) {
      return List.of();
    }
    Place evicted = evictions.evictedBy(realm.uri(), limits).orElse(null);
    return with(known.unreachable(realm), dependents.ofLimiting(limits, evicted));
  }

  /**
   * Refuses histories whose events would expire before a consumer's delay ends.
   *
   * @param sections the documents that change together with the histories, and have their own check
   */
  void checkDelays(RealmDefinition wanted, List<RealmSection.Difference> sections) {
    Realm realm = directory.realm(wanted.uri());
    if (realm == null || wanted.histories().equals(realm.definition().histories())) {
      return;
    }
    Set<String> edited =
        sections.stream()
            .flatMap(section -> section.items().stream())
            .map(item -> item.get("kind") + " " + item.get("name"))
            .collect(Collectors.toSet());
    List<HistoryReader> unedited =
        readers.apply(realm.uri()).stream().filter(it -> !edited.contains(it.label())).toList();
    HistoryDependents dependents = new HistoryDependents(realm, unedited);
    wanted.histories().changesSince(realm.definition().histories()).stream()
        .map(HistoryList.Change::after)
        .filter(Objects::nonNull)
        .forEach(dependents::checkDelays);
  }

  private static String remedy(Realm realm, HistorySettings history) {
    return "to get the history "
        + Histories.name(history.match(), history.uri())
        + " back with its events, run '"
        + HistorySetCommand.of(realm.uri(), history)
        + "' within a week, and add it to event_history in the realm's file";
  }

  /** Returns what is deleted with a history, which has some effects on its readers. */
  Losses ofDeleting(Realm realm, HistorySettings history, List<Effect> effects) {
    return new Losses(with(eventsOf(realm, List.of(history)).values(), effects), List.of());
  }

  /** Returns what is deleted with a realm, which has some effects on its readers. */
  Losses ofDeleting(Realm realm, List<Effect> effects) {
    RealmInventory known = inventory;
    return new Losses(with(known == null ? List.of() : known.of(realm), effects), List.of());
  }

  private Map<HistorySettings, String> eventsOf(Realm realm, List<HistorySettings> histories) {
    RealmInventory known = inventory;
    return known == null ? Map.of() : known.of(realm, histories);
  }

  private static List<String> with(Collection<String> stored, List<Effect> effects) {
    return Stream.concat(stored.stream(), HistoryDependents.losses(effects).stream()).toList();
  }

  private List<String> ofUsers(Realm realm, RealmDifference difference) {
    List<String> losses = new ArrayList<>(waitingFor(realm.uri(), difference.deletedUsers()));
    Set<String> groups = difference.removedGroupsOfKeptUsers();
    if (!groups.isEmpty()) {
      losses.add(
          "groups that kept users belong to ("
              + PartialDocument.some(groups)
              + "; see --keep-groups)");
    }
    return losses;
  }

  private List<String> waitingFor(Uri realm, Set<String> users) {
    try {
      return users.isEmpty() ? List.of() : features.get().waitingFor(realm, users);
    } catch (AdminException unknown) {
      return List.of(
          "any data that waits for the deleted users (it cannot be counted: "
              + unknown.text()
              + ")");
    }
  }
}
