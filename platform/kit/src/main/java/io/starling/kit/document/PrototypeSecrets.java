package io.starling.kit.document;

import io.starling.administration.AdminException;
import io.starling.kit.secret.NamedSecrets;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the secrets that a realm has only through its prototype out of its tenant's documents,
 * which can send them to any server.
 *
 * <p>A store entry notes each document with secrets that a tenant has written, because a reload can
 * later move one of them from the realm to its prototype. A document without a note counts as the
 * master realm's.
 *
 * <p>Threads: safe for all.
 */
final class PrototypeSecrets<T> {

  private final DocumentKind<T> kind;
  private final DocumentContext context;
  private final String noteType;

  PrototypeSecrets(DocumentKind<T> kind, DocumentContext context) {
    this.kind = kind;
    this.context = context;
    this.noteType = kind.storeType() + "-by-tenant";
  }

  /** Returns the secrets that a stored document can use. */
  NamedSecrets usableIn(DocumentId key) {
    return isNoted(key) ? context.ownSecretsOf(key.realm()) : context.secretsOf(key.realm());
  }

  /** Reports the documents whose notes change. A note can arrive after its document. */
  void follow(Consumer<DocumentId> listener) {
    context
        .store()
        .follow(
            noteType,
            notes ->
                notes.forEach(
                    it -> listener.accept(new DocumentId(it.latest().realm(), it.latest().id()))));
  }

  /** Returns a secret in a document that its realm has only through its prototype. */
  Optional<String> firstIn(@Nullable Document<T> document) {
    if (document == null) {
      return Optional.empty();
    }
    NamedSecrets all = context.secretsOf(document.realm());
    NamedSecrets own = context.ownSecretsOf(document.realm());
    return names(document).stream().filter(it -> all.has(it) && !own.has(it)).sorted().findFirst();
  }

  /** Refuses a tenant's change if the old or the new document has such a secret. */
  void requireNone(Edit<T> edit) {
    Optional<String> secret = firstIn(edit.document()).or(() -> firstIn(edit.before()));
    if (secret.isPresent()) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "the realm has the secret '"
              + secret.get()
              + "' only through its prototype, so only administrators of the master realm can"
              + " create or edit the "
              + kind.noun()
              + " "
              + kind.nameOf(edit.document().id()));
    }
  }

  /** Notes that a tenant has written a document. */
  void note(Document<T> document, SecretStore.Writing writing) {
    if (!names(document).isEmpty()) {
      writing.put(new Entry(document.realm(), noteType, document.id(), "true", null));
    }
  }

  /** Removes the note of a document that is deleted, or that the master realm loads. */
  void forget(DocumentId key, SecretStore.Writing writing) {
    if (isNoted(key)) {
      writing.remove(key.realm(), noteType, key.id());
    }
  }

  private boolean isNoted(DocumentId key) {
    return context.store().find(key.realm(), noteType, key.id()) != null;
  }

  private Set<String> names(Document<T> document) {
    return Reading.secretNames(kind.write(document.content()));
  }
}
