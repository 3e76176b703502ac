package io.starling.administration;

import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Findings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.ObjectForms;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.Histories;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.settings.UrlSecrets;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The difference between a realm and a document that describes it, and the changes that apply the
 * document.
 *
 * <p>A listed user without a password keeps the current one, so documents without secrets can be
 * applied.
 */
final class RealmDifference {

  /** The maximum number of characters shown of a value. */
  private static final int SHOWN_MAX = 80;

  private static final String HISTORY = "history";
  private static final String GROUPS = "groups";

  static final String ITEM_SHAPE =
      "Difference {action: string, kind: string, name: string, changes?: string, realm?: string}";

  private static final int NAMED_MAX = 20;

  /** An object that stays although the document lacks it. */
  private record Kept(String kind, String name, Role role) {}

  private final @Nullable Realm present;
  private final RealmContent wanted;
  private final Map<String, Group> wantedGroups = new HashMap<>();
  private final Set<String> replaced;
  private final Predicate<Role> prunes;
  private final List<Kept> kept = new ArrayList<>();
  private final List<Map<String, String>> items = new ArrayList<>();
  private final List<User> usersToRemove;
  private final List<Group> groupsToRemove;
  private final List<Grant> grantsToRemove;
  private final List<Source> sourcesToRemove;

  /**
   * Computes the difference.
   *
   * @param present null if the realm does not exist
   * @param prunes selects the roles that lose whatever the document lacks: grants, sources, or the
   *     user or group itself
   * @param replaced users who are deleted before the document's users take their names
   * @param isKept false for transient users, which no document lists
   */
  RealmDifference(
      @Nullable Realm present,
      RealmContent wanted,
      Predicate<Role> prunes,
      Set<String> replaced,
      Predicate<User> isKept) {
    this.present = present;
    this.replaced = replaced;
    this.wanted = wanted.withUsers(wanted.users().stream().map(this::withPassword).toList());
    this.prunes = prunes;
    wanted.groups().forEach(group -> wantedGroups.put(group.name(), group));
    String uri = wanted.definition().uri().text();
    if (present == null) {
      item("add", "realm", uri);
    } else if (!present
        .definition()
        .equals(wanted.definition().withHistories(present.definition().histories()))) {
      item(
          "update",
          "realm",
          uri,
          changes(
              ObjectForms.withRouting(present.definition()),
              ObjectForms.withRouting(wanted.definition())));
    }
    List<HistorySettings> histories =
        present == null ? List.of() : present.definition().histories();
    come(
        HISTORY,
        histories,
        wanted.definition().histories(),
        RealmDifference::nameOf,
        ObjectForms::history);
    Set<String> wantedHistories = Histories.byName(wanted.definition().histories()).keySet();
    histories.stream()
        .map(RealmDifference::nameOf)
        .filter(name -> !wantedHistories.contains(name))
        .forEach(name -> item("remove", HISTORY, name));
    Collection<Group> presentGroups =
        present == null ? List.of() : present.rules().groups().values();
    come("group", presentGroups, wanted.groups(), Group::name, ObjectForms::group);
    replaced.forEach(name -> item("remove", "user", name));
    come(
        "user",
        present == null
            ? List.of()
            : present.users().stream().filter(user -> !replaced.contains(user.username())).toList(),
        this.wanted.users(),
        User::username,
        ObjectForms::user);
    come(
        "grant",
        present == null ? List.of() : present.rules().grants(),
        wanted.grants(),
        RealmDifference::nameOf,
        ObjectForms::grant);
    come(
        "source",
        present == null ? List.of() : present.sources(),
        wanted.sources(),
        RealmDifference::nameOf,
        ObjectForms::source);
    grantsToRemove =
        gone(
            "grant",
            present == null ? List.of() : present.rules().grants(),
            wanted.grants(),
            RealmDifference::nameOf,
            Grant::role);
    sourcesToRemove =
        gone(
            "source",
            present == null ? List.of() : present.sources(),
            wanted.sources(),
            RealmDifference::nameOf,
            Source::who);
    usersToRemove =
        gone(
            "user",
            present == null ? List.of() : present.users().stream().filter(isKept).toList(),
            wanted.users(),
            User::username,
            user -> new Role.OfUser(user.username()));
    groupsToRemove =
        gone(
            "group",
            presentGroups,
            wanted.groups(),
            Group::name,
            group -> new Role.OfGroup(group.name()));
  }

  private User withPassword(User user) {
    User now =
        present == null || replaced.contains(user.username())
            ? null
            : present.user(user.username());
    return now != null && user.passwords().isEmpty() ? user.withPasswords(now.passwords()) : user;
  }

