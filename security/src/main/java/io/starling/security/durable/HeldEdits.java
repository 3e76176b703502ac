package io.starling.security.durable;

import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The edits of a configuration that may discard durable events: a removal, a move to memory, or a
 * lower limit. A starting node cannot count events when it declares its realms, so such an edit is
 * only noted, and is {@linkplain #release released} once it is known to be harmless.
 *
 * <p>All nodes share the notes. Any other change of a history deletes its note.
 *
 * <p>Threads: safe for all.
 */
public final class HeldEdits {

  private static final String TYPE = "held_history";

  /**
   * One edit.
   *
   * @param wanted null if the history was removed from the configuration
   */
  public record HeldEdit(Uri realm, HistorySettings present, @Nullable HistorySettings wanted) {

    /** Returns the name of the history. */
    public String name() {
      return HistoryList.name(present.match(), present.uri());
    }

    /** Returns a realm's histories after this edit. */
    public HistoryList appliedTo(HistoryList histories) {
      return StoredHistories.with(histories, name(), wanted);
    }
  }

  private final DurableDirectory durable;
  private final Store store;
  private final SecurityDirectory directory;

  HeldEdits(DurableDirectory durable, Store store, SecurityDirectory directory) {
    this.durable = durable;
    this.store = store;
    this.directory = directory;
  }

  private static Key noteOf(Uri realm, String history) {
    return new Key("", TYPE, realm.text() + " " + history);
  }

  /** Returns a history after the part of an edit that discards nothing; null if it is removed. */
  static @Nullable HistorySettings harmlessPart(HistoryList.Change edit) {
    if (edit.lowersLimit()) {
      return Objects.requireNonNull(edit.after())
          .keepingAsMuchAs(Objects.requireNonNull(edit.before()));
    }
    return edit.endsDurable() ? edit.before() : edit.after();
  }

  /** Notes the rest of an edit, after its {@link #harmlessPart} was proposed. */
  void hold(Uri realm, HistoryList.Change edit, Proposal proposal) {
    if (edit.lowersLimit() || edit.endsDurable()) {
      proposal.put(noteOf(realm, edit.name()), StoredHistories.value(edit.after()));
    } else {
      cancel(realm, edit.name(), proposal);
    }
  }

  /** Deletes the note of a history, if it has one. */
  void cancel(Uri realm, String history, Proposal proposal) {
    if (store.get(noteOf(realm, history)) != null) {
      proposal.remove(noteOf(realm, history));
    }
  }

  /** Returns the edits that are held now. */
  public List<HeldEdit> all() {
    List<HeldEdit> all = new ArrayList<>();
    for (Entry note : store.view().entries("", TYPE).filter(EntryForms::isWhole).toList()) {
      String[] realmAndName = note.key().id().split(" ", 2);
      Realm realm = directory.realm(Uri.of(realmAndName[0]));
      if (realm == null) {
        continue;
      }
      HistorySettings wanted = StoredHistories.read(note.value());
      HistorySettings present = realm.definition().histories().find(realmAndName[1]);
      if (present != null && !present.equals(wanted)) {
        all.add(new HeldEdit(realm.uri(), present, wanted));
      }
    }
    return all.stream().filter(this::isDeclared).toList();
  }

  /** A node of an older version leaves the note when it reverts the configuration. */
  private boolean isDeclared(HeldEdit edit) {
    HistorySettings declared = StoredHistories.lastDeclared(store, edit.realm(), edit.name());
    boolean onlySetsTime = edit.present().withExplicitTime().equals(edit.wanted());
    return Objects.equals(declared, edit.wanted())
        || (onlySetsTime && declared != null && declared.expiresUnread());
  }

  /** Applies an edit, unless its history has changed since. */
  public void release(HeldEdit edit) {
    durable.run(
        draft -> {
          Realm realm = draft.realm(edit.realm());
          if (realm != null
              && edit.present().equals(realm.definition().histories().find(edit.name()))) {
            draft.define(
                realm.definition().withHistories(edit.appliedTo(realm.definition().histories())));
          }
        });
  }
}
