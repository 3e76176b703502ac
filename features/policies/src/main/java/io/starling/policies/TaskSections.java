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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores the section {@code tasks} of each durable policy in an entry of its own. A node without
 * tasks refuses a policy with unknown keys, and drops the rest of its entry when it edits or pauses
 * it.
 */
record TaskSections(SecretStore store) {

  private static final String KIND = "policy_tasks";

  /** The first nodes with tasks refuse these keys in the same way, so they have a second entry. */
  private static final Set<String> LATER_KEYS = Set.of("retry_errors", "backoff");

  private static final String LATER_KIND = "policy_tasks_2";

  @Nullable Object find(Uri realm, String policy) {
    Map<Object, Object> keys = new LinkedHashMap<>(read(realm, KIND, policy));
    if (keys.isEmpty()) {
      return null;
    }
    keys.putAll(read(realm, LATER_KIND, policy));
    return keys;
  }

  private Map<?, ?> read(Uri realm, String kind, String policy) {
    Entry entry = store.find(realm, kind, policy);
    return entry != null && Json.read(entry.value()) instanceof Map<?, ?> keys ? keys : Map.of();
  }

  void write(Edit<Stored> edit, SecretStore.Writing writing) {
    Map<Object, Object> first = new LinkedHashMap<>();
    Map<Object, Object> later = new LinkedHashMap<>();
    if (edit.action() != Edit.Action.DELETE
        && edit.document().content().document().get(PolicyKind.TASKS) instanceof Map<?, ?> keys) {
      keys.forEach((key, value) -> (LATER_KEYS.contains(key) ? later : first).put(key, value));
    }
    write(edit, LATER_KIND, later, writing);
    write(edit, KIND, first, writing);
  }

  private void write(Edit<Stored> edit, String kind, Map<?, ?> keys, SecretStore.Writing writing) {
    Document<Stored> policy = edit.document();
    Entry entry =
        keys.isEmpty()
            ? null
            : new Entry(policy.realm(), kind, policy.id(), Json.write(keys), null);
    if (Objects.equals(entry, store.find(policy.realm(), kind, policy.id()))) {
      return;
    }
    if (entry == null) {
      writing.remove(policy.realm(), kind, policy.id());
    } else if (edit.call() == null) {
      writing.putFirstWins(entry); // A configuration file makes no policy newer.
    } else {
      writing.put(entry);
    }
  }

  /** A section can change without its policy, or reach this node after it. */
  void applyChangesTo(DocumentStore<Stored> policies) {
    for (String kind : List.of(KIND, LATER_KIND)) {
      store.follow(
          kind,
          changes ->
              policies.reload(
                  changes.stream()
                      .map(SecretStore.Kept::latest)
                      .map(entry -> new DocumentId(entry.realm(), entry.id()))
                      .toList()));
    }
  }
}
