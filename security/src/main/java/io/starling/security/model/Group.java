package io.starling.security.model;

import io.starling.wamp.message.Copies;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A set of users, which may itself be a member of other groups and so have their grants too.
 *
 * @param name unique among the groups of the realm
 * @param groups the groups that this one is a member of; without cycles
 * @param meta what people keep with it; the router does not read it
 */
public record Group(String name, Set<String> groups, Map<String, Object> meta) {

  /** Copies its arguments. */
  public Group {
    groups = Copies.ofSet(groups);
    meta = Copies.ofMap(meta);
  }

  /** Returns some names together with their groups' parents, at any depth. */
  public static Set<String> withParents(
      Collection<String> names, Function<String, @Nullable Group> byName) {
    Set<String> all = new HashSet<>(names);
    Deque<String> open = new ArrayDeque<>(all);
    while (!open.isEmpty()) {
      Group group = byName.apply(open.remove());
      if (group != null) {
        group.groups.stream().filter(all::add).forEach(open::add);
      }
    }
    return all;
  }
}
