package io.starling.security.model;

import io.starling.router.port.Quotas;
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
 * A set of users. A group can be a member of other groups, and inherits their grants.
 *
 * @param name unique among the groups of the realm
 * @param groups the groups that this one is a member of; without cycles
 * @param meta free-form data, which the router does not read
 * @param limits the limits of its members, which override the realm's
 */
public record Group(String name, Set<String> groups, Map<String, Object> meta, Quotas limits) {

  /** The group that sets the limits of anonymous sessions. It has no members and no parents. */
  public static final String ANONYMOUS = Role.ANONYMOUS.toString();

  public Group {
    groups = Copies.ofSet(groups);
    meta = Copies.ofMap(meta);
  }

  /** Creates a group without limits. */
  public Group(String name, Set<String> groups, Map<String, Object> meta) {
    this(name, groups, meta, Quotas.NONE);
  }

  /** Returns this group with other parents. */
  public Group withGroups(Set<String> parents) {
    return new Group(name, parents, meta, limits);
  }

  /** Returns a realm's own group, with its unset limits taken from this prototype group. */
  public Group hiddenBy(Group own) {
    return new Group(own.name, own.groups, own.meta, own.limits.over(limits));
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
