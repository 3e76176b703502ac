package io.starling.policies;

import io.starling.documents.json.Json;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.policies.PolicyKind.Stored;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores the section {@code tasks} of each durable policy in an entry of its own. A node without
 * tasks refuses a policy with unknown keys, and drops the rest of its entry when it edits or pauses
 * it.
 */
record TaskSections(SecretStore store) {

  private static final String KIND = "policy_tasks";

  @Nullable Object find(Uri realm, String policy) {
    Entry entry = store.find(realm, KIND, policy);
    return entry == null ? null : Json.read(entry.value());
  }

  void write(Edit<Stored> edit, SecretStore.Writing writing) {
    Document<Stored> policy = edit.document();
    Object tasks =
        edit.action() == Edit.Action.DELETE
            ? null
            : policy.content().document().get(PolicyKind.TASKS);
    Entry entry =
        tasks == null
            ? null
            : new Entry(policy.realm(), KIND, policy.id(), Json.write(tasks), null);
    if (Objects.equals(entry, store.find(policy.realm(), KIND, policy.id()))) {
      return;
    }
    if (entry == null) {
      writing.remove(policy.realm(), KIND, policy.id());
    } else if (edit.call() == null) {
      writing.putFirstWins(entry); // A configuration file makes no policy newer.
    } else {
      writing.put(entry);
    }
  }

  /** A section can change without its policy, or reach this node after it. */
  void applyChangesTo(DocumentStore<Stored> policies) {
    store.follow(
        KIND,
        changes ->
            policies.reload(
                changes.stream()
                    .map(SecretStore.Kept::latest)
                    .map(entry -> new DocumentId(entry.realm(), entry.id()))
                    .toList()));
  }
}
