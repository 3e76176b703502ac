package io.starling.security.authentication;

import io.starling.router.port.Principal;
import io.starling.router.port.Principal.Rights;
import io.starling.security.authorization.Subjects;
import io.starling.security.directory.Realm;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.message.Authrole;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The roles of a session: the groups of its user, or the one group that the client asked for.
 *
 * @param name the {@code authrole} that peers see
 * @param groups the effective groups, or only {@link #ALL} for the user's groups at the time of
 *     each decision
 */
public record Roles(String name, Set<String> groups) {

  /** Stands for all groups of a user, also in {@code authrole} of HELLO. */
  static final String ALL = "all";

  /** Includes Bondy's name for it. */
  private static final Set<String> NAMES_OF_ALL = Set.of(ALL, "default", "");

  /** The authrole of a user without groups, as in Bondy. */
  private static final String NONE = "undefined";

  /** Returns whether a name asks for no role in particular. */
  static boolean isAll(String asked) {
    return NAMES_OF_ALL.contains(asked);
  }

  /**
   * Returns the {@code authrole} that a user's session gets when it is limited to some groups, or
   * to none; null if the user lacks one of them.
   */
  public static @Nullable String authrole(Realm realm, User user, Set<String> limit) {
    Roles roles = of(realm, user, null, limit);
    return roles == null || !roles.groups.containsAll(limit) ? null : roles.name;
  }

  /**
   * Returns the {@code authrole} of an open session, given the groups of its user now. A session
   * that has lost all groups that it logged in with has the authrole of a user without groups.
   *
   * @return null if the session belongs to no user, and so has no groups that could change
   */
  static @Nullable String current(Realm realm, Rights rights) {
    Predicate<String> stillHas;
    if (rights.isVouched()) {
      stillHas = group -> realm.effectiveGroup(group) != null;
    } else {
      User user = realm.user(rights.subject());
      if (user == null || rights.roles().isEmpty() || rights.equals(Rights.ANONYMOUS)) {
        return null;
      }
      if (rights.roles().contains(ALL)) {
        return nameOf(user.groups().stream());
      }
      stillHas = group -> of(realm, user, group) != null;
    }
    return nameOf(rights.roles().stream().filter(stillHas));
  }

  private static String nameOf(Stream<String> groups) {
    String name = Authrole.of(groups.toList());
    return name.isEmpty() ? NONE : name;
  }

  /**
   * Returns the roles of a session whose credential is limited to some groups. Returns null if the
   * requested role is outside the limit, or if the user has left all of these groups.
   *
   * @param limit empty for none
   */
  static @Nullable Roles of(Realm realm, User user, @Nullable String asked, Set<String> limit) {
    if (limit.isEmpty()) {
      return of(realm, user, asked);
    }
    Set<String> held = new HashSet<>(limit);
    held.retainAll(groupsOf(realm, new Role.OfUser(user.username())));
    if (asked == null || isAll(asked)) {
      return held.isEmpty() ? null : new Roles(nameOf(held.stream()), Set.copyOf(held));
    }
    return held.stream().anyMatch(group -> groupsOf(realm, new Role.OfGroup(group)).contains(asked))
        ? new Roles(Authrole.of(asked), Set.of(asked))
        : null;
  }

  /** Returns the groups that a stored user's session has, including inherited groups. */
  public static Set<String> groupsOf(Realm realm, Rights rights) {
    Set<String> ofUser = groupsOf(realm, new Role.OfUser(rights.subject()));
    return rights.roles().contains(ALL)
        ? ofUser
        : rights.roles().stream()
            .filter(ofUser::contains)
            .flatMap(group -> groupsOf(realm, new Role.OfGroup(group)).stream())
            .collect(Collectors.toSet());
  }

  /** Returns the groups that a user has through some roles, or through all if none is named. */
  public static Set<String> groupsWithin(Realm realm, String username, Set<String> roles) {
    return groupsOf(realm, new Rights(username, roles.isEmpty() ? Set.of(ALL) : roles));
  }

  private static Set<String> groupsOf(Realm realm, Role role) {
    Set<String> groups = new HashSet<>();
    for (Role held : Subjects.roles(realm, role)) {
      if (held instanceof Role.OfGroup(String name)) {
        groups.add(name);
      }
    }
    return groups;
  }

  /** Returns the groups that a stored user's session is limited to; empty if it has them all. */
  public static Set<String> limitOf(Rights rights) {
    return rights.roles().contains(ALL) ? Set.of() : rights.roles();
  }

  /**
   * Returns whether a stored user's credential has at least the roles of one of that user's tickets
   * or consumers. The role that its session has asked for does not matter, and a role that the
   * credential names counts even if the user has lost it.
   *
   * @param limit the groups that the ticket or consumer is limited to; empty for none
   */
  public static boolean covers(Realm realm, Principal session, Set<String> limit) {
    Set<String> own = session.roleLimit();
    if (own.isEmpty() || limit.isEmpty()) {
      return own.isEmpty();
    }
    Set<String> held = groupsOf(realm, new Rights(session.authid(), own));
    return limit.stream().allMatch(group -> own.contains(group) || held.contains(group));
  }

  /** Returns the roles of a user, or null when they may not have the one that is asked for. */
  static @Nullable Roles of(Realm realm, User user, @Nullable String asked) {
    if (asked == null || isAll(asked)) {
      return new Roles(nameOf(user.groups().stream()), Set.of(ALL));
    }
    return Subjects.roles(realm, new Role.OfUser(user.username())).contains(new Role.OfGroup(asked))
        ? new Roles(Authrole.of(asked), Set.of(asked))
        : null;
  }
}
