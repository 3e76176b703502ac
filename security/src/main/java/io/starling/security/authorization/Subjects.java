package io.starling.security.authorization;

import io.starling.router.port.Access;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.port.DynamicAuthorizer;
import io.starling.router.port.PresenceUris;
import io.starling.router.port.Principal.Rights;
import io.starling.router.port.Quotas;
import io.starling.security.directory.Realm;
import io.starling.security.directory.Rules;
import io.starling.security.model.Group;
import io.starling.security.model.Permission;
import io.starling.security.model.Placeholders;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Resolves a session's rights to its roles and permissions in a realm. */
public final class Subjects {

  /** The session role that stands for all of the user's groups. */
  static final String ALL_GROUPS = "all";

  private Subjects() {}

  /** Returns what a session may do in a realm, or null when nothing is allowed to it. */
  public static Policy.@Nullable Subject of(Realm realm, Rights rights) {
    return of(realm, policy(realm), rights);
  }

  /** Builds a realm's current policy. */
  public static Policy policy(Realm realm) {
    Rules rules = realm.effectiveRules();
    return new Policy(rules.groups().values(), rules.grants(), realm.grantPrecedence());
  }

  /**
   * Explains why a request is allowed or refused.
   *
   * @param rights those of the requesting session
   */
  public static Explanation explain(Realm realm, Policy policy, Rights rights, Question question) {
    if (!realm.isSecurityEnabled()) {
      return Explanation.without(Explanation.Outcome.SECURITY_OFF);
    }
    Policy.Subject of = of(realm, policy, rights);
    if (of == null) {
      return Explanation.without(Explanation.Outcome.NO_SUCH_USER);
    }
    return question.permission().equals(Permission.CALL)
            && BuiltInProcedure.needsNoGrant(question.uri())
        ? Explanation.without(Explanation.Outcome.NO_GRANT_NEEDED)
        : of.explain(question.permission(), question.uri(), question.match());
  }

  /** Returns the router's decision, or null for a permission that no message needs. */
  public static @Nullable Access decide(
      Realm realm, ProtectedProcedures protection, Rights rights, Question question) {
    Action action =
        switch (question.permission()) {
          case Permission.CALL -> Action.CALL;
          case Permission.REGISTER -> Action.REGISTER;
          case Permission.PUBLISH, PresenceUris.JOIN_PERMISSION -> Action.PUBLISH;
          case Permission.SUBSCRIBE, PresenceUris.WATCH_PERMISSION -> Action.SUBSCRIBE;
          default -> null;
        };
    if (action == null) {
      return null;
    }
    boolean isRoom = !question.permission().equals(Permission.of(action));
    if (isRoom && question.match() != MatchPolicy.EXACT) {
      return null;
    }
    Uri uri = isRoom ? PresenceUris.eventTopic(question.uri()) : question.uri();
    DirectoryRights grants = new DirectoryRights(realm.uri(), () -> realm, protection);
    return Access.decide(grants, rights, action, uri, question.match());
  }

  /** Returns the dynamic authorizer that is asked about a session, or null. */
  public static @Nullable DynamicAuthorizer authorizer(Realm realm, Rights rights) {
    Policy.Subject subject = of(realm, rights);
    return realm.authorizerOf(subject == null ? Set.of() : subject.roles());
  }

  /** Returns the most generous limits of all of a user's groups, whichever roles a session has. */
  public static Quotas groupLimits(Realm realm, Rights rights) {
    Map<String, Group> groups = realm.effectiveRules().groups();
    Collection<String> own =
        rights.shared().equals(Rights.ANONYMOUS)
            ? rights.roles()
            : BindingDenials.held(realm, rights);
    return Group.withParents(own, groups::get).stream()
        .map(groups::get)
        .filter(Objects::nonNull)
        .map(Group::limits)
        .reduce(Quotas.NONE, Quotas::mostGenerous);
  }

  /** Returns the direct and inherited roles of a user or group. */
  public static Set<Role> roles(Realm realm, Role role) {
    Set<Role> own = new HashSet<>(Set.of(role));
    User user = role instanceof Role.OfUser(String name) ? realm.user(name) : null;
    if (user != null) {
      user.groups().forEach(group -> own.add(new Role.OfGroup(group)));
    }
    return new Policy(realm.effectiveRules().groups().values(), List.of()).of(own).roles();
  }

  /** Returns the subject of a session under a policy, or null when nothing is allowed to it. */
  public static Policy.@Nullable Subject of(Realm realm, Policy policy, Rights rights) {
    Rights shared = rights.shared();
    Policy.Subject byRoles = byRoles(realm, policy, shared);
    boolean hasName = !shared.equals(Rights.ANONYMOUS) && !shared.equals(Rights.BRIDGE);
    return byRoles == null
        ? null
        : byRoles.with(new Placeholders(hasName ? rights.subject() : null, rights.clientId()));
  }

  private static Policy.@Nullable Subject byRoles(Realm realm, Policy policy, Rights rights) {
    if (rights.equals(Rights.ANONYMOUS)) {
      return policy.of(Set.of(Role.ANONYMOUS));
    }
    if (rights.equals(Rights.RECOVERY)) {
      return ByName.ADMINISTRATOR;
    }
    if (rights.equals(Rights.BRIDGE)) {
      return policy.of(Set.of());
    }
    if (rights.isVouched()) {
      return policy.of(
          rights.roles().stream()
              .map(
                  name ->
                      name.equals(Role.ANONYMOUS.toString())
                          ? Role.ANONYMOUS
                          : new Role.OfGroup(name))
              .collect(Collectors.toSet()),
          BindingDenials.declined(realm, rights));
    }
    User user = realm.user(rights.subject());
    if (user == null || !realm.isEnabled(user) || rights.roles().isEmpty()) {
      return null;
    }
    Role own = new Role.OfUser(user.username());
    Set<Role> roles = new HashSet<>();
    roles.add(own);
    user.groups().forEach(group -> roles.add(new Role.OfGroup(group)));
    Policy.Subject all = policy.of(roles);
    if (rights.roles().contains(ALL_GROUPS)) {
      return all;
    }
    Set<Role> asked = new HashSet<>();
    asked.add(own);
    for (String group : rights.roles()) {
      Role role = new Role.OfGroup(group);
      if (all.has(role)) {
        asked.add(role);
      }
    }
    return policy.of(asked, BindingDenials.declined(realm, rights));
  }
}
