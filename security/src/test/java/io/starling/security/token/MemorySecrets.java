package io.starling.security.token;

import io.starling.security.directory.Change;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps secrets in memory: they are gone with the process.
 *
 * <p>Threads: safe for all.
 */
public final class MemorySecrets implements SecretStore {

  private record Name(Uri realm, String kind, String id) {}

  private final SecurityDirectory directory;
  private final Map<String, List<Follower>> followers = new ConcurrentHashMap<>();
  private final Map<Name, Entry> entries = new LinkedHashMap<>();
  private @Nullable Map<Name, @Nullable Entry> present;

  /** Makes a store that has nothing, beside a directory. */
  public MemorySecrets(SecurityDirectory directory) {
    this.directory = directory;
    directory.onChange(
        change -> {
          if (change instanceof Change.RealmRemoved(Uri realm)) {
            change(writing -> forget(writing, realm));
          }
        });
  }

  private boolean forget(Writing writing, Uri realm) {
    List.copyOf(entries.keySet()).stream()
        .filter(name -> name.realm.equals(realm))
        .forEach(name -> writing.remove(realm, name.kind, name.id));
    return true;
  }

  /** Returns what is kept of a kind. */
  public synchronized Collection<Entry> all(String kind) {
    return entries.values().stream().filter(entry -> entry.kind().equals(kind)).toList();
  }

  @Override
  public synchronized @Nullable Entry find(Uri realm, String kind, String id) {
    return entries.get(new Name(realm, kind, id));
  }

  @Override
  public synchronized void follow(String kind, Follower follower) {
    followers.computeIfAbsent(kind, _ -> new CopyOnWriteArrayList<>()).add(follower);
    follower.changed(all(kind).stream().map(entry -> new Kept(null, entry)).toList());
  }

  @Override
  public void alongWith(BiConsumer<Change, Writing> consequence) {
    directory.onChange(
        change ->
            change(
                writing -> {
                  consequence.accept(change, writing);
                  return true;
                }));
  }

  @Override
  public synchronized <T extends @Nullable Object> T change(Function<Writing, T> change) {
    Map<Name, @Nullable Entry> outer = present;
    Map<Name, @Nullable Entry> changes = outer == null ? new LinkedHashMap<>() : outer;
    present = changes;
    T result;
    try {
      result =
          change.apply(
              new Writing() {
                @Override
                public void put(Entry entry) {
                  changes.put(new Name(entry.realm(), entry.kind(), entry.id()), entry);
                }

                @Override
                public void remove(Uri realm, String kind, String id) {
                  changes.put(new Name(realm, kind, id), null);
                }
              });
    } finally {
      present = outer;
    }
    if (outer == null) {
      keep(changes);
    }
    return result;
  }

  private void keep(Map<Name, @Nullable Entry> changes) {
    Map<String, List<Kept>> told = new LinkedHashMap<>();
    changes.forEach(
        (name, after) -> {
          Entry before = after == null ? entries.remove(name) : entries.put(name, after);
          if (!Objects.equals(before, after)) {
            told.computeIfAbsent(name.kind, _ -> new ArrayList<>()).add(new Kept(before, after));
          }
        });
    told.forEach(
        (kind, together) ->
            followers.getOrDefault(kind, List.of()).forEach(it -> it.changed(together)));
  }
}