  private static String nameOf(HistorySettings history) {
    return Histories.name(history.match(), history.uri());
  }

  private static String nameOf(Grant grant) {
    return grant.role()
        + " "
        + grant.effect().name().toLowerCase(Locale.ROOT)
        + " "
        + grant.permissions().stream().sorted().collect(Collectors.joining(","))
        + " on "
        + grant.resource();
  }

  private static String nameOf(Source source) {
    Object network = ObjectForms.source(source).get("cidr");
    return source.who()
        + " by "
        + source.method()
        + " from "
        + (network == null ? "everywhere" : network)
        + (source.login() == null ? "" : " on " + source.login().endpoint());
  }

  private <T> void come(
      String kind,
      Collection<T> now,
      List<T> then,
      Function<T, String> name,
      Function<T, Map<String, Object>> form) {
    Map<String, T> byName =
        now.stream().collect(Collectors.toMap(name, one -> one, (first, second) -> first));
    for (T one : then) {
      T before = byName.get(name.apply(one));
      if (before == null) {
        add(kind, name.apply(one), groupsOf(one));
      } else if (!one.equals(before)) {
        item(
            "update",
            kind,
            name.apply(one),
            changes(form.apply(before), form.apply(one))
                + inherited(groupsOf(before), groupsOf(one)));
      }
    }
  }

  private <T> List<T> gone(
      String kind,
      Collection<T> now,
      List<T> then,
      Function<T, String> name,
      Function<T, Role> role) {
    Set<String> names = then.stream().map(name).collect(Collectors.toCollection(HashSet::new));
    List<T> gone = new ArrayList<>();
    for (T one : now) {
      if (names.contains(name.apply(one))) {
        continue;
      }
      if (prunes.test(role.apply(one))) {
        gone.add(one);
        item("remove", kind, name.apply(one));
      } else {
        kept.add(new Kept(kind, name.apply(one), role.apply(one)));
      }
    }
    return gone;
  }

  /** Adds the changed objects to a call's audit entry. Their values can contain secrets. */
  static void record(AdminCall call, List<Map<String, String>> items) {
    call.record("change_count", items.size());
    call.record(
        "changes",
        items.stream()
            .limit(NAMED_MAX)
            .map(it -> it.get("action") + " " + it.get("kind") + " " + it.get("name"))
            .toList());
  }

  private void item(String action, String kind, String name) {
    items.add(Map.of("action", action, "kind", kind, "name", name));
  }

  private void item(String action, String kind, String name, String changes) {
    items.add(Map.of("action", action, "kind", kind, "name", name, "changes", changes));
  }

  private void add(String kind, String name, Set<String> groups) {
    if (groups.isEmpty()) {
      item("add", kind, name);
    } else {
      item("add", kind, name, GROUPS + ": " + new TreeSet<>(groups) + inherited(Set.of(), groups));
    }
  }

  private static Set<String> groupsOf(Object member) {
    return switch (member) {
      case User user -> user.groups();
      case Group group -> group.groups();
      default -> Set.of();
    };
  }

  /** Names the parents that a member gains with its groups; empty if there are none. */
  private String inherited(Set<String> before, Set<String> after) {
    Set<String> gained = new TreeSet<>(Group.withParents(after, this::futureGroup));
    gained.removeAll(after);
    gained.removeAll(Group.withParents(before, this::presentGroup));
    return gained.isEmpty() ? "" : "; inherits: " + gained;
  }

  private @Nullable Group presentGroup(String name) {
    return present == null ? null : present.effectiveGroup(name);
  }

  private @Nullable Group futureGroup(String name) {
    return wantedGroups.containsKey(name) ? wantedGroups.get(name) : presentGroup(name);
  }

  private static String changes(Map<String, Object> before, Map<String, Object> after) {
    Set<String> keys = new TreeSet<>(before.keySet());
    keys.addAll(after.keySet());
    return keys.stream()
        .filter(key -> !Objects.equals(before.get(key), after.get(key)))
        .map(key -> key.equals("password") ? key : key + ": " + change(before, after, key))
        .collect(Collectors.joining("; "));
  }

  private static String change(Map<String, Object> before, Map<String, Object> after, String key) {
    int max = key.equals(GROUPS) ? Integer.MAX_VALUE : SHOWN_MAX; // A cut could hide new access.
    return shown(before.get(key), max) + " -> " + shown(after.get(key), max);
  }

  private static String shown(@Nullable Object value, int max) {
    String text = value == null ? "default" : UrlSecrets.hiddenIn(value.toString());
    return text.length() <= max ? text : text.substring(0, max) + "...";
  }

