package io.starling.security.durable;

import static java.util.function.Predicate.not;

import io.starling.store.Cell;
import io.starling.store.Key;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The stored form of an object, with the time at which each of its settings was last edited.
 * Concurrent writes merge setting by setting, so an edit never undoes the edit of another setting.
 *
 * <p>The times are stored under the key {@code _edits}, which a form can lack.
 *
 * @param settings the values by path: a key, or {@code key/item} for an item of a collection
 * @param edits the last edits by path, including those that removed a setting, or an item of an
 *     {@link AccessList}
 */
record EditedForm(Map<String, Object> settings, Map<String, Edit> edits) {

  private static final String EDITS = "_edits";
  static final String ITEM = "/";

  /** Above this number, the oldest edits of items are dropped. Keys are fewer, and always stay. */
  private static final int EDITS_MAX = 128;

  private static final Set<String> TYPES =
      Set.of(EntryForms.REALM, EntryForms.USER, EntryForms.GROUP, EntryForms.LISTENER_SOURCE);

  // The collections whose items are separate settings.
  private static final String PARENTS = "groups";
  private static final Set<String> MAPS =
      Set.of("limits", "trust_levels_by_authid", "trust_levels_by_authrole");

  /** Keys that count as one setting, because some combinations of their values are invalid. */
  private static final List<Set<String>> COUPLED =
      List.of(
          Set.of("is_prototype", "prototype_uri"),
          Set.of("is_sso_realm", "sso_realm_uri"),
          Set.of("dynamic_authorizer", "dynamic_authorizers"),
          Set.of("role", "authid", "authenticator"));

  /** The time of an edit, and of the edit that it replaced, in milliseconds since 1970. */
  record Edit(long time, long replaced) {
    static final Edit NONE = new Edit(0, 0);
  }

  /** Returns whether a field of an entry has such a form. */
  static boolean isUsedFor(Key key, String field) {
    return EntryForms.isObject(key)
        && TYPES.contains(key.type())
        && (field.equals(Cell.WHOLE) || field.equals(EntryForms.ROUTING));
  }

  /** Reads a stored value, and omits its edits. */
  static Map<String, Object> withoutEdits(byte[] value) {
    Map<String, Object> form = EntryForms.read(value);
    form.remove(EDITS);
    return form;
  }

  static EditedForm read(byte[] value) {
    Map<String, Object> form = EntryForms.read(value);
    Map<String, Edit> edits = new TreeMap<>();
    if (form.remove(EDITS) instanceof Map<?, ?> stored) {
      stored.forEach(
          (path, edit) -> {
            if (edit instanceof List<?> times
                && times.size() >= 2
                && times.get(0) instanceof Long time
                && times.get(1) instanceof Long replaced) {
              edits.put(String.valueOf(path), new Edit(time, replaced));
            }
          });
    }
    Map<String, Object> settings = new LinkedHashMap<>();
    form.forEach(
        (key, setting) -> {
          if (key.equals(PARENTS) && setting instanceof List<?> names) {
            names.forEach(name -> settings.put(key + ITEM + name, true));
          } else if (MAPS.contains(key) && setting instanceof Map<?, ?> items) {
            items.forEach((name, item) -> settings.put(key + ITEM + name, item));
          } else {
            settings.put(key, setting);
          }
        });
    return new EditedForm(settings, edits);
  }

  byte[] write() {
    Map<String, Object> form = new LinkedHashMap<>();
    Map<String, Map<String, Object>> collections = new LinkedHashMap<>();
    settings.forEach(
        (path, value) -> {
          String[] parts = path.split(ITEM, 2);
          if (parts.length == 1) {
            form.put(path, value);
          } else {
            collections.computeIfAbsent(parts[0], _ -> new LinkedHashMap<>()).put(parts[1], value);
          }
        });
    collections.forEach(
        (key, items) -> form.put(key, key.equals(PARENTS) ? List.copyOf(items.keySet()) : items));
    Map<String, Object> stored = new TreeMap<>();
    edits.keySet().stream()
        .sorted(
            Comparator.comparing((String path) -> path.contains(ITEM))
                .thenComparingLong(path -> -editOf(path).time))
        .limit(EDITS_MAX)
        .forEach(path -> stored.put(path, List.of(editOf(path).time, editOf(path).replaced)));
    if (!stored.isEmpty()) {
      form.put(EDITS, stored);
    }
    return Dicts.write(SerializerFormat.CBOR, form);
  }

