package io.starling.kit.document;

import io.starling.kit.document.Edit.Action;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import java.time.Duration;
import java.time.Instant;

/**
 * The shared notes of the documents that an edit has taken out of the configuration. In a cluster,
 * each node sees that edit at another time. The note lets only the first node act on it, and shows
 * that the document is paused only because of it.
 *
 * <p>Threads: safe for all.
 */
final class DocumentRemovals {

  private static final String PAUSED = "\"paused\"";
  private static final String SETTLED = "\"settled\"";

  /** The time in which the other nodes get the edited configuration. */
  private static final Duration ROLLOUT_TIME = Duration.ofDays(30);

  private final SecretStore store;
  private final String type;

  DocumentRemovals(SecretStore store, DocumentKind<?> kind) {
    this.store = store;
    this.type = kind.storeType() + "-removal";
  }

  /** Returns whether a node has acted on a document's removal. */
  boolean isNoted(DocumentId key) {
    return store.find(key.realm(), type, key.id()) != null;
  }

  /** Returns whether the removal has paused a document, and no one has edited it since. */
  boolean hasPaused(DocumentId key) {
    Entry note = store.find(key.realm(), type, key.id());
    return note != null && note.value().equals(PAUSED);
  }

  /** Updates the note of an edited document. */
  void record(Edit<?> edit, SecretStore.Writing writing) {
    DocumentId key = DocumentId.of(edit.document());
    if (edit.isRemoval) {
      Document<?> before = edit.before();
      boolean pauses = edit.action() == Action.PAUSE && before != null && !before.isPaused();
      writing.putUnmetered(
          pauses ? new Entry(key.realm(), type, key.id(), PAUSED, null) : settled(key));
    } else if (edit.call() == null && isNoted(key)) { // The configuration has it again.
      writing.remove(key.realm(), type, key.id());
    } else if (hasPaused(key)) {
      writing.putUnmetered(settled(key));
    }
  }

  private Entry settled(DocumentId key) {
    return new Entry(key.realm(), type, key.id(), SETTLED, Instant.now().plus(ROLLOUT_TIME));
  }
}
