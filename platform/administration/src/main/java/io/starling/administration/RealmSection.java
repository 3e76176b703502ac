package io.starling.administration;

import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A list of a feature's documents in {@code export}, {@code diff} and {@code apply}. */
public interface RealmSection {

  /**
   * What applying a section would change.
   *
   * @param items rows with {@code action}, {@code kind}, {@code name} and {@code changes}
   * @param apply makes the changes, once the realm itself has been applied
   */
  record Difference(List<Map<String, String>> items, Runnable apply) {}

  /** Compares lists of documents, each with the result of the earlier ones. */
  @FunctionalInterface
  interface Comparison {

    /**
     * Makes every check that applying a realm's list would make. The preview has the realm.
     *
     * @param call has the keywords {@code prune} and {@code force}
     * @throws AdminException if a document is refused, or a change has to be forced
     */
    Difference compare(AdminCall call, Uri realm, List<?> documents);
  }

  /** Returns the list's key in a realm's document. */
  String key();

  /** Returns the keys that identify a document, and order the pages of an export. */
  List<String> identity();

  /** Returns the procedure, without a prefix, that a caller needs to export the section. */
  String listProcedure();

  /** Returns a realm's documents, with or without their inline secrets. */
  List<Map<String, @Nullable Object>> export(Uri realm, boolean withSecrets);

  /** Begins a comparison with the stored documents. */
  Comparison comparison(ApplyPreview preview);

  /** Returns the type of the section's entries in the store and in backups. */
  String storeType();

  /**
   * Converts an entry of a backup into a document for a {@link Comparison}.
   *
   * @param preview has the restored realm, which decides what secrets the document can use
   * @throws IllegalArgumentException if this node cannot read it
   */
  Map<String, @Nullable Object> read(ApplyPreview preview, Uri realm, String id, String value);
}
