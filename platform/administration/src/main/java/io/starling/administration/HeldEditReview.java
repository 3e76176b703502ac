package io.starling.administration;

import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.durable.HeldEdits;
import io.starling.security.durable.HeldEdits.HeldEdit;
import io.starling.wamp.text.FailureText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks the {@link HeldEdits} of the configuration like changes without {@code --force}. It
 * applies those that discard nothing, and reports the others.
 *
 * <p>Threads: safe for all.
 */
public final class HeldEditReview {

  private final HeldEdits edits;
  private final SecurityDirectory directory;
  private final LossGuard guard;

  /** Why the last review has refused each edit. */
  private volatile Map<HeldEdit, String> refusals = Map.of();

  /** Reviews nothing yet. */
  public HeldEditReview(HeldEdits edits, SecurityDirectory directory, LossGuard guard) {
    this.edits = edits;
    this.directory = directory;
    this.guard = guard;
  }

  /** Reviews all edits, once the features have started. It waits for disks and other nodes. */
  public synchronized void run() {
    Map<HeldEdit, String> refused = new HashMap<>();
    for (HeldEdit edit : edits.all()) {
      try {
        obstacleTo(edit).ifPresentOrElse(why -> refused.put(edit, why), () -> edits.release(edit));
      } catch (RuntimeException failure) { // The node must start.
        refused.put(edit, "the edit has failed (" + FailureText.of(failure) + ")");
      }
    }
    refusals = refused;
  }

  private Optional<String> obstacleTo(HeldEdit edit) {
    Realm realm = directory.realm(edit.realm());
    if (realm == null) {
      return Optional.empty();
    }
    // A node that is starting too would report an empty history.
    boolean isCounted = guard.isOpenEverywhere(realm, edit.present());
    List<String> losses =
        guard.ofKeeping(realm, edit.appliedTo(realm.definition().histories())).descriptions();
    if (!losses.isEmpty()) {
      return Optional.of("the edit would discard " + PartialDocument.some(losses));
    }
    return isCounted
        ? Optional.empty()
        : Optional.of("a slow or outdated node cannot count the events until a later reload");
  }

  /** Returns what to do about each edit that is still held, by its realm and history. */
  public Map<String, String> refusals() {
    Map<HeldEdit, String> reviewed = refusals;
    Map<String, String> all = new TreeMap<>();
    for (HeldEdit edit : edits.all()) {
      String reason = reviewed.get(edit);
      if (reason != null) {
        all.put(
            "history " + edit.realm() + " " + edit.name(),
            reason + "; undo it in the configuration, or run '" + commandFor(edit) + " --force'");
      }
    }
    return all;
  }

  private static String commandFor(HeldEdit edit) {
    HistorySettings wanted = edit.wanted();
    return wanted == null
        ? HistorySetCommand.deleting(edit.realm(), edit.present())
        : HistorySetCommand.of(edit.realm(), wanted);
  }
}
