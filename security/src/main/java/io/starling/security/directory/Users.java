package io.starling.security.directory;

import io.starling.security.model.User;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The users of a realm, indexed by name, alias and key. An instance can overlay another one, whose
 * changed users it hides.
 *
 * <p>Threads: read by all, written by one at a time.
 */
final class Users {

  private final @Nullable Users under;
  private final Set<String> hidden = ConcurrentHashMap.newKeySet();
  private final ConcurrentSkipListMap<String, User> byName = new ConcurrentSkipListMap<>();
  private final Map<String, Set<String>> namesByAlias = new ConcurrentHashMap<>();
  private final Map<String, Set<String>> namesByKey = new ConcurrentHashMap<>();

  /**
   * Creates an index.
   *
   * @param under the users to overlay; null for none
   */
  Users(@Nullable Users under) {
    this.under = under;
  }

  @Nullable User get(String username) {
    User own = byName.get(username);
    return own != null || under == null || hidden.contains(username) ? own : under.get(username);
  }

  /** Returns the user with an alias; null if there is none, or several. */
  @Nullable User byAlias(String alias) {
    Set<String> names = names(users -> users.namesByAlias, alias);
    return names.size() == 1 ? get(names.iterator().next()) : null;
  }

  /** Returns the user with a key; the first by name if there are several. */
  @Nullable User byKey(String publicKeyHex) {
    Set<String> names = names(users -> users.namesByKey, publicKeyHex);
    return names.isEmpty() ? null : get(Collections.min(names));
  }

  private Set<String> names(Function<Users, Map<String, Set<String>>> index, String key) {
    Set<String> own = index.apply(this).getOrDefault(key, Set.of());
    if (under == null) {
      return own;
    }
    Set<String> all = new HashSet<>(under.names(index, key));
    all.removeAll(hidden);
    all.addAll(own);
    return all;
  }

  /** Returns the users whose names sort after a name, in order. */
  Collection<User> behind(String name) {
    if (under == null) {
      return Collections.unmodifiableCollection(byName.tailMap(name, false).values());
    }
    Map<String, User> all = new TreeMap<>();
    under.behind(name).forEach(user -> all.put(user.username(), user));
    all.keySet().removeAll(hidden);
    all.putAll(byName.tailMap(name, false));
    return Collections.unmodifiableCollection(all.values());
  }

  /** Puts a user, or removes it if null. Returns the previous user. */
  @Nullable User set(String username, @Nullable User user) {
    User before = get(username);
    User own = user == null ? byName.remove(username) : byName.put(username, user);
    if (under != null) {
      hidden.add(username);
    }
    if (own != null) {
      own.aliases().forEach(alias -> remove(namesByAlias, alias, username));
      own.authorizedKeys().forEach(key -> remove(namesByKey, key, username));
    }
    if (user != null) {
      user.aliases().forEach(alias -> add(namesByAlias, alias, username));
      user.authorizedKeys().forEach(key -> add(namesByKey, key, username));
    }
    return before;
  }

  private static void add(Map<String, Set<String>> index, String key, String username) {
    index.merge(
        key,
        Set.of(username),
        (some, more) -> {
          Set<String> all = new HashSet<>(some);
          all.addAll(more);
          return Set.copyOf(all);
        });
  }

  private static void remove(Map<String, Set<String>> index, String key, String username) {
    index.computeIfPresent(
        key,
        (_, some) -> {
          Set<String> rest = new HashSet<>(some);
          rest.remove(username);
          return rest.isEmpty() ? null : Set.copyOf(rest);
        });
  }
}
