package io.starling.administration;

import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.document.DocumentProblem;
import io.starling.security.document.ObjectForms;
import io.starling.security.document.RoutingKeys;
import io.starling.security.model.Group;
import io.starling.security.model.Histories;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.User;
import io.starling.wamp.message.Untyped;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A document for an existing realm, merged over the realm's current state. An omitted key keeps its
 * value, and null resets it. Otherwise a document that only adds a user could admit clients that
 * the realm had locked out.
 */
final class PartialDocument {

  private static final String GROUPS = "groups";
  private static final String LIMITS = "limits";
  private static final String ENABLED = "enabled";
  private static final String HISTORIES = "event_history";

  /** Keys that stay without a warning, because keeping them surprises nobody. */
  private static final Set<String> HARMLESS = Set.of("description", "meta", "password");

  /** The maximum number of names in a list, so that a warning stays readable. */
  private static final int NAMES_MAX = 5;

  private final Realm present;
  private final Map<String, ? extends @Nullable Object> document;

  /** For each omitted key that keeps its value, the names of the affected objects. */
  private final Map<String, Set<String>> kept = new TreeMap<>();

  /** Groups that are kept because they have members, although a pruning document lacks them. */
  private final Set<String> needed = new TreeSet<>();

  /** The histories that stay although the document's list lacks them. */
  private final Set<String> unlistedHistories = new TreeSet<>();

  PartialDocument(Realm present, Map<String, ? extends @Nullable Object> document) {
    this.present = present;
    this.document = document;
  }

  /** Returns the realm's settings merged with the document's settings and lists. */
  Map<String, Object> overSettings() {
    Map<String, Object> form = ObjectForms.settings(present.definition());
    Map<String, @Nullable Object> changes = said();
    if (document.get(LIMITS) instanceof Map<?, ?> some) {
      // Limits merge individually: omitted ones stay, and null resets one.
      changes.put(LIMITS, changed(form.get(LIMITS), some));
    }
    if (changes.get(HISTORIES) instanceof List<?> listed) {
      changes.put(HISTORIES, overHistories(listed));
    }
    return ObjectForms.changed(form, changes, "uri");
  }

  /** The listed entries come first, so that an error has the index of its entry. */
  private List<@Nullable Object> overHistories(List<?> listed) {
    HistoryList stored = present.definition().histories();
    Map<String, HistorySettings> unlisted = Histories.byName(stored);
    List<@Nullable Object> all = new ArrayList<>();
    for (Object entry : listed) {
      HistorySettings said = ObjectForms.partialHistory(entry);
      HistorySettings before =
          said == null ? null : unlisted.remove(Histories.name(said.match(), said.uri()));
      all.add(said == null || before == null ? entry : over(before, said, Untyped.dict(entry)));
    }
    unlisted.values().forEach(history -> all.add(ObjectForms.history(history)));
    unlistedHistories.addAll(unlisted.keySet());
    return all;
  }

  private Map<String, Object> over(
      HistorySettings before, HistorySettings said, Map<String, @Nullable Object> entry) {
    Map<String, Object> merged = ObjectForms.changedHistory(before, said, entry);
    Map<String, Object> alone = ObjectForms.history(said);
    merged.forEach(
        (key, value) -> {
          if (!entry.containsKey(key) && !value.equals(alone.get(key))) {
            keep(key, "the history " + Histories.name(said.match(), said.uri()));
          }
        });
    return merged;
  }

  /** Returns a warning about the histories that the document's list lacks; null for none. */
  @Nullable DocumentProblem keptHistories() {
    return unlistedHistories.isEmpty()
        ? null
        : new DocumentProblem(
            present.uri().text(),
            "keeps histories that the document does not list: "
                + some(unlistedHistories)
                + ". To remove them, use the prune option");
  }

  /** Returns the document; for histories, null is an empty list. */
  private Map<String, @Nullable Object> said() {
    Map<String, @Nullable Object> said = new LinkedHashMap<>(document);
    if (said.containsKey(HISTORIES)) {
      said.putIfAbsent(HISTORIES, List.of());
    }
    return said;
  }