  /** Returns this form as the successor of another one, with their differences as new edits. */
  EditedForm after(EditedForm before, long nowMillis) {
    if (!isSameObject(before)) {
      return this;
    }
    Map<String, Edit> all = new TreeMap<>(before.edits);
    Stream.concat(
            differences(before).flatMap(path -> coupledWith(path).stream()), removedItems(before))
        .forEach(
            path -> {
              long last = before.editOf(path).time;
              all.put(path, new Edit(Math.max(nowMillis, last + 1), last));
            });
    return new EditedForm(settings, all);
  }

  private Stream<String> removedItems(EditedForm before) {
    return Stream.of(AccessList.values())
        .flatMap(
            list ->
                list.pathsIn(before.settings).stream()
                    .filter(not(list.pathsIn(settings)::contains)));
  }

  /**
   * Merges concurrent forms of the object that the first one belongs to. The last edit of each
   * setting wins. Settings without an edit come from a form without any edits if there is one,
   * because such a form does not show which settings were changed.
   */
  static EditedForm merge(List<EditedForm> concurrent) {
    List<EditedForm> forms =
        concurrent.stream().filter(concurrent.getFirst()::isSameObject).toList();
    EditedForm base =
        forms.stream().filter(form -> form.edits.isEmpty()).findFirst().orElse(forms.getFirst());
    EditedForm merged = new EditedForm(new LinkedHashMap<>(base.settings), new TreeMap<>());
    for (EditedForm form : forms) {
      form.edits.forEach(
          (path, edit) -> {
            if (edit.time > merged.editOf(path).time) {
              merged.edits.put(path, edit);
              merged.settings.compute(path, (_, _) -> form.settings.get(path));
            }
          });
    }
    for (AccessList list : AccessList.values()) {
      merged.applyRemovals(list, forms);
    }
    return merged;
  }

  /**
   * Takes the items that any form has removed out of the winning list. An absent list can allow
   * them, so it gives way to a list that is present.
   */
  private void applyRemovals(AccessList list, List<EditedForm> forms) {
    Predicate<Object> isRemoved =
        item -> {
          String path = list.pathOf(item);
          return forms.stream()
              .filter(form -> form.editOf(path).equals(editOf(path)))
              .noneMatch(form -> list.pathsIn(form.settings).contains(path));
        };
    if (list.itemsIn(settings).stream().anyMatch(isRemoved)) {
      Stream.concat(Stream.of(this), forms.stream())
          .filter(form -> form.settings.containsKey(list.key))
          .findFirst()
          .map(form -> list.itemsIn(form.settings).stream().filter(not(isRemoved)).toList())
          .ifPresent(items -> settings.put(list.key, items));
    }
  }

  /** Returns whether a merge may have discarded one of this form's edits. */
  boolean isOverruledBy(EditedForm merged) {
    return differences(merged)
        .filter(path -> !edits.containsKey(path) || !lacksOnlyRemovedItems(merged, path))
        .anyMatch(
            path -> {
              Edit winner = merged.editOf(path);
              long own = editOf(path).time;
              return edits.isEmpty()
                  || winner.equals(Edit.NONE)
                  || (own != 0 && own != winner.replaced);
            });
  }

  /** Returns whether a path is an access list whose items the merge has kept, unless removed. */
  private boolean lacksOnlyRemovedItems(EditedForm merged, String path) {
    return Stream.of(AccessList.values())
        .filter(list -> list.key.equals(path) && merged.settings.containsKey(path))
        .anyMatch(
            list ->
                list.itemsIn(settings).stream()
                    .filter(not(list.itemsIn(merged.settings)::contains))
                    .map(list::pathOf)
                    .allMatch(item -> merged.editOf(item).time > editOf(item).time));
  }

  boolean isSameObject(EditedForm other) {
    return Objects.equals(Incarnation.of(settings), Incarnation.of(other.settings));
  }

  private Edit editOf(String path) {
    return edits.getOrDefault(path, Edit.NONE);
  }

  private Stream<String> differences(EditedForm other) {
    return Stream.concat(settings.keySet().stream(), other.settings.keySet().stream())
        .filter(path -> !Objects.deepEquals(settings.get(path), other.settings.get(path)));
  }

  private static Set<String> coupledWith(String path) {
    return COUPLED.stream().filter(keys -> keys.contains(path)).findFirst().orElse(Set.of(path));
  }
}
