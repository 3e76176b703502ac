package io.starling.security.directory;

import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A set of changes to a realm's objects. Edits produce updates, and updates are converted to and
 * from store transactions.
 *
 * <pre>{@code
 * new RealmUpdate(realm).put(User.of("ada")).removeUser("bob").put(grant)
 * }</pre>
 *
 * <p>Threads: confined to one until it is passed on, and not modified afterwards.
 */
public final class RealmUpdate {

  private final Uri realm;
  private @Nullable RealmDefinition definition;
  private final Map<String, @Nullable User> users = new LinkedHashMap<>();
  private final Set<String> restated = new HashSet<>();
  private final Map<String, @Nullable Group> groups = new LinkedHashMap<>();
  private final Map<Grant, Boolean> grants = new LinkedHashMap<>();
  private final Map<Source.Place, @Nullable Source> sources = new LinkedHashMap<>();

  /** Creates an empty update. */
  public RealmUpdate(Uri realm) {
    this.realm = realm;
  }

  /** Creates an update that defines a realm and puts all of its content. */
  static RealmUpdate of(RealmContent content) {
    RealmUpdate update = new RealmUpdate(content.definition().uri()).define(content.definition());
    content.groups().forEach(update::put);
    content.users().forEach(update::put);
    content.grants().forEach(update::put);
    content.sources().forEach(update::put);
    return update;
  }

  /** Sets the realm's definition. */
  public RealmUpdate define(RealmDefinition said) {
    definition = said;
    return this;
  }

  /** Adds or replaces a user. */
  public RealmUpdate put(User user) {
    users.put(user.username(), user);
    return this;
  }

  /** Puts a user with new records of the same password. */
  public RealmUpdate restate(User user) {
    restated.add(user.username());
    return put(user);
  }

  /** Removes a user. */
  public RealmUpdate removeUser(String username) {
    users.put(username, null);
    return this;
  }

  /** Adds or replaces a group. */
  public RealmUpdate put(Group group) {
    groups.put(group.name(), group);
    return this;
  }

  /** Removes a group. */
  public RealmUpdate removeGroup(String name) {
    groups.put(name, null);
    return this;
  }

  /** Adds a grant. */
  public RealmUpdate put(Grant grant) {
    grants.put(grant, true);
    return this;
  }

  /** Removes a grant. */
  public RealmUpdate remove(Grant grant) {
    grants.put(grant, false);
    return this;
  }

  /** Adds a source, or replaces the one for the same users, network and method. */
  public RealmUpdate put(Source source) {
    sources.put(source.place(), source);
    return this;
  }

  /** Removes a source. */
  public RealmUpdate remove(Source source) {
    sources.put(source.place(), null);
    return this;
  }

  public Uri realm() {
    return realm;
  }

  /** Returns the new definition; null if it is unchanged. */
  public @Nullable RealmDefinition definition() {
    return definition;
  }

  /** Returns the changed users by name, with null for a removal. */
  public Map<String, @Nullable User> users() {
    return users;
  }

  /** Returns whether a user's new records are for the same password. */
  public boolean restates(String username) {
    return restated.contains(username);
  }

  /** Returns the changed groups by name, with null for a removal. */
  public Map<String, @Nullable Group> groups() {
    return groups;
  }

  /** Returns the changed grants: true if added, false if removed. */
  public Map<Grant, Boolean> grants() {
    return grants;
  }

  /** Returns the changed sources, with null for a removal. */
  public Map<Source.Place, @Nullable Source> sources() {
    return sources;
  }

  boolean isEmpty() {
    return definition == null
        && users.isEmpty()
        && groups.isEmpty()
        && grants.isEmpty()
        && sources.isEmpty();
  }

  /** Returns the part of this update that differs from a realm. */
  RealmUpdate against(Realm present) {
    RealmUpdate news = new RealmUpdate(realm);
    if (definition != null && !definition.equals(present.definition())) {
      news.definition = definition;
    }
    users.forEach(
        (name, user) -> {
          if (!Objects.equals(user, present.user(name))) {
            news.users.put(name, user);
          }
        });
    news.restated.addAll(restated);
    keepNews(groups, present.rules().groups(), news.groups);
    if (!grants.isEmpty()) {
      Set<Grant> granted = new HashSet<>(present.rules().grants());
      grants.forEach(
          (grant, comes) -> {
            if (comes != granted.contains(grant)) {
              news.grants.put(grant, comes);
            }
          });
    }
    if (!sources.isEmpty()) {
      keepNews(sources, byPlace(present.sources()), news.sources);
    }
    return news;
  }

  private static <K, V> void keepNews(
      Map<K, @Nullable V> changes, Map<K, V> present, Map<K, @Nullable V> news) {
    changes.forEach(
        (key, value) -> {
          if (!Objects.equals(value, present.get(key))) {
            news.put(key, value);
          }
        });
  }

  private static Map<Source.Place, Source> byPlace(List<Source> sources) {
    Map<Source.Place, Source> all = new LinkedHashMap<>();
    sources.forEach(source -> all.put(source.place(), source));
    return all;
  }

  /** Applies this update, which must have only real differences, and returns the change events. */
  List<Change> applyTo(Realm present) {
    List<Change> changes = new ArrayList<>();
    if (definition != null) {
      present.define(definition);
      changes.add(new Change.DefinitionChanged(realm));
    }
    if (!groups.isEmpty() || !grants.isEmpty()) {
      Set<Grant> granted = new LinkedHashSet<>(present.rules().grants());
      grants.forEach(
          (grant, comes) -> {
            if (comes) {
              granted.add(grant);
            } else {
              granted.remove(grant);
            }
          });
      present.setRules(new Rules(over(present.rules().groups(), groups), List.copyOf(granted)));
      changes.add(new Change.RulesChanged(realm));
    }
    if (!sources.isEmpty()) {
      present.setSources(List.copyOf(over(byPlace(present.sources()), sources).values()));
      changes.add(new Change.SourcesChanged(realm));
    }
    users.forEach(
        (name, user) ->
            changes.add(
                new Change.UserChanged(
                    realm, name, present.setUser(name, user), user, restated.contains(name))));
    return changes;
  }

  private static <K, V> Map<K, V> over(Map<K, V> present, Map<K, @Nullable V> changes) {
    Map<K, V> all = new LinkedHashMap<>(present);
    changes.forEach(
        (key, value) -> {
          if (value == null) {
            all.remove(key);
          } else {
            all.put(key, value);
          }
        });
    return all;
  }
}