  private static Map<String, Object> changed(@Nullable Object limits, Map<?, ?> changes) {
    Map<String, Object> before = ObjectForms.changed(Map.of(), Untyped.dict(limits), "");
    return ObjectForms.changed(before, Untyped.dict(changes), "");
  }

  /** Like {@code overSettings}, but also merges each listed user and group over its stored form. */
  Map<String, Object> overAll() {
    ObjectForms.definition(present.definition()).keySet().stream()
        .filter(key -> !document.containsKey(key) && !HARMLESS.contains(key))
        .forEach(key -> kept.put(key, Set.of()));
    if (present.hasBindingDenials()) {
      kept.remove("binding_denials"); // It is the default.
    }
    Map<String, Object> all = overSettings();
    over(all, "users", "username", name -> form(present.user(name)));
    over(
        all,
        "groups",
        "name",
        name -> {
          var group = present.rules().groups().get(name);
          return group == null ? null : ObjectForms.group(group);
        });
    return all;
  }

  private static @Nullable Map<String, Object> form(@Nullable User user) {
    return user == null ? null : ObjectForms.user(user);
  }

  private void over(
      Map<String, Object> all,
      String list,
      String identity,
      Function<String, @Nullable Map<String, Object>> find) {
    if (!(all.get(list) instanceof List<?> items)) {
      return;
    }
    List<@Nullable Object> laid = new ArrayList<>(items.size());
    for (Object item : items) {
      Map<String, Object> form =
          item instanceof Map<?, ?> said && said.get(identity) instanceof String name
              ? find.apply(name)
              : null;
      if (form == null) {
        laid.add(item);
        continue;
      }
      Map<String, @Nullable Object> changes = Untyped.dict(item);
      form.keySet().stream()
          .filter(key -> !changes.containsKey(key) && !HARMLESS.contains(key))
          .forEach(key -> keep(key, String.valueOf(form.get(identity))));
      laid.add(ObjectForms.changed(form, changes, identity));
    }
    all.put(list, laid);
  }

  private void keep(String key, String name) {
    kept.computeIfAbsent(key, _ -> new TreeSet<>()).add(name);
  }

  /** Returns a warning about what stays although the document omits it; null for none. */
  @Nullable DocumentProblem kept() {
    if (!needed.isEmpty()) {
      return new DocumentProblem(
          present.uri().text(),
          "keeps groups that are not in the document, because they still have members: "
              + some(needed));
    }
    if (kept.isEmpty()) {
      return null;
    }
    List<String> keys = new ArrayList<>();
    kept.forEach((key, names) -> keys.add(names.isEmpty() ? key : key + " of " + some(names)));
    return new DocumentProblem(
        present.uri().text(),
        "these settings are not in the document, and stay unchanged: "
            + String.join("; ", keys)
            + ". To reset one, set it to null; to reset all of them, use the prune option");
  }

  /** Returns a warning about the routing settings that stay, even with pruning; null for none. */
  @Nullable DocumentProblem keptRouting() {
    Set<String> keys = new TreeSet<>(RoutingKeys.write(present.definition().routing()).keySet());
    keys.removeAll(document.keySet());
    return keys.isEmpty()
        ? null
        : new DocumentProblem(
            present.uri().text(),
            "these routing settings are not in the document, and stay unchanged: "
                + String.join(", ", keys)
                + ". To reset one, set it to null");
  }

  static String some(Collection<String> names) {
    String first = String.join(", ", names.stream().limit(NAMES_MAX).toList());
    int more = names.size() - NAMES_MAX;
    return more <= 0 ? first : first + " and " + more + " more";
  }

