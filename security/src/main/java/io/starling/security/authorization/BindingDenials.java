package io.starling.security.authorization;

import io.starling.router.port.Principal.Rights;
import io.starling.security.directory.Realm;
import io.starling.security.model.Group;
import io.starling.security.model.User;
import io.starling.wamp.message.Copies;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The groups that a session has <i>declined</i> by choosing roles. Their denials and exclusions
 * still apply to it, unless the realm has {@code binding_denials: false}.
 *
 * <p>The realm does not know an external user's groups. Their session therefore has each declined
 * group as a role with a prefix that no group can have, and tasks, testaments and cookies store it
 * with the other roles.
 */
public final class BindingDenials {

  private static final String DECLINED = "denials_of/";

  private BindingDenials() {}

  /** Returns the roles of an external user who has some roles, and chooses only a part of them. */
  public static Set<String> choose(Realm realm, Set<String> held, Set<String> chosen) {
    Set<String> roles = new HashSet<>(chosen);
    if (realm.hasBindingDenials()) {
      for (String role : held) {
        if (!chosen.contains(role)) {
          roles.add(role.startsWith(DECLINED) ? role : DECLINED + role);
        }
      }
    }
    return roles;
  }

  /** Returns an external user's roles without the declined ones. */
  public static List<String> chosen(Collection<String> roles) {
    return roles.stream().filter(role -> !role.startsWith(DECLINED)).toList();
  }

  /** Returns a session's current {@code Principal.bindingGroups}. */
  public static Set<String> groups(Realm realm, Rights rights) {
    return realm.hasBindingDenials()
        ? Copies.ofSet(Group.withParents(held(realm, rights), realm::effectiveGroup))
        : Set.of();
  }

  /** Returns the user's own groups, both chosen and declined. */
  static Collection<String> held(Realm realm, Rights rights) {
    if (rights.isVouched()) {
      return rights.roles().stream()
          .map(role -> role.startsWith(DECLINED) ? role.substring(DECLINED.length()) : role)
          .toList();
    }
    User user = realm.user(rights.subject());
    return user == null || rights.roles().isEmpty() ? Set.of() : user.groups();
  }

  /** Returns the declined groups that bind a session now, without their parents. */
  static Set<String> declined(Realm realm, Rights rights) {
    if (!realm.hasBindingDenials()) {
      return Set.of();
    }
    Set<String> roles = rights.roles();
    if (rights.isVouched()) {
      return roles.stream()
          .filter(role -> role.startsWith(DECLINED))
          .map(role -> role.substring(DECLINED.length()))
          .collect(Collectors.toUnmodifiableSet());
    }
    User user = realm.user(rights.subject());
    return user == null || roles.isEmpty() || roles.contains(Subjects.ALL_GROUPS)
        ? Set.of()
        : user.groups().stream()
            .filter(group -> !roles.contains(group))
            .collect(Collectors.toUnmodifiableSet());
  }
}
