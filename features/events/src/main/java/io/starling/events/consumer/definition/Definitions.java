package io.starling.events.consumer.definition;

import io.starling.events.consumer.definition.Definition.Creator;
import io.starling.events.consumer.progress.FullName;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of all consumers, indexed so that no change and no permission check visits every
 * consumer.
 *
 * <p>Threads: safe for all; locks are held only for map operations.
 */
public final class Definitions {

  private static final class InRealm {
    private final NavigableMap<String, Definition> byName = new TreeMap<>();
    private final Map<Creator, NavigableSet<String>> byCreator = new HashMap<>();

    /** The names of the consumers that protect each procedure, by their creator. */
    private final Map<Uri, Map<Creator, NavigableSet<String>>> protectors = new HashMap<>();
  }

  private final Map<Uri, InRealm> realms = new HashMap<>();
  private final Map<FullName, String> mistakes = new ConcurrentHashMap<>();
  private final AtomicLong protectionVersion = new AtomicLong();

  /** Replaces a consumer's definition, or removes it if the new one is null. */
  public void put(FullName id, @Nullable Definition definition) {
    String mistake = definition == null ? null : definition.document().mistake();
    mistakes.compute(id, (_, _) -> mistake);
    synchronized (this) {
      InRealm realm = realms.computeIfAbsent(id.realm(), _ -> new InRealm());
      Definition before = realm.byName.remove(id.name());
      if (before != null) {
        remove(realm, before);
      }
      if (definition != null) {
        add(realm, definition);
      }
      if (realm.byName.isEmpty()) {
        realms.remove(id.realm());
      }
      if (!protection(before).equals(protection(definition))) {
        protectionVersion.incrementAndGet();
      }
    }
  }

  private static List<Object> protection(@Nullable Definition definition) {
    return definition == null || !definition.protects()
        ? List.of()
        : List.of(definition.document().procedure(), definition.creator());
  }

  private static void add(InRealm realm, Definition definition) {
    realm.byName.put(definition.name(), definition);
    addName(realm.byCreator, definition);
    if (definition.protects()) {
      Uri procedure = definition.document().procedure();
      addName(realm.protectors.computeIfAbsent(procedure, _ -> new HashMap<>()), definition);
    }
  }

  private static void remove(InRealm realm, Definition definition) {
    removeName(realm.byCreator, definition);
    realm.protectors.computeIfPresent(
        definition.document().procedure(),
        (_, names) -> {
          removeName(names, definition);
          return names.isEmpty() ? null : names;
        });
  }

  private static void addName(Map<Creator, NavigableSet<String>> names, Definition definition) {
    names.computeIfAbsent(definition.creator(), _ -> new TreeSet<>()).add(definition.name());
  }

  private static void removeName(Map<Creator, NavigableSet<String>> names, Definition definition) {
    names.computeIfPresent(
        definition.creator(),
        (_, own) -> {
          own.remove(definition.name());
          return own.isEmpty() ? null : own;
        });
  }

  /** Returns a realm's consumers, sorted by name. */
  public synchronized List<Definition> in(Uri realm) {
    InRealm found = realms.get(realm);
    return found == null ? List.of() : List.copyOf(found.byName.values());
  }

  public synchronized List<Definition> createdBy(Uri realm, Creator creator) {
    InRealm found = realms.get(realm);
    NavigableSet<String> names = found == null ? null : found.byCreator.get(creator);
    return found == null || names == null
        ? List.of()
        : names.stream().map(found.byName::get).toList();
  }

  /** Returns the name of a consumer that protects a procedure; null if there is none. */
  public @Nullable String protector(Uri realm, Uri procedure) {
    return protector(realm, procedure, _ -> true, "");
  }

  /**
   * Returns the name of a consumer that protects this consumer's procedure for another creator;
   * null if there is none. Consumers of deleted users are ignored, so they can be taken over.
   */
  public @Nullable String rivalOf(Definition consumer) {
    return protector(
        consumer.realm(),
        consumer.document().procedure(),
        creator -> !creator.equals(consumer.creator()) && creator.kind() != Creator.Kind.REMOVED,
        consumer.name());
  }

  private synchronized @Nullable String protector(
      Uri realm, Uri procedure, Predicate<Creator> counts, String exceptName) {
    InRealm found = realms.get(realm);
    if (found == null) {
      return null;
    }
    for (var names : found.protectors.getOrDefault(procedure, Map.of()).entrySet()) {
      if (counts.test(names.getKey())) {
        for (String name : names.getValue()) {
          if (!name.equals(exceptName)) {
            return name;
          }
        }
      }
    }
    return null;
  }

  /** Returns a number that rises whenever the protection of a procedure changes. */
  long protectionVersion() {
    return protectionVersion.get();
  }

  /** Returns the error of each stored definition that {@code create} would refuse. */
  public Map<FullName, String> mistakes() {
    return mistakes;
  }
}
