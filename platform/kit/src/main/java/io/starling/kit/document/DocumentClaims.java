package io.starling.kit.document;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds {@linkplain DocumentKind#conflicts conflicts} over exclusive resources. */
public final class DocumentClaims {

  private DocumentClaims() {}

  /**
   * Returns the documents that claim a resource of an earlier one.
   *
   * @param claims names a document's resources, such as "the procedure com.price of the realm shop"
   */
  public static <T> Map<DocumentId, String> conflicts(
      DocumentKind<T> kind,
      List<Document<T>> documents,
      Function<Document<T>, Stream<String>> claims) {
    Map<String, DocumentId> owners = new HashMap<>();
    Map<DocumentId, String> conflicts = new LinkedHashMap<>();
    for (Document<T> document : documents) {
      DocumentId id = DocumentId.of(document);
      for (String claim : claims.apply(document).toList()) {
        DocumentId owner = owners.computeIfAbsent(claim, _ -> id);
        if (!owner.equals(id)) {
          String where = owner.realm().equals(id.realm()) ? "" : " of the realm " + owner.realm();
          conflicts.putIfAbsent(
              id, "the " + kind.noun() + " " + owner.id() + where + " already has " + claim);
        }
      }
    }
    return conflicts;
  }
}