  /**
   * Returns the changes: {@code action} (add, update, remove), {@code kind}, {@code name}, and for
   * an update {@code changes}, the keys with their old and new values. A new user or group has
   * {@code changes} if it joins groups.
   */
  List<Map<String, String>> items() {
    return items;
  }

  RealmDefinition definition() {
    return wanted.definition();
  }

  Set<String> deletedUsers() {
    Set<String> names = new TreeSet<>(replaced);
    usersToRemove.forEach(user -> names.add(user.username()));
    return names;
  }

  /** Returns the listed users who already have a password, and gain a group or their own grant. */
  Set<String> promotedUsers() {
    if (present == null) {
      return Set.of();
    }
    Set<Grant> existing = new HashSet<>(present.rules().grants());
    Set<Role> granted =
        wanted.grants().stream()
            .filter(grant -> !existing.contains(grant))
            .map(Grant::role)
            .collect(Collectors.toSet());
    Set<String> names = new HashSet<>();
    for (User user : wanted.users()) {
      User stored = present.user(user.username());
      if (stored != null
          && !stored.passwords().isEmpty()
          && (!stored.groups().containsAll(user.groups())
              || granted.contains(new Role.OfUser(user.username())))) {
        names.add(user.username());
      }
    }
    return names;
  }

  /** Call this before {@link #apply}, which ends the memberships. */
  Set<String> removedGroupsOfKeptUsers() {
    Set<String> groups = new TreeSet<>();
    if (present != null && !groupsToRemove.isEmpty()) {
      present.users().stream()
          .filter(user -> !prunes.test(new Role.OfUser(user.username())))
          .forEach(user -> groups.addAll(user.groups()));
      groups.retainAll(groupsToRemove.stream().map(Group::name).collect(Collectors.toSet()));
    }
    return groups;
  }

  /**
   * Counts what stays although the document lacks it, and names the grants and sources. Those of
   * unlisted users and groups come last, so that customers cannot hide a grant that left the file.
   *
   * @param keys the document's keys; a kind for which it has no list is not reported
   */
  List<String> keptWarnings(Set<String> keys) {
    Map<String, Integer> counts = new TreeMap<>();
    Set<Role> unlisted = new HashSet<>();
    List<Kept> rules = new ArrayList<>();
    for (Kept one : kept) {
      boolean isRole = one.kind.equals("user") || one.kind.equals("group");
      if (isRole) {
        unlisted.add(one.role);
      }
      if (keys.contains(one.kind + "s")) {
        counts.merge(one.kind, 1, Integer::sum);
        if (!isRole) {
          rules.add(one);
        }
      }
    }
    counts.remove("group"); // A group matters only through its grants.
    if (counts.isEmpty()) {
      return List.of();
    }
    StringJoiner counted = new StringJoiner(", ");
    counts.forEach((kind, count) -> counted.add(count + " " + kind + (count == 1 ? "" : "s")));
    String keeps = definition().uri() + ": keeps ";
    return Stream.concat(
            Stream.of(
                keeps
                    + counted
                    + " that the document does not list"
                    + (rules.isEmpty()
                        ? ""
                        : "; if it describes the whole realm, use --prune --keep-users")),
            rules.stream()
                .sorted(Comparator.comparing(rule -> unlisted.contains(rule.role)))
                .limit(NAMED_MAX)
                .map(rule -> keeps + "the " + rule.kind + " " + rule.name))
        .toList();
  }

  /** Returns the applied realm's inconsistencies, if the document has unresolved references. */
  List<String> findings(SecurityDirectory directory) {
    return wanted.unresolved().isEmpty()
        ? List.of()
        : Findings.in(realm(directory, wanted.definition().uri()), directory::realm).sentences();
  }

  void apply(SecurityDirectory directory) {
    Uri uri = wanted.definition().uri();
    if (present != null) {
      // First, because the document may reuse their names.
      directory.removeUsers(uri, deletedUsers());
    }
    // In one step, so that a recreated role gets only what the document lists again.
    directory.merge(wanted);
    directory.removeGrants(uri, grantsToRemove);
    if (!sourcesToRemove.isEmpty()) {
      Set<Source> removed = new HashSet<>(sourcesToRemove);
      directory.setSources(
          uri,
          realm(directory, uri).sources().stream()
              .filter(source -> !removed.contains(source))
              .toList());
    }
    directory.removeGroups(uri, groupsToRemove.stream().map(Group::name).toList());
    if (!wanted.unresolved().isEmpty()) {
      // Removing a group also removed the unresolved memberships that use its name.
      directory.merge(wanted);
    }
  }

  private static Realm realm(SecurityDirectory directory, Uri uri) {
    return Objects.requireNonNull(directory.realm(uri));
  }
}
