package io.starling.security.directory;

import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state of a draft directory: its base, and the realms removed from it.
 *
 * @param from the base directory, which can change concurrently
 * @param edits receives the draft's changes
 */
record Draft(SecurityDirectory from, Edits edits, Set<Uri> removed) {

  static Draft of(SecurityDirectory from, Edits edits) {
    return new Draft(from, edits, ConcurrentHashMap.newKeySet());
  }

  /** Copies a realm from the base on first access. */
  @Nullable Realm take(Uri uri, Map<Uri, Realm> into, Function<Uri, @Nullable Realm> others) {
    Realm present = removed.contains(uri) ? null : from.realm(uri);
    return present == null ? null : into.computeIfAbsent(uri, _ -> new Realm(present, others));
  }

  /** Returns the draft's realms, plus the base realms that it has not accessed. */
  Collection<Realm> with(Map<Uri, Realm> own) {
    List<Realm> all = new ArrayList<>(own.values());
    for (Realm realm : from.realms()) {
      if (!own.containsKey(realm.uri()) && !removed.contains(realm.uri())) {
        all.add(realm);
      }
    }
    return all;
  }

  void removed(Uri uri) {
    removed.add(uri);
    edits.removed(uri);
  }
}
