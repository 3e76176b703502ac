package io.starling.administration;

import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The realms and documents as they will be when a part of a file is applied. The rest of the file
 * is checked against them, so that {@code apply} finds each conflict before it changes anything.
 *
 * <p>Threads: one at a time.
 */
public final class ApplyPreview {

  private final SecurityDirectory draft;
  private final Map<RealmSection, RealmSection.Comparison> comparisons = new HashMap<>();
  private final Map<Uri, Long> documentMemory = new HashMap<>();
  private final Map<String, Long> storeGrowth = new HashMap<>();

  /** The steps so far, for a preview that continues over several calls. */
  long steps;

  ApplyPreview(SecurityDirectory present) {
    this.draft = present.draft();
  }

  /** Returns the realms. */
  public SecurityDirectory directory() {
    return draft;
  }

  /** Returns the bytes that the store gains by realm, to which each check of its quota adds. */
  public Map<String, Long> storeGrowth() {
    return storeGrowth;
  }

  /** Adds to the memory that a realm's documents gain, and returns the sum. */
  public long addDocumentMemory(Uri realm, long bytes) {
    return documentMemory.merge(realm, bytes, Long::sum);
  }

  RealmSection.Difference compare(
      RealmSection section, AdminCall call, Uri realm, List<?> documents) {
    return comparisons
        .computeIfAbsent(section, _ -> section.comparison(this))
        .compare(call, realm, documents);
  }
}
