package io.starling.security.durable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.store.Cell;
import io.starling.store.Clock;
import io.starling.store.Commit;
import io.starling.store.Entry;
import io.starling.store.Hlc;
import io.starling.store.Key;
import io.starling.store.Transaction;
import io.starling.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds changes that were lost in a network partition, because the other side removed the object or
 * its realm, and a removal wins. The store keeps no trace of them, so the first node to see the
 * removal writes a shared note that lasts a week.
 */
final class LostChanges {

  private static final String KIND = "swallowed";
  private static final String PASSWORD = "the password";
  private static final Duration TOLD = Duration.ofDays(7);

  /** The limit per commit, which is enough to reveal a larger loss. */
  private static final int NOTES_MAX = 1_000;

  private LostChanges() {}

  /** Lists the lost changes, one sentence each. */
  static List<String> in(View view) {
    return view.entries("", KIND).map(entry -> new String(entry.value(), UTF_8)).toList();
  }

  /** Returns notes on what a catch-up from another node has removed; null if there are none. */
  static @Nullable Transaction notes(Commit commit, View view) {
    Clock known = commit.known();
    if (known == null) {
      return null;
    }
    Set<Key> restored = OverruledDenials.in(commit, view).keySet();
    List<Entry> gone =
        commit.changes().stream()
            .filter(change -> change.after() == null && !restored.contains(change.key()))
            .map(Commit.Change::before)
            .filter(Objects::nonNull)
            .filter(entry -> EntryForms.isObject(entry.key()) && EntryForms.isWhole(entry))
            .toList();
    Set<String> declared = new HashSet<>();
    for (Entry entry : gone) {
      if (entry.key().type().equals(EntryForms.REALM) && isDeclared(entry, known)) {
        declared.add(entry.key().realm());
      }
    }
    Transaction notes = new Transaction();
    Instant until = now(view).plus(TOLD);
    int count = 0;
    for (Entry entry : gone) {
      boolean isDeclared = declared.contains(entry.key().realm()) || isDeclared(entry, known);
      String what = isDeclared ? "" : unseen(entry, known);
      if (!what.isEmpty() && count < NOTES_MAX) {
        notes.put(note(entry.key()), sentence(entry.key(), what, view), until);
        count++;
      }
    }
    return count == 0 ? null : notes;
  }

  /** Returns whether an entry came only from an isolated node's configuration. */
  private static boolean isDeclared(Entry entry, Clock known) {
    return entry.cells().stream()
        .anyMatch(
            cell ->
                cell.field().equals(Cell.WHOLE)
                    && !known.has(cell.dot())
                    && Incarnation.isYielding(cell.value()));
  }

  /** The clocks of other nodes may be ahead. */
  private static Instant now(View view) {
    return Instant.ofEpochMilli(Math.max(System.currentTimeMillis(), Hlc.millis(view.hlc())));
  }

  private static Key note(Key object) {
    return new Key("", KIND, object.realm() + " " + object.type() + " " + object.id());
  }

  private static byte[] sentence(Key object, String what, View view) {
    boolean isRealmGone = view.get(new Key(object.realm(), EntryForms.REALM, "")) == null;
    return (object.realm()
            + ": "
            + what
            + " was lost: during a network partition, one side wrote it while the other"
            + " removed the "
            + (isRealmGone ? EntryForms.REALM : object.type()))
        .getBytes(UTF_8);
  }

  /** Describes the parts of an object that the other node had not seen; empty if none. */
  private static String unseen(Entry entry, Clock known) {
    String name =
        entry.key().type().equals(EntryForms.REALM)
            ? "its definition"
            : entry.key().type() + " " + entry.key().id();
    boolean isAllOfIt = false;
    List<String> fields = new ArrayList<>();
    for (Cell cell : entry.cells()) {
      if (!cell.isRemoval() && !known.has(cell.dot())) {
        if (cell.field().equals(Cell.WHOLE)) {
          isAllOfIt = true;
        } else {
          fields.add(text(cell.field()));
        }
      }
    }
    if (isAllOfIt) {
      return fields.contains(PASSWORD) ? name + " with a password" : name;
    }
    return fields.isEmpty() ? "" : String.join(", ", fields) + " of " + name;
  }

  private static String text(String field) {
    if (field.startsWith(UserFields.GROUPS)) {
      return "the group " + field.substring(UserFields.GROUPS.length());
    }
    if (field.equals(UserFields.PASSWORD)) {
      return PASSWORD;
    }
    return field.startsWith(UserFields.KEYS) ? "a key" : "the " + field;
  }
}
