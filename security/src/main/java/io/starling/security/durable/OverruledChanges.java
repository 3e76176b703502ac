package io.starling.security.durable;

import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Hlc;
import io.starling.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Finds changes that do not hold since another node has changed the same at once. They stay beside
 * the one that holds until somebody changes that again, and are told for a week.
 */
final class OverruledChanges {

  private static final Duration TOLD = Duration.ofDays(7);
  private static final int TEXT_MAX = 300;

  private OverruledChanges() {}

  /** Lists them, one sentence each. */
  static List<String> in(View view, Instant now) {
    List<String> found = new ArrayList<>();
    view.entries()
        .filter(
            entry ->
                EntryForms.isObject(entry.key()) && entry.cells().size() > entry.fields().size())
        .forEach(entry -> look(entry, now.minus(TOLD), found));
    return found;
  }

  private static void look(Entry entry, Instant since, List<String> found) {
    Cell holding = null;
    for (Cell cell : entry.cells()) { // Of each field, first comes the one that holds.
      if (holding == null || !holding.field().equals(cell.field())) {
        holding = cell;
      }
      if (!cell.isRemoval()
          && isOverruled(entry, cell, holding)
          && !Incarnation.isYielding(cell.value())
          && at(cell).isAfter(since)) {
        found.add(
            String.format(
                Locale.ROOT,
                "%s: %s %s was changed on two nodes at once; the discarded change is"
                    + " %s, from %s",
                entry.key().realm(),
                entry.key().type(),
                entry.key().id(),
                text(cell),
                at(cell)));
      }
    }
  }

  private static boolean isOverruled(Entry entry, Cell cell, Cell holding) {
    byte[] held = entry.value(cell.field());
    if (held != null && EditedForm.isUsedFor(entry.key(), cell.field())) {
      EditedForm own = EditedForm.read(Objects.requireNonNull(cell.value()));
      EditedForm merged = EditedForm.read(held);
      if (own.isSameObject(merged)) {
        return own.isOverruledBy(merged);
      }
    }
    return !isSame(cell, holding);
  }

  /** Returns whether two values say the same, in whatever order their nodes have written it. */
  private static boolean isSame(Cell cell, Cell holding) {
    byte[] value = cell.value();
    byte[] held = holding.value();
    if (value == null || held == null || Arrays.equals(value, held)) {
      return Arrays.equals(value, held);
    }
    if (cell.field().equals(UserFields.PASSWORD)) {
      return UserFields.isSamePassword(ofPassword(value), ofPassword(held));
    }
    return !isOfSet(cell.field()) && form(value).equals(form(held));
  }

  /** Returns whether a field says that something is in a set, and has no form of its own. */
  private static boolean isOfSet(String field) {
    return field.startsWith(UserFields.GROUPS) || field.startsWith(UserFields.KEYS);
  }

  private static Map<String, Object> form(byte[] value) {
    Map<String, Object> form = EditedForm.withoutEdits(value);
    Incarnation.remove(form);
    return form;
  }

  private static Map<String, byte[]> ofPassword(byte[] value) {
    return Map.of(UserFields.PASSWORD, value);
  }

  private static Instant at(Cell cell) {
    return Instant.ofEpochSecond(Hlc.millis(cell.hlc()) / 1000);
  }

  private static String text(Cell cell) {
    String field = cell.field();
    if (field.equals(UserFields.PASSWORD)) {
      return "a password";
    }
    if (field.startsWith(UserFields.GROUPS)) {
      return "the group " + field.substring(UserFields.GROUPS.length());
    }
    if (field.startsWith(UserFields.KEYS)) {
      return "the key " + field.substring(UserFields.KEYS.length());
    }
    String text = form(Objects.requireNonNull(cell.value())).toString();
    return text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "..." : text;
  }
}
