package io.starling.security.directory;

import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The grants, sources, trust levels and memberships that are deleted together with some users and
 * groups. A new user or group also starts without them, because another node may have added some
 * for the name while its previous holder was being removed.
 */
record Cascade(
    RealmDefinition definition,
    List<Grant> grants,
    List<Source> sources,
    List<User> members,
    List<Group> parts,
    Set<Role> of) {

  static Cascade of(Realm in, Set<Role> roles) {
    if (roles.isEmpty()) {
      return new Cascade(in.definition(), List.of(), List.of(), List.of(), List.of(), roles);
    }
    Set<String> groups = new HashSet<>();
    for (Role role : roles) {
      // A source's role `anonymous` does not depend on the group of that name.
      if (role instanceof Role.OfGroup(String name) && !name.equals(Group.ANONYMOUS)) {
        groups.add(name);
      }
    }
    return new Cascade(
        in.definition(),
        in.rules().grants().stream().filter(grant -> roles.contains(grant.role())).toList(),
        in.sources().stream()
            .filter(source -> roles.contains(source.who()) || groups.contains(source.role()))
            .toList(),
        groups.isEmpty()
            ? List.of()
            : in.users().stream().filter(user -> isIn(user.groups(), groups)).toList(),
        in.rules().groups().values().stream().filter(it -> isIn(it.groups(), groups)).toList(),
        roles);
  }

  private static boolean isIn(Set<String> memberships, Set<String> groups) {
    return !memberships.isEmpty() && memberships.stream().anyMatch(groups::contains);
  }

  /** Returns the leftovers under the names of the users and groups that an update creates. */
  static Cascade ofNamesakes(Realm in, RealmUpdate update) {
    Set<Role> made = new HashSet<>();
    update
        .users()
        .forEach(
            (name, user) -> {
              if (user != null && in.user(name) == null) {
                made.add(new Role.OfUser(name));
              }
            });
    update
        .groups()
        .forEach(
            (name, group) -> {
              if (group != null && in.effectiveGroup(name) == null) {
                made.add(new Role.OfGroup(name));
              }
            });
    return of(in, made);
  }

  /** Returns a copy that keeps memberships, for a name that another group still has. */
  Cascade withoutMemberships() {
    return new Cascade(definition, grants, sources, List.of(), List.of(), of);
  }

  /** Adds the removals to an update, except for objects that it already changes. */
  void removeBy(RealmUpdate update) {
    removeTrustLevels(update);
    for (Grant grant : grants) {
      if (!update.grants().containsKey(grant)) {
        update.remove(grant);
      }
    }
    for (Source source : sources) {
      if (!update.sources().containsKey(source.place())) {
        update.remove(source);
      }
    }
    for (User member : members) {
      if (!update.users().containsKey(member.username())) {
        update.put(member.withGroups(left(member.groups())));
      }
    }
    for (Group part : parts) {
      if (!update.groups().containsKey(part.name())) {
        update.put(part.withGroups(left(part.groups())));
      }
    }
  }

  /** Only a deletion removes a level, because a level can be set before its user exists. */
  private void removeTrustLevels(RealmUpdate update) {
    List<String> deleted =
        update.users().keySet().stream().filter(name -> update.users().get(name) == null).toList();
    if (!deleted.isEmpty() && update.definition() == null) {
      update.define(definition.withTrustLevels(levels -> levels.without(deleted)));
    }
  }

  private Set<String> left(Set<String> groups) {
    Set<String> left = new HashSet<>(groups);
    left.removeIf(name -> of.contains(new Role.OfGroup(name)));
    return left;
  }
}
