package io.starling.administration;

import io.starling.security.durable.QuotaExceeded;
import io.starling.store.Key;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A document in a backup, which {@code backup restore} loads after its realm. */
record ArchivedDocument(RealmSection section, Key key, String value) {

  /**
   * Loads the document, and returns the changes. A refusal is a warning. A preview only compares.
   */
  List<Map<String, String>> restore(ApplyPreview preview, AdminCall call) {
    try {
      RealmSection.Difference difference = compare(preview, call);
      if (!call.isPreview()) {
        difference.apply().run();
      }
      return difference.items().stream()
          .map(item -> RealmSections.inRealm(key.realm(), item))
          .toList();
    } catch (IllegalArgumentException | AdminException | QuotaExceeded refused) {
      call.warnOfRefusal(
          name()
              + (call.isPreview() ? " would not be restored: " : " was not restored: ")
              + refused.getMessage());
      return List.of();
    }
  }

  /** Adds the document to a preview, or returns why it is refused. */
  @Nullable AdminException rehearse(ApplyPreview preview, AdminCall call) {
    try {
      compare(preview, call);
      return null;
    } catch (AdminException refused) {
      return refused.about(name());
    } catch (IllegalArgumentException | QuotaExceeded refused) {
      return AdminException.invalid(name() + ": " + refused.getMessage());
    }
  }

  private RealmSection.Difference compare(ApplyPreview preview, AdminCall call) {
    Uri realm = Uri.of(key.realm());
    return preview.compare(
        section, call, realm, List.of(section.read(preview, realm, key.id(), value)));
  }

  private String name() {
    return key.id() + " of " + key.realm();
  }
}