  /**
   * Returns the document as the realm's complete state, for pruning. Unless it says otherwise,
   * disabled users stay disabled, just as they keep their passwords. The realm keeps its histories
   * and routing settings, which older exports lack. Stored groups stay if the document's users or
   * groups are members.
   */
  Map<String, @Nullable Object> alone(Pruning pruning) {
    RealmDefinition staying =
        present
            .definition()
            .withTrustLevels(levels -> levels.without(pruned(levels.authids().keySet(), pruning)));
    Map<String, @Nullable Object> all = new LinkedHashMap<>(RoutingKeys.write(staying.routing()));
    all.putAll(said());
    if (all.get(HISTORIES) instanceof List<?> listed) {
      all.put(HISTORIES, withMqttDeadLetters(listed));
    }
    if (document.get("users") instanceof List<?> users) {
      all.put("users", users.stream().map(this::withoutReturn).toList());
    }
    addNeededGroups(all);
    return all;
  }

  /**
   * Adds the unlisted histories of MQTT dead letters. Otherwise one bad message from a device would
   * make the next deployment need {@code force}.
   */
  private List<@Nullable Object> withMqttDeadLetters(List<?> listed) {
    Map<String, HistorySettings> unlisted = Histories.byName(present.definition().histories());
    for (Object entry : listed) {
      HistorySettings history = ObjectForms.partialHistory(entry);
      if (history != null) {
        unlisted.remove(Histories.name(history.match(), history.uri()));
      }
    }
    List<@Nullable Object> all = new ArrayList<>(listed);
    unlisted.values().stream()
        .filter(MqttDeadLetters::areIn)
        .forEach(history -> all.add(ObjectForms.history(history)));
    return all;
  }

  /** Returns a warning about pruned users whose trust level the document sets; null for none. */
  @Nullable DocumentProblem keptTrustLevels(Pruning pruning) {
    Set<String> names =
        pruned(Untyped.dict(document.get("trust_levels_by_authid")).keySet(), pruning);
    return names.isEmpty()
        ? null
        : new DocumentProblem(
            present.uri().text(),
            "trust_levels_by_authid still lists "
                + some(names)
                + ", so a new user with such a name can get that level; remove it from the"
                + " document");
  }

  /** Returns those of the names that belong to users who are deleted. */
  private Set<String> pruned(Set<String> names, Pruning pruning) {
    Set<String> pruned = new TreeSet<>(names);
    pruned.removeIf(name -> present.user(name) == null || !pruning.deletesUser(name));
    return pruned;
  }

  private void addNeededGroups(Map<String, @Nullable Object> all) {
    List<@Nullable Object> groups = new ArrayList<>(items(document.get(GROUPS)));
    Set<Object> there = new HashSet<>(items(document.get("unresolved"))); // Never added.
    groups.forEach(group -> there.add(String.valueOf(Untyped.dict(group).get("name"))));
    Deque<Map<String, @Nullable Object>> members = new ArrayDeque<>();
    items(document.get("users")).forEach(user -> members.add(Untyped.dict(user)));
    groups.forEach(group -> members.add(Untyped.dict(group)));
    while (!members.isEmpty()) {
      for (Object item : items(members.remove().get(GROUPS))) {
        String name = String.valueOf(item);
        Group group = inherits(name) ? null : present.rules().groups().get(name);
        if (group != null && there.add(name)) {
          needed.add(name);
          groups.add(ObjectForms.group(group));
          members.add(Untyped.dict(ObjectForms.group(group)));
        }
      }
    }
    if (!needed.isEmpty()) {
      all.put(GROUPS, groups);
    }
  }

  private boolean inherits(String group) {
    Realm prototype = present.prototype();
    return prototype != null && prototype.rules().groups().containsKey(group);
  }

  /** Returns a list, wrapping a single value; empty for null. */
  static List<?> items(@Nullable Object value) {
    return value instanceof List<?> list ? list : value == null ? List.of() : List.of(value);
  }

  private Object withoutReturn(Object item) {
    if (item instanceof Map<?, ?> said
        && !said.containsKey(ENABLED)
        && said.get("username") instanceof String name) {
      User user = present.user(name);
      if (user != null && !user.enabled()) {
        Map<String, @Nullable Object> disabled = Untyped.dict(said);
        disabled.put(ENABLED, false);
        return disabled;
      }
    }
    return item;
  }
}
