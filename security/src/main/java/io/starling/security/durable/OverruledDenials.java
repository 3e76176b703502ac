package io.starling.security.durable;

import io.starling.security.document.StoredObjects;
import io.starling.security.model.Grant;
import io.starling.store.Cell;
import io.starling.store.Commit;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.View;
import io.starling.store.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the denials that lost to a concurrent removal, so that they can be written again.
 *
 * <p>An edit removes one entry and writes another. Two nodes can therefore remove each other's
 * entries, although both still deny a permission. In the store, these removals win.
 */
final class OverruledDenials {

  private OverruledDenials() {}

  /**
   * Returns the denials that a commit has removed for a node that had not seen them. A removed
   * declaration stays removed, because every empty node writes it again.
   */
  static Map<Key, Grant> in(Commit commit, View view) {
    Map<Key, List<Cell>> removals = new HashMap<>();
    for (Write write : commit.writes()) {
      if (write instanceof Write.OfCell(Key key, _, Cell cell)
          && cell.isTombstone()
          && key.type().equals(EntryForms.GRANT)) {
        removals.computeIfAbsent(key, _ -> new ArrayList<>()).add(cell);
      }
    }
    Map<Key, Grant> denials = new TreeMap<>();
    Set<String> deletedRealms = new HashSet<>();
    for (Commit.Change change : commit.changes()) {
      Key key = change.key();
      Entry removed = change.before();
      if (removed == null || change.after() != null) {
        continue;
      }
      if (key.type().equals(EntryForms.REALM)) {
        deletedRealms.add(key.realm());
      } else if (wasUnseen(removed, removals.getOrDefault(key, List.of()))
          && !PastDeclarations.isRemoved(view.get(PastDeclarations.edit(key)))) {
        Grant grant = StoredObjects.grant(EntryForms.read(removed.value()));
        if (grant.effect() == Grant.Effect.DENY) {
          denials.put(key, grant);
        }
      }
    }
    denials.keySet().removeIf(key -> deletedRealms.contains(key.realm()));
    return denials;
  }

  private static boolean wasUnseen(Entry entry, List<Cell> removals) {
    return !removals.isEmpty()
        && EntryForms.isWhole(entry)
        && entry.cells().stream()
            .filter(cell -> !cell.isRemoval())
            .anyMatch(cell -> removals.stream().noneMatch(it -> it.context().covers(cell.dot())));
  }
}
