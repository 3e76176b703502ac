package io.starling.bridge;

import io.starling.bridge.document.SpanDocument;
import io.starling.bridge.document.StoredBridge;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.security.directory.Change;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.Optional;

/**
 * Records the bridges whose {@code run_as} user was deleted. Such a bridge acts for a new user of
 * that name only after an administrator has loaded or resumed it.
 *
 * <p>Threads: safe for all.
 */
record RunAsUsers(SecretStore store) {

  private static final String DELETED = "bridge-deleted-user";

  /** Marks a user's bridges in the transaction that deletes the user. */
  void follow(DocumentStore<StoredBridge> bridges) {
    store.alongWith(
        (change, writing) -> {
          if (change instanceof Change.UserChanged user && user.after() == null) {
            for (Document<StoredBridge> bridge : bridges.all()) {
              if (runsAs(bridge.content(), user.realm(), user.username())) {
                writing.putUnmetered(
                    new SecretStore.Entry(user.realm(), DELETED, bridge.id(), "true", null));
              }
            }
          }
        });
  }

  private static boolean runsAs(StoredBridge stored, Uri realm, String user) {
    return stored.bridge().realms().stream()
        .anyMatch(
            shared -> shared.realm().equals(realm) && shared.runAs().equals(Optional.of(user)));
  }

  boolean isDeleted(String bridge, SpanDocument shared) {
    return shared.runAs().isPresent() && store.find(shared.realm(), DELETED, bridge) != null;
  }

  /**
   * Removes the marks that an edit ends. Loading a file at a restart does not, unless it names
   * another user.
   */
  void commit(Edit<StoredBridge> edit, SecretStore.Writing writing) {
    Document<StoredBridge> before = edit.before();
    if (before == null || edit.action() == Edit.Action.PAUSE) {
      return;
    }
    boolean isFromFile = edit.action() == Edit.Action.LOAD && edit.call() == null;
    for (SpanDocument shared : before.content().bridge().realms()) {
      if (isDeleted(before.id(), shared)
          && !(isFromFile
              && runsAs(edit.document().content(), shared.realm(), shared.runAs().orElseThrow()))) {
        writing.remove(shared.realm(), DELETED, before.id());
      }
    }
  }
}
