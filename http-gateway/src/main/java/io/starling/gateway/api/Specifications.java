package io.starling.gateway.api;

import io.starling.documents.Findings;
import io.starling.gateway.api.PathClaims.Taken;
import io.starling.gateway.api.SpecificationReader.Surroundings;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The specifications that are served. Each is an entry of the store.
 *
 * <p>Threads: safe for all. Requests read a table that is replaced as a whole, so those under way
 * end as they began.
 */
final class Specifications {

  /**
   * What came of loading.
   *
   * @param realms of the specifications
   * @param ids of the specifications
   * @param answer for the caller
   */
  record Loaded(List<Uri> realms, List<String> ids, Object answer) {}

  private static final Logger LOG = LoggerFactory.getLogger(Specifications.class);
  private static final String KIND = "api-specification";

  /** The key that says which paths of an API others serve. */
  static final String REFUSED = "refused";

  private record State(Map<Specification.Key, Specification> all, PathClaims claims) {
    private State(Map<Specification.Key, Specification> all) {
      this(all, PathClaims.of(all.values()));
    }

    /**
     * Returns the one with an id, the first one that was loaded; null when there is none in a
     * scope.
     */
    private @Nullable Specification find(String id, Scope scope) {
      return of(id, scope).min(Comparator.comparing(Specification::since)).orElse(null);
    }

    private Stream<Specification> of(String id, Scope scope) {
      return all.values().stream().filter(it -> it.id().equals(id) && scope.contains(it.realm()));
    }
  }

  private final SecretStore store;
  private final Surroundings surroundings;
  private final InstantSource clock;

  /** What is being loaded, by its text in the store, so that it is not read twice. */
  private final Map<String, Specification> loading = new ConcurrentHashMap<>();

  private volatile State state = new State(Map.of());

  /** Serves what a store has, whichever node has written it. */
  Specifications(SecretStore store, Surroundings surroundings, InstantSource clock) {
    this.store = store;
    this.surroundings = surroundings;
    this.clock = clock;
    store.follow(KIND, this::take);
  }

  private synchronized void take(List<SecretStore.Kept> together) {
    Map<Specification.Key, Specification> all = new LinkedHashMap<>(state.all);
    for (SecretStore.Kept kept : together) {
      SecretStore.Entry before = kept.before();
      SecretStore.Entry after = kept.after();
      if (after != null) {
        Specification read = read(after);
        if (read != null) {
          all.put(read.key(), read);
        }
      } else if (before != null) {
        all.remove(new Specification.Key(before.id(), before.realm()));
      }
    }
    State before = state;
    state = new State(all);
    all.keySet().forEach(key -> warnOfRefused(key, before.claims.refused(key)));
  }

  private void warnOfRefused(Specification.Key key, List<Taken> before) {
    List<String> refused = told(state.claims.refused(key), Scope.NODE);
    if (!refused.isEmpty() && !refused.equals(told(before, Scope.NODE))) {
      LOG.atWarn()
          .addKeyValue("specification", key.id())
          .addKeyValue("realm", key.realm())
          .addKeyValue("refused", String.join("; ", refused))
          .log("an API is only partly served: it conflicts with APIs loaded earlier");
    }
  }

  private @Nullable Specification read(SecretStore.Entry entry) {
    Specification known = loading.get(entry.value());
    if (known != null) {
      return known;
    }
    Findings findings = Findings.ofStored();
    KeptApi kept = KeptApi.of(entry.value());
    Specification read =
        new SpecificationReader(Surroundings.unknown(path -> false), findings)
            .read(kept.document(), "");
    if (read == null) {
      LOG.atWarn()
          .addKeyValue("specification", entry.id())
          .addKeyValue("faults", String.join("; ", findings.faults("")))
          .log("a stored API cannot be served");
      return null;
    }
    return read.keptAs(entry.value(), kept.since());
  }

  /** Returns what requests are matched with. */
  PathTable table() {
    return state.claims.table();
  }

  /** Returns the ids of what is served. */
  Set<String> ids() {
    return state.all.keySet().stream()
        .map(Specification.Key::id)
        .collect(Collectors.toUnmodifiableSet());
  }

  // ---------------------------------------------------------------------------- administration

  /**
   * Reads specifications and serves them, all or none.
   *
   * @param document one or a list of them, as values or as text
   * @param scope the realms that the caller may load for; they learn nothing of others
   * @param isStrict whether what is not known is a fault
   * @throws IllegalArgumentException with all faults
   */
  Loaded load(@Nullable Object document, Scope scope, boolean isStrict) {
    ParsedDocument parsedDocument = ParsedDocument.of(document, seenBy(scope));
    for (Specification read : parsedDocument.specifications()) {
      if (!scope.contains(read.realm())) {
        throw new IllegalArgumentException(
            "the API "
                + read.id()
                + " belongs to the realm "
                + read.realm()
                + ", which you may not administer");
      }
    }
    if (isStrict && !parsedDocument.warnings().isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", parsedDocument.warnings()));
    }
    return serve(parsedDocument, scope);
  }

  /**
   * Reads a file of the configuration and serves it. A value that fails its own requests alone is
   * no fault, since earlier versions took it: the node has to start after an upgrade.
   *
   * @return warnings
   * @throws IllegalArgumentException with all faults
   */
  List<String> loadFile(String text) {
    ParsedDocument parsedDocument = ParsedDocument.of(text, seenBy(Scope.NODE), Findings.ofFile());
    serve(parsedDocument, Scope.NODE);
    return parsedDocument.warnings();
  }

