package io.starling.security.document;

import io.starling.security.model.Role;
import io.starling.settings.binding.Location;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which users and groups the names in a document can mean.
 *
 * @param isDefined finds the roles that the document defines or inherits. They take precedence, so
 *     that a user who signs up under a group's name does not make the document ambiguous
 */
record RoleNames(Names users, Names groups, Predicate<Role> isDefined) {

  private static final String USER = "user/";
  private static final String GROUP = "group/";

  RoleNames(Names users, Names groups) {
    this(users, groups, _ -> false);
  }

  /** Reads the roles of a grant. */
  List<Role> roles(Location grant, List<String> names) {
    return grant.convert("roles", names, this::role).stream().distinct().toList();
  }

  private Role role(String name) {
    if (name.equals("all")) {
      return Role.ALL;
    }
    if (name.equals("anonymous")) {
      return Role.ANONYMOUS;
    }
    if (name.startsWith(USER)) {
      return new Role.OfUser(users.existing(name.substring(USER.length())));
    }
    if (name.startsWith(GROUP)) {
      return new Role.OfGroup(groups.existing(name.substring(GROUP.length())));
    }
    boolean isExact = users.has(name) || groups.has(name);
    String user = isExact && !users.has(name) ? null : users.find(name);
    String group = isExact && !groups.has(name) ? null : groups.find(name);
    if (user != null && group != null) {
      List<Role> defined =
          Stream.<Role>of(new Role.OfUser(user), new Role.OfGroup(group))
              .filter(isDefined)
              .toList();
      if (defined.size() == 1) {
        return defined.getFirst();
      }
      throw new IllegalArgumentException(
          "'" + name + "' is both a user and a group; write user/" + name + " or group/" + name);
    }
    if (user != null) {
      return new Role.OfUser(user);
    }
    if (group != null) {
      return new Role.OfGroup(group);
    }
    throw new IllegalArgumentException("no user or group '" + name + "'");
  }

  /** Reads the users that a source applies to. */
  List<Role> readUsers(Location source, List<String> names) {
    return source.convert("usernames", names, this::user).stream().distinct().toList();
  }

  private Role user(String name) {
    return switch (name) {
      case "all" -> Role.ALL;
      case "anonymous" -> Role.ANONYMOUS;
      default -> new Role.OfUser(users.existing(name));
    };
  }
}
