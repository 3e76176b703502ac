package io.starling.kit.document;

import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The state that edits build on: the stored state, or a preview.
 *
 * @param documents all documents of one kind
 * @param realms null unless this is a preview
 */
record DocumentBasis<T>(
    NavigableMap<DocumentId, Document<T>> documents, @Nullable SecurityDirectory realms) {

  @Nullable Document<T> find(Uri realm, String id) {
    return documents.get(new DocumentId(realm, id));
  }

  List<Document<T>> in(Uri realm) {
    return documents.tailMap(new DocumentId(realm, "")).values().stream()
        .takeWhile(document -> document.realm().equals(realm))
        .toList();
  }

  /** Lets a preview's later edits build on one. */
  void add(Edit<T> edit) {
    documents.compute(
        DocumentId.of(edit.document()),
        (_, _) -> edit.action() == Edit.Action.DELETE ? null : edit.document());
  }
}
