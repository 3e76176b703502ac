package io.starling.node.cluster;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.SecretStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Detects a report whose node means another tenant by a realm's name, because one of the two nodes
 * has missed that realm's deletion. The asking node lists the names that it knows to be reused. The
 * answer has the incarnations of those realms, and of the answering node's own reused names.
 *
 * <p>Threads: safe for all.
 *
 * @param current returns, for each existing realm, how often a realm of its name was deleted
 */
record RealmIncarnations(Supplier<Map<String, Long>> current) {

  private static final String KEY = "starling.incarnations";
  private static final String REPORT = "report";

  static RealmIncarnations of(SecurityDirectory directory, SecretStore store) {
    return new RealmIncarnations(
        () -> {
          Map<String, Long> all = new HashMap<>();
          for (Realm realm : directory.realms()) {
            all.put(realm.uri().text(), (long) store.incarnation(realm.uri()));
          }
          return all;
        });
  }

  /** Returns a query that also asks for incarnations. */
  Map<String, Object> addTo(Map<String, Object> query) {
    Map<String, Object> extended = new HashMap<>(query);
    extended.put(KEY, List.copyOf(reusedAnd(Set.of()).keySet()));
    return extended;
  }

  /** Creates a report, with the incarnations from before it if the query asks for them. */
  Object answer(Map<?, ?> query, Function<Map<?, ?>, Object> report) {
    return query.get(KEY) instanceof List<?> asked
        ? Map.of(KEY, reusedAnd(Set.copyOf(asked)), REPORT, report.apply(query))
        : report.apply(query);
  }

  private Map<String, Long> reusedAnd(Set<?> names) {
    Map<String, Long> some = new HashMap<>(current.get());
    some.entrySet().removeIf(realm -> realm.getValue() == 0 && !names.contains(realm.getKey()));
    return some;
  }

  /** Returns whether an answer's node has another incarnation of one of this node's realms. */
  boolean differFrom(Object answer) {
    if (!(answer instanceof Map<?, ?> map && map.get(KEY) instanceof Map<?, ?> theirs)) {
      return false;
    }
    Map<String, Long> ours = theirs.isEmpty() ? Map.of() : current.get();
    return ours.entrySet().stream()
        .anyMatch(
            realm ->
                theirs.get(realm.getKey()) instanceof Number other
                    && other.longValue() != realm.getValue());
  }

  /** Returns the report in an answer. */
  static Object reportOf(Object answer) {
    return answer instanceof Map<?, ?> map && map.containsKey(KEY)
        ? Objects.requireNonNull(map.get(REPORT))
        : answer;
  }
}
