package io.starling.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Combines a room's snapshot and its events into a list of users, without I/O.
 *
 * <p>Threads: one at a time, except for {@link #users}.
 */
final class PresenceList {

  private final Consumer<Consumer<PresenceListener>> listener;
  private final Map<String, PresenceUser> users = new ConcurrentSkipListMap<>();
  private final Map<String, PresenceUser> snapshot = new LinkedHashMap<>();
  private final List<Map<?, ?>> buffered = new ArrayList<>();
  private boolean hasFirstPage;
  private long version;

  PresenceList(Consumer<Consumer<PresenceListener>> listener) {
    this.listener = listener;
  }

  static Object field(Map<?, ?> dictionary, String key) {
    return Objects.requireNonNull(
        dictionary.get(key), () -> "the router's presence data has no field " + key);
  }

  static long number(Map<?, ?> dictionary, String key) {
    return ((Number) field(dictionary, key)).longValue();
  }

  Map<String, PresenceUser> users() {
    return Collections.unmodifiableMap(users);
  }

  /** Discards an unfinished snapshot and its buffered events. The users stay. */
  void reset() {
    snapshot.clear();
    buffered.clear();
    hasFirstPage = false;
  }

  /** Keeps an event that arrives while a snapshot is loading. */
  void buffer(Map<?, ?> event) {
    buffered.add(event);
  }

  /** Adds a page of the snapshot. Returns where the next page begins, or null after the last. */
  @Nullable String addPage(Map<?, ?> page) {
    if (!hasFirstPage) {
      hasFirstPage = true;
      version = number(page, "version");
    }
    PresenceUser.readAll(field(page, "users")).forEach(user -> snapshot.put(user.name(), user));
    return (String) page.get("next");
  }

  /** Replaces the users with the snapshot and its buffered events. Returns false after a gap. */
  boolean finishSnapshot() {
    for (Map<?, ?> event : buffered) {
      if (!apply(event, user -> snapshot.put(user.name(), user), snapshot::remove)) {
        return false;
      }
    }
    users.keySet().stream().filter(name -> !snapshot.containsKey(name)).forEach(this::remove);
    snapshot.values().forEach(this::put);
    reset();
    return true;
  }

  /** Applies a live event. Returns false if an earlier event is missing. */
  boolean apply(Map<?, ?> event) {
    return apply(event, this::put, this::remove);
  }

  private boolean apply(Map<?, ?> event, Consumer<PresenceUser> put, Consumer<String> remove) {
    if (number(event, "previous") > version) {
      return false;
    }
    if (number(event, "version") > version) {
      version = number(event, "version");
      PresenceUser.readAll(field(event, "joined")).forEach(put);
      PresenceUser.readAll(field(event, "updated")).forEach(put);
      ((List<?>) field(event, "left")).forEach(name -> remove.accept((String) name));
    }
    return true;
  }

  private void put(PresenceUser user) {
    PresenceUser before = users.put(user.name(), user);
    if (before == null) {
      listener.accept(each -> each.joined(user));
    } else if (!before.equals(user)) {
      listener.accept(each -> each.updated(user));
    }
  }

  private void remove(String name) {
    PresenceUser before = users.remove(name);
    if (before != null) {
      listener.accept(each -> each.left(before));
    }
  }
}
