package io.starling.kit.document;

import io.starling.wamp.uri.Uri;
import java.util.Comparator;

/** Identifies a document among those of its kind. */
public record DocumentId(Uri realm, String id) {

  /** Sorts by realm, and then by id. */
  public static final Comparator<DocumentId> ORDER =
      Comparator.comparing((DocumentId key) -> key.realm().text()).thenComparing(DocumentId::id);

  /** Returns the id of a document. */
  public static DocumentId of(Document<?> document) {
    return new DocumentId(document.realm(), document.id());
  }
}
