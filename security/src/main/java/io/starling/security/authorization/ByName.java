package io.starling.security.authorization;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.starling.router.port.Principal.Rights;
import io.starling.security.directory.Realm;
import io.starling.security.directory.Rules;
import io.starling.security.model.Grant;
import io.starling.security.model.GrantPrecedence;
import io.starling.security.model.Permission;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Policies for URIs that must be granted by name or namespace. Applications often grant all URIs.
 * Such a grant makes no administrators, and does not reveal what its owner may not use.
 */
public final class ByName {

  /** The administration namespace and its aliases. */
  public static final List<String> ADMINISTRATION =
      List.of("starling", "bondy", "com.bondy", "com.leapsight.bondy");

  private static final List<String> ALL =
      Stream.concat(ADMINISTRATION.stream(), Stream.of("wamp")).toList();

  /** May call everything in these namespaces, and belongs to no realm's policy. */
  static final Policy.Subject ADMINISTRATOR =
      new Policy(List.of(), ALL.stream().map(ByName::callsIn).toList()).of(Set.of(Role.ALL));

  /** Weak keys are compared by identity, and every change of groups or grants makes a new key. */
  private static final Cache<Rules, Policy> POLICIES =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

  private static final Cache<Rules, Policy.Subject> ANYONE =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

  private ByName() {}

  private static Grant callsIn(String namespace) {
    Resource all = new Resource(Uri.of(namespace + "."), MatchPolicy.PREFIX);
    return new Grant(Role.ALL, all, Grant.Effect.ALLOW, Set.of(Permission.CALL));
  }

  /** Returns {@link #of(Policy)} for a realm's policy. It is compiled once per change. */
  public static Policy of(Realm realm) {
    Rules rules = realm.effectiveRules();
    GrantPrecedence precedence = realm.grantPrecedence();
    Policy policy = POLICIES.getIfPresent(rules);
    if (policy == null || policy.precedence() != precedence) {
      policy = of(new Policy(rules.groups().values(), rules.grants(), precedence));
      POLICIES.put(rules, policy);
    }
    return policy;
  }

  /** Returns a policy with all denials, but only the grants inside these namespaces. */
  static Policy of(Policy policy) {
    return policy.byName(ALL);
  }

  /** Returns whether an administration procedure is granted under any of its names. */
  public static boolean allows(Policy.Subject subject, String procedure) {
    return ADMINISTRATION.stream()
        .map(namespace -> Uri.of(namespace + "." + procedure))
        .anyMatch(uri -> subject.allows(Permission.CALL, uri, MatchPolicy.EXACT));
  }

  /** Returns whether a realm grants an administration procedure to any role, ignoring denials. */
  public static boolean allowsAnyone(Realm realm, String procedure) {
    return allows(ANYONE.get(realm.effectiveRules(), ByName::withAllGrants), procedure);
  }

  private static Policy.Subject withAllGrants(Rules rules) {
    List<Grant> grants =
        rules.grants().stream()
            .filter(grant -> grant.effect() == Grant.Effect.ALLOW)
            .map(it -> new Grant(Role.ALL, it.resource(), it.effect(), it.permissions()))
            .toList();
    return of(new Policy(List.of(), grants)).of(Set.of(Role.ALL));
  }

  /** Returns a realm's grants on exactly one URI, and all its denials. */
  static Policy exactly(Realm realm, Uri uri) {
    return Subjects.policy(realm).only(uri);
  }

  /** Returns whether a grant on exactly this procedure allows a call. */
  public static boolean isCallGranted(Realm realm, Rights rights, Uri procedure) {
    return isGranted(realm, rights, Permission.CALL, procedure);
  }

  /** Returns whether a grant on exactly this URI gives the permission. */
  public static boolean isGranted(Realm realm, Rights rights, String permission, Uri uri) {
    Policy.Subject subject = Subjects.of(realm, exactly(realm, uri), rights);
    return subject != null && subject.allows(permission, uri, MatchPolicy.EXACT);
  }

  /** Returns whether a subject may update users or kill sessions. */
  static boolean isAdministrator(Policy.Subject subject) {
    return allows(subject, "user.update") || allows(subject, "session.kill");
  }
}