  private Loaded serve(ParsedDocument parsedDocument, Scope scope) {
    State before = state;
    Map<String, Specification> added = new LinkedHashMap<>();
    for (Specification read : parsedDocument.specifications()) {
      Specification older = before.all.get(read.key());
      Instant since = older == null ? clock.instant() : older.since();
      String text = new KeptApi(since, read.document().get()).text();
      added.put(text, read.keptAs(text, since));
    }
    loading.putAll(added);
    try {
      store.change(writing -> keep(writing, added, scope));
    } finally {
      loading.keySet().removeAll(added.keySet());
    }
    List<Object> answers = new ArrayList<>();
    for (Specification read : parsedDocument.specifications()) {
      Map<String, Object> answer = new LinkedHashMap<>();
      answer.put("id", read.id());
      answer.put("warnings", parsedDocument.warnings());
      answers.add(answer);
    }
    return new Loaded(
        parsedDocument.specifications().stream().map(Specification::realm).toList(),
        parsedDocument.specifications().stream().map(Specification::id).toList(),
        parsedDocument.isList() ? answers : answers.getFirst());
  }

  /**
   * Returns what a caller may know of the node: realms that they do not administer look all the
   * same.
   */
  private Surroundings seenBy(Scope scope) {
    return new Surroundings() {
      @Override
      public @Nullable Uri realm(Uri name) {
        Uri found = surroundings.realm(name);
        return found != null && scope.contains(found) ? found : scope.contains(name) ? null : name;
      }

      @Override
      public boolean isTaken(String path) {
        return surroundings.isTaken(path);
      }
    };
  }

  private boolean keep(SecretStore.Writing writing, Map<String, Specification> added, Scope scope) {
    State present = state;
    Set<Specification.Key> replaced = new HashSet<>();
    added.forEach(
        (text, read) -> {
          replaced.add(read.key());
          for (Specification moved : movedTo(read, present, scope)) {
            replaced.add(moved.key());
            writing.remove(moved.realm(), KIND, moved.id());
          }
          writing.put(new SecretStore.Entry(read.realm(), KIND, read.id(), text, null));
        });
    PathClaims claims = present.claims.without(replaced);
    if (!scope.hasAllPaths()) {
      refuse(added.values().stream().flatMap(read -> withoutWord(read, present.claims)));
    }
    refuse(
        added.values().stream()
            .flatMap(read -> claims.add(read).stream())
            .map(taken -> taken.told(scope)));
    return true;
  }

  private static void refuse(Stream<String> faults) {
    List<String> first = faults.limit(20).toList();
    if (!first.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", first));
    }
  }

  /**
   * Returns those of other realms that have the id and paths of an API: it has got another realm.
   */
  private static List<Specification> movedTo(Specification read, State present, Scope scope) {
    return present
        .of(read.id(), scope)
        .filter(other -> !other.realm().equals(read.realm()))
        .filter(other -> !PathClaims.of(List.of(other)).add(read).isEmpty())
        .toList();
  }

  /**
   * Returns the paths that may leave nothing to other realms, but for those that an API has
   * already.
   */
  private static Stream<String> withoutWord(Specification read, PathClaims present) {
    return read.places().stream()
        .map(PathTable.Place::pattern)
        .filter(path -> !path.beginsWithWord())
        .filter(path -> !read.hosts().stream().allMatch(it -> present.has(read.key(), it, path)))
        .map(
            path ->
                "the path "
                    + path
                    + " has to begin with a word, such as /shop; only administrators of the master"
                    + " realm may load others");
  }

  private static List<String> told(List<Taken> taken, Scope scope) {
    return taken.stream().map(path -> path.told(scope)).toList();
  }

  /** Returns all specifications of some realms as they were loaded, in order of their ids. */
  List<Map<String, @Nullable Object>> list(Scope scope) {
    State present = state;
    return present.all.values().stream()
        .filter(specification -> scope.contains(specification.realm()))
        .sorted(Comparator.comparing(Specification::id).thenComparing(Specification::since))
        .map(specification -> told(specification, present.claims, scope))
        .toList();
  }

  /** Returns one as it was loaded; null when there is none in these realms. */
  @Nullable Map<String, @Nullable Object> get(String id, Scope scope) {
    State present = state;
    Specification found = present.find(id, scope);
    return found == null ? null : told(found, present.claims, scope);
  }

  /** Returns a document as it was loaded, with the paths that others serve, if there are any. */
  private static Map<String, @Nullable Object> told(
      Specification specification, PathClaims claims, Scope scope) {
    List<String> refused = told(claims.refused(specification.key()), scope);
    if (refused.isEmpty()) {
      return specification.document().get();
    }
    Map<String, @Nullable Object> document = new LinkedHashMap<>(specification.document().get());
    document.put(REFUSED, refused);
    return document;
  }

  /** Describes one as OpenAPI has it; null when there is none in these realms. */
  @Nullable Object openApi(String id, Scope scope) {
    Specification found = state.find(id, scope);
    return found == null ? null : OpenApi.of(found, surroundings::description);
  }

  /**
   * Serves one no longer; false when there is none in these realms.
   *
   * @throws IllegalArgumentException when several of them have one
   */
  boolean delete(String id, Scope scope) {
    return store.change(
        writing -> {
          List<Specification> found = state.of(id, scope).toList();
          if (found.size() > 1) {
            throw new IllegalArgumentException(
                "say of which realm: "
                    + found.stream()
                        .map(it -> it.realm().text())
                        .sorted()
                        .collect(Collectors.joining(", ")));
          }
          found.forEach(it -> writing.remove(it.realm(), KIND, id));
          return !found.isEmpty();
        });
  }

  /** A realm is gone, and with it what is kept of it. */
  synchronized void forget(Uri realm) {
    Map<Specification.Key, Specification> rest = new LinkedHashMap<>(state.all);
    if (rest.keySet().removeIf(key -> key.realm().equals(realm))) {
      state = new State(rest);
    }
  }
}
