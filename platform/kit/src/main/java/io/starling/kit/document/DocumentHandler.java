package io.starling.kit.document;

import io.starling.administration.AdminCall;
import io.starling.router.heap.HeapSize;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a running feature does with its documents. Only {@link #changed} is required. */
@FunctionalInterface
public interface DocumentHandler<T> {

  /**
   * A document that was created, replaced, paused, resumed or deleted.
   *
   * @param before null if it is new
   * @param after null if it was deleted, or if this node cannot read its new version
   */
  record Change<T>(@Nullable Document<T> before, @Nullable Document<T> after) {

    /** Returns the new document, or the old one after a deletion. */
    public Document<T> latest() {
      return Objects.requireNonNull(after == null ? before : after);
    }
  }

  /**
   * Starts and stops work, on every node. It is called with all stored documents, and then with
   * each change, one call at a time. It runs on the store's thread, so it must not block.
   */
  void changed(List<Change<T>> changes);

  /**
   * Returns the memory that a document takes while it runs, in bytes. It is called before the
   * document is stored or started, on any thread, and must have no side effects. By default it
   * measures the content, which therefore must not refer to the node. A handler that derives large
   * objects in {@link #changed} builds and measures them here too.
   *
   * @param limit any result above it has the same effect, so the measurement can stop there
   */
  default long memoryOf(Document<T> document, long limit) {
    return HeapSize.ofGraph(document, limit);
  }

  /**
   * Reports that {@link DocumentStore#hasDisabled} may have changed for a realm. A feature whose
   * documents restrict traffic must refuse that traffic while one is disabled. It runs just before
   * {@link #changed}.
   */
  default void disabledChanged(Uri realm) {}

  /**
   * Examines and completes an edit on the node that was asked. It may block. It must have no side
   * effects, because {@code check} and {@code diff} call it too, and a concurrent change repeats
   * it.
   *
   * @throws RuntimeException to refuse the edit, even if it is forced
   */
  default void prepare(Edit<T> edit) {}

  /** Prepares all documents of one {@code load}. Override it to share work between them. */
  default void prepareAll(List<Edit<T>> edits) {
    edits.forEach(this::prepare);
  }

  /**
   * Checks the conditions that involve other documents, which it gets from {@link Edit#result}. It
   * runs inside the transaction that stores the edits, and for {@code check} and {@code diff}.
   * There is at least one edit. It must not block, and must have no side effects.
   *
   * @throws RuntimeException to refuse all edits
   */
  default void verify(List<Edit<T>> edits) {}

  /**
   * Writes or removes related entries, inside the transaction that stores the edits. It must not
   * block, and must refuse nothing, because {@code diff} could not predict that.
   */
  default void commit(List<Edit<T>> edits, SecretStore.Writing writing) {}

  /**
   * Reports that another feature's document, which serves one of this document's {@linkplain
   * DocumentKind#calledProcedures procedures}, was edited or resumed. It runs on every node, once
   * the change is in effect there. It must not block.
   */
  default void calleeChanged(Document<T> document) {}

  /**
   * Returns the documents that act as a user, changed so that they no longer do. They are stored in
   * the transaction that deletes or creates a user of that name, so a new user inherits no
   * document. It must not block.
   */
  default List<Document<T>> detachedFrom(Uri realm, String username) {
    return List.of();
  }

  /** Returns the columns that {@code status} adds to a document's id and pause state. */
  default Map<String, @Nullable Object> status(Document<T> document) {
    return Map.of();
  }

  /**
   * Returns the {@linkplain DocumentKind#statusKeys keys} that {@code get} and {@code list} add.
   */
  default Map<String, @Nullable Object> view(Document<T> document, AdminCall call) {
    return Map.of();
  }

  /** Declares what {@link #status} returns, as a shape such as <code>{node: string}</code>. */
  default String statusFields() {
    return "{}";
  }

  /** Declares what {@link #view} returns, as a shape. */
  default String viewFields() {
    return "{}";
  }
}
