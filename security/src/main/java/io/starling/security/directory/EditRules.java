package io.starling.security.directory;

import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Validates an administrator's edits against the present state. An object may keep an inconsistency
 * that a network partition has left, or a user whose group is gone could not be disabled. All
 * methods throw {@link IllegalArgumentException} with the reason for an invalid edit.
 *
 * @param realms finds a realm
 */
record EditRules(Function<Uri, @Nullable Realm> realms) {

  void check(RealmContent content) {
    RealmDefinition definition = content.definition();
    Set<String> unresolved = content.unresolved();
    checkDefinition(definition, unresolved);
    Realm present = realms.apply(definition.uri());
    Realm probe = new Realm(definition, realms);
    Map<String, Group> before = present == null ? Map.of() : present.rules().groups();
    Map<String, Group> groups = new HashMap<>(before);
    content.groups().forEach(group -> groups.put(group.name(), group));
    checkGroups(probe, before, groups, unresolved);
    probe.setRules(new Rules(groups, Rules.NONE.grants()));
    Map<String, User> users = new HashMap<>();
    content.users().forEach(user -> users.put(user.username(), user));
    for (User user : users.values()) {
      checkMemberships(
          probe, present == null ? null : present.user(user.username()), user, unresolved);
    }
    checkNames(present, users, unresolved);
    Predicate<String> isUser =
        name ->
            users.containsKey(name)
                || (present != null && present.user(name) != null)
                || unresolved.contains(name);
    Predicate<String> isGroup =
        name -> probe.effectiveGroup(name) != null || unresolved.contains(name);
    content.grants().forEach(grant -> checkRole(grant.role(), isUser, isGroup));
    content.sources().forEach(source -> checkRole(source.who(), isUser, isGroup));
  }

  private void checkDefinition(RealmDefinition definition, Set<String> unresolved) {
    Realm present = realms.apply(definition.uri());
    RealmDefinition before = present == null ? null : present.definition();
    Uri prototypeUri = definition.prototypeUri();
    if (prototypeUri != null) {
      Realm prototype = realms.apply(prototypeUri);
      require(!definition.prototype(), "a prototype cannot have a prototype");
      require(
          (prototype != null && prototype.definition().prototype())
              || (before != null && Objects.equals(prototypeUri, before.prototypeUri()))
              || unresolved.contains(prototypeUri.text()),
          "there is no prototype " + prototypeUri);
    }
    Uri ssoUri = definition.ssoRealmUri();
    if (ssoUri != null) {
      Realm sso = realms.apply(ssoUri);
      require(
          !definition.ssoRealm(), "a single sign-on realm cannot use another single sign-on realm");
      require(
          (sso != null && sso.definition().ssoRealm())
              || (before != null && Objects.equals(ssoUri, before.ssoRealmUri()))
              || unresolved.contains(ssoUri.text()),
          "there is no single sign-on realm " + ssoUri);
    }
    if (before != null) {
      require(
          !before.prototype() || definition.prototype(),
          "a prototype cannot become an ordinary realm");
      require(
          !before.ssoRealm() || definition.ssoRealm(),
          "a single sign-on realm cannot become an ordinary realm");
      require(
          before.prototypeUri() == null
              || Objects.equals(before.prototypeUri(), definition.prototypeUri()),
          "the prototype of a realm cannot be changed");
    }
  }

  /** Checks that new or changed users do not take other users' names. */
  private static void checkNames(
      @Nullable Realm present, Map<String, User> users, Set<String> unresolved) {
    Map<String, String> owners = new HashMap<>();
    if (present != null) {
      // A user who keeps an alias has priority over one who requests it.
      users.forEach((name, user) -> kept(present, user).forEach(alias -> owners.put(alias, name)));
    }
    users.forEach(
        (name, user) -> {
          User namesake = present == null ? null : present.userByNameOrAlias(name);
          require(
              namesake == null
                  || users.containsKey(namesake.username())
                  || unresolved.contains(name),
              "the name " + name + " is taken");
          Set<String> asked = new HashSet<>(user.aliases());
          asked.removeAll(present == null ? Set.of() : kept(present, user));
          asked.removeAll(unresolved);
          asked.remove(name);
          for (String alias : asked) {
            User owner = present == null ? null : present.userByNameOrAlias(alias);
            require(
                (owner == null || users.containsKey(owner.username()))
                    && !users.containsKey(alias)
                    && owners.putIfAbsent(alias, name) == null,
                "the name " + alias + " is taken");
          }
        });
  }

