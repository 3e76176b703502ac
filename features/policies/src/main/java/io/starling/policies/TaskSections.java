package io.starling.policies;

import io.starling.documents.json.Json;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.policies.PolicyKind.Stored;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.settings.Schema;
import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores the section {@code tasks} of each durable policy apart from the policy, so that a node can
 * edit a policy without knowing all keys of the section. For the same reason, each key that is
 * added to the section gets an entry of its own.
 *
 * @param declaredKeys the keys that a section can have
 */
record TaskSections(SecretStore store, List<String> declaredKeys) {

  /** Every section has an entry of this kind, with the keys of the first version. */
  private static final String KIND = "policy_tasks";

  private static final Set<String> FIRST_KEYS =
      Set.of("attempts", "deadline", "timeout", "concurrency", "keep", "details_arg");

  /** Released versions store these two keys together. */
  private static final Set<String> RETRY_KEYS = Set.of("retry_errors", "backoff");

  TaskSections(SecretStore store) {
    this(store, Schema.of(PolicyDocument.Tasks.class).names());
  }

  private static String kindOf(Object key) {
    if (FIRST_KEYS.contains(key)) {
      return KIND;
    }
    return RETRY_KEYS.contains(key) ? KIND + "_2" : KIND + "_" + key;
  }

  /** Returns the kinds of entries, ending with the one that every section has. */
  private List<String> kinds() {
    return declaredKeys.stream()
        .map(TaskSections::kindOf)
        .distinct()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  @Nullable Object find(Uri realm, String policy) {
    if (read(realm, KIND, policy).isEmpty()) {
      return null;
    }
    Map<Object, Object> keys = new LinkedHashMap<>();
    kinds().reversed().forEach(kind -> keys.putAll(read(realm, kind, policy)));
    return keys;
  }

  private Map<?, ?> read(Uri realm, String kind, String policy) {
    Entry entry = store.find(realm, kind, policy);
    return entry != null && Json.read(entry.value()) instanceof Map<?, ?> keys ? keys : Map.of();
  }

  void write(Edit<Stored> edit, SecretStore.Writing writing) {
    Map<?, ?> section =
        edit.action() != Edit.Action.DELETE
                && edit.document().content().document().get(PolicyKind.TASKS)
                    instanceof Map<?, ?> keys
            ? keys
            : Map.of();
    for (String kind : kinds()) {
      Map<?, ?> part = new LinkedHashMap<>(section);
      part.keySet().removeIf(key -> !kindOf(key).equals(kind));
      write(edit, kind, part, writing);
    }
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
    for (String kind : kinds()) {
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
