package io.starling.administration;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.RealmDefinition;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds what {@code apply} and {@code backup restore} may discard only if they are forced. */
final class LossGuard {

  /** What a change discards, such as "3 unread events of consumer billing in shop". */
  record Losses(List<String> descriptions) {

    /** Refuses a change that discards something, unless it is forced. */
    void requireForce(AdminCall call) {
      if (refuses(call)) {
        throw AdminException.invalid("nothing was changed: " + forecast());
      }
    }

    /** A preview is not refused, so that it still lists the changes. */
    void warnInPreview(AdminCall call) {
      if (refuses(call)) {
        call.warnOfRefusal(forecast());
      } else if (!descriptions.isEmpty()) {
        call.warn("this change would discard " + PartialDocument.some(descriptions));
      }
    }

    void reportDiscarded(AdminCall call) {
      descriptions.forEach(loss -> call.warn("discarded " + loss));
    }

    private boolean refuses(AdminCall call) {
      return !descriptions.isEmpty() && !call.flagKeyword("force");
    }

    private String forecast() {
      return "this change needs --force, because it would discard "
          + PartialDocument.some(descriptions);
    }
  }

  private final SecurityDirectory directory;
  private final Function<Uri, List<HistoryReader>> readers;
  private final Supplier<Explainer> features;
  private volatile @Nullable HistoryRemovalWarnings removals;

  LossGuard(
      SecurityDirectory directory,
      Function<Uri, List<HistoryReader>> readers,
      Supplier<Explainer> features) {
    this.directory = directory;
    this.readers = readers;
    this.features = features;
  }

  /** Enables the warnings about removed histories, whose events only a router can count. */
  void countEventsWith(MetaApi meta) {
    removals = new HistoryRemovalWarnings(meta);
  }

  /** Warns of the histories with events that a new definition lacks. They need no force. */
  void warnOfRemovedHistories(AdminCall call, RealmDefinition wanted) {
    Realm realm = directory.realm(wanted.uri());
    HistoryRemovalWarnings warnings = removals;
    if (realm != null && warnings != null) {
      warnings.of(realm, wanted.histories()).forEach(call::warn);
    }
  }

  /**
   * Also warns of removed histories. It waits for disks and other nodes, so it must not run inside
   * a change.
   */
  Losses lossesOf(AdminCall call, List<RealmDifference> differences) {
    List<String> all = new ArrayList<>();
    for (RealmDifference difference : differences) {
      warnOfRemovedHistories(call, difference.definition());
      Realm realm = directory.realm(difference.definition().uri());
      if (realm != null) {
        lossesIn(realm, difference).forEach(loss -> all.add(loss + " in realm " + realm.uri()));
      }
    }
    return new Losses(all);
  }

  private List<String> lossesIn(Realm realm, RealmDifference difference) {
    List<String> losses =
        new ArrayList<>(
            new HistoryDependents(realm, readers.apply(realm.uri()))
                .lossesOfKeeping(difference.definition().histories().durable()));
    losses.addAll(waitingFor(realm.uri(), difference.deletedUsers()));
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
