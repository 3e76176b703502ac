package io.starling.cli.apply;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The realms of a file that others in it depend upon, without their users and rights: what a node
 * of protocol 11 has to know to compare the others, when it does not have them yet.
 */
final class Dependencies {

  private static final Set<String> LEFT_OUT = Set.of("users", "sources", "grants");

  private final RealmOrder order;
  private final List<Map<String, @Nullable Object>> realms = new ArrayList<>();
  private final List<@Nullable Object> groups = new ArrayList<>();

  Dependencies(RealmOrder order) {
    this.order = order;
  }

  /**
   * Takes a part of a realm.
   *
   * @param isLast whether the realm is complete with it
   */
  void add(Map<String, @Nullable Object> part, boolean isLast) {
    if (part.get("groups") instanceof List<?> some) {
      groups.addAll(some);
    }
    if (isLast) {
      Map<String, @Nullable Object> realm = new LinkedHashMap<>(part);
      realm.keySet().removeAll(LEFT_OUT);
      if (!groups.isEmpty()) {
        realm.put("groups", List.copyOf(groups));
      }
      groups.clear();
      if (order.isNeeded(uri(realm))) {
        realms.add(realm);
      }
    }
  }

  /** Returns the dependencies of a realm, in the order in which they were sent. */
  List<Map<String, @Nullable Object>> of(Map<String, @Nullable Object> realm) {
    Set<String> wanted = order.dependencies(uri(realm));
    return realms.stream().filter(other -> wanted.contains(uri(other))).toList();
  }

  private static String uri(Map<?, ?> realm) {
    return String.valueOf(realm.get("uri"));
  }
}