  /** Returns the aliases that a user has both before and after the edit. */
  private static Set<String> kept(Realm present, User user) {
    User before = present.user(user.username());
    Set<String> kept = new HashSet<>(user.aliases());
    kept.retainAll(before == null ? Set.of() : before.aliases());
    return kept;
  }

  static void checkUser(Realm in, User user) {
    User before = in.user(user.username());
    checkMemberships(in, before, user, Set.of());
    checkFree(in, user.username(), user);
    user.aliases().stream()
        .filter(alias -> before == null || !before.aliases().contains(alias))
        .forEach(alias -> checkFree(in, alias, user));
  }

  private static void checkFree(Realm in, String name, User user) {
    User owner = in.userByNameOrAlias(name);
    require(
        owner == null || owner.username().equals(user.username()),
        "the name " + name + " is taken");
  }

  private static void checkMemberships(
      Realm in, @Nullable User before, User user, Set<String> unresolved) {
    for (String group : user.groups()) {
      require(
          in.effectiveGroup(group) != null
              || (before != null && before.groups().contains(group))
              || unresolved.contains(group),
          "there is no group " + group);
    }
  }

  static void checkRole(Realm in, Role role) {
    checkRole(role, name -> in.user(name) != null, name -> in.effectiveGroup(name) != null);
  }

  private static void checkRole(Role role, Predicate<String> isUser, Predicate<String> isGroup) {
    switch (role) {
      case Role.All _, Role.Anonymous _ -> {}
      case Role.OfUser(String name) -> require(isUser.test(name), "there is no user " + name);
      case Role.OfGroup(String name) -> require(isGroup.test(name), "there is no group " + name);
    }
  }

  /** Checks a new or changed group. */
  static void checkGroup(Realm in, Group group) {
    Map<String, Group> before = in.rules().groups();
    Map<String, Group> groups = new HashMap<>(before);
    groups.put(group.name(), group);
    checkGroups(in, before, groups, Set.of());
  }

  private static void checkGroups(
      Realm in, Map<String, Group> before, Map<String, Group> groups, Set<String> unresolved) {
    Realm prototype = in.prototype();
    for (Group group : groups.values()) {
      Group last = before.get(group.name());
      for (String parent : group.groups()) {
        boolean inherited = prototype != null && prototype.rules().groups().containsKey(parent);
        require(
            !group.name().equals(Group.ANONYMOUS), "the group anonymous cannot join other groups");
        require(!parent.equals(Group.ANONYMOUS), "the group anonymous cannot have members");
        require(
            groups.containsKey(parent)
                || inherited
                || (last != null && last.groups().contains(parent))
                || unresolved.contains(parent),
            "there is no group " + parent);
      }
    }
    Set<String> circle = GroupCycles.among(groups);
    if (!circle.isEmpty()) {
      circle.removeAll(GroupCycles.among(before));
      circle.removeAll(unresolved);
    }
    for (String name : circle) {
      throw new IllegalArgumentException("the group " + name + " would be a member of itself");
    }
  }

  static void checkFree(Uri uri, Collection<Realm> others) {
    for (Realm other : others) {
      RealmDefinition definition = other.definition();
      require(
          !Objects.equals(uri, definition.prototypeUri())
              && !Objects.equals(uri, definition.ssoRealmUri()),
          "the realm " + other + " depends on " + uri);
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
