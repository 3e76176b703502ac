package io.starling.security.directory;

import io.starling.security.model.Group;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds cycles in group memberships. No single edit creates one, but concurrent edits on different
 * nodes can.
 */
public final class GroupCycles {

  private GroupCycles() {}

  /** Returns the groups that are members of themselves. */
  public static Set<String> among(Map<String, Group> groups) {
    Set<String> left = new TreeSet<>();
    groups.forEach(
        (name, group) -> {
          if (!group.groups().isEmpty()) {
            left.add(name);
          }
        });
    boolean shrinks = !left.isEmpty();
    while (shrinks) {
      // A group without a remaining parent or member is not on a cycle.
      Set<String> reached = new TreeSet<>();
      left.forEach(name -> reached.addAll(parents(groups, name)));
      shrinks =
          left.removeIf(
              name ->
                  !reached.contains(name)
                      || parents(groups, name).stream().noneMatch(left::contains));
    }
    left.removeIf(name -> parents(groups, name).stream().noneMatch(it -> leads(groups, it, name)));
    return left;
  }

  /** Returns whether {@code from} is {@code to}, or a member of it at any depth. */
  public static boolean leads(Map<String, Group> groups, String from, String to) {
    Set<String> seen = new HashSet<>(Set.of(from));
    Deque<String> open = new ArrayDeque<>(seen);
    while (!open.isEmpty() && !seen.contains(to)) {
      for (String parent : parents(groups, open.remove())) {
        if (seen.add(parent)) {
          open.add(parent);
        }
      }
    }
    return seen.contains(to);
  }

  private static Set<String> parents(Map<String, Group> groups, String name) {
    Group group = groups.get(name);
    return group == null ? Set.of() : group.groups();
  }
}
