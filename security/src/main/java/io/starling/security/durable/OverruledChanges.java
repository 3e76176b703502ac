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
 * Finds changes that lost to another node's concurrent change. They stay in the store until the
 * field is written again, and are reported for a week.
 */
final class OverruledChanges {

  private static final Duration TOLD = Duration.ofDays(7);
  private static final int TEXT_MAX = 300;

  private OverruledChanges() {}

  /** Lists the changes, one sentence each. */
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
    for (Cell cell : entry.cells()) { // Each field's winning cell comes first.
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

  /** Returns whether two values are equal, ignoring the order of their keys. */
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

  /** Returns whether a field only marks membership in a set, and so has no form. */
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
