package io.starling.security.authorization;

import io.starling.router.port.Privilege;
import io.starling.security.directory.GroupCycles;
import io.starling.security.model.Grant;
import io.starling.security.model.GrantPrecedence;
import io.starling.security.model.Group;
import io.starling.security.model.Placeholders;
import io.starling.security.model.Role;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A realm's groups and grants, compiled for authorization. A change of either needs a new policy.
 *
 * <pre>{@code
 * Policy policy = new Policy(groups, grants);
 * boolean may = policy.of(Set.of(new Role.OfUser("bob"))).allows("wamp.call", uri, EXACT);
 * }</pre>
 *
 * <p>A role has the grants of its groups, transitively, and those of {@link Role#ALL}. {@link
 * GrantPrecedence} decides between a grant and a denial. A request for a pattern covers all URIs
 * that it matches: a single grant must cover them all, and no denial may match any of them.
 *
 * <p>Concurrent changes on different nodes can leave inconsistent data. The result never allows
 * more than either change intended: a deleted group gives nothing to its members, and groups in a
 * cycle inherit only each other's denials.
 *
 * <p>A role's grants are compiled on first use, and shared by all subjects with that role.
 *
 * <p>Threads: safe for all.
 */
public final class Policy {

  private static final Set<String> DISCLOSURES =
      Set.of(Privilege.DISCLOSE_CALLER.permission(), Privilege.DISCLOSE_PUBLISHER.permission());

  private final Map<String, Group> groups = new HashMap<>();
  private final Set<String> circle;
  private final List<Grant> grants;
  private final Predicate<Grant> counts;
  private final GrantPrecedence precedence;
  private final boolean grantsDisclosure;
  private final Map<Role, List<Grant>> byRole = new HashMap<>();
  private final ConcurrentHashMap<Role, RoleGrants> compiled = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<Role, RoleGrants> compiledDenials = new ConcurrentHashMap<>();

  /**
   * Creates a policy in which denials always win.
   *
   * @param groups including the prototype's; the later of two with the same name wins
   * @param grants including the prototype's
   */
  public Policy(Collection<Group> groups, Collection<Grant> grants) {
    this(groups, grants, GrantPrecedence.DENY);
  }

  /** Creates a policy in which a grant may override a denial. */
  public Policy(Collection<Group> groups, Collection<Grant> grants, GrantPrecedence precedence) {
    this(groups, grants, precedence, grant -> true);
  }

  private Policy(
      Collection<Group> groups,
      Collection<Grant> grants,
      GrantPrecedence precedence,
      Predicate<Grant> counts) {
    this.precedence = precedence;
    groups.forEach(group -> this.groups.put(group.name(), group));
    this.circle = GroupCycles.among(this.groups);
    this.grants = List.copyOf(grants);
    this.counts = counts;
    this.grantsDisclosure =
        this.grants.stream()
            .anyMatch(grant -> !Collections.disjoint(grant.permissions(), DISCLOSURES));
    for (Grant grant : this.grants) {
      if (counts.test(grant)) {
        byRole.computeIfAbsent(grant.role(), role -> new ArrayList<>()).add(grant);
      }
    }
  }

  /**
   * Returns a policy that ignores grants outside these namespaces, such as a grant on all URIs.
   * Denials still apply.
   *
   * @param namespaces first components of URIs
   */
  public Policy byName(Collection<String> namespaces) {
    return new Policy(
        groups.values(),
        grants,
        precedence,
        grant ->
            grant.effect() == Grant.Effect.DENY
                || namespaces.stream().anyMatch(grant.resource().uri()::isInNamespace));
  }

  /** Returns a policy with all denials, but only the grants on exactly this URI. */
  Policy only(Uri uri) {
    return new Policy(
        groups.values(),
        grants,
        precedence,
        grant ->
            grant.effect() == Grant.Effect.DENY
                || (grant.resource().match() == MatchPolicy.EXACT
                    && grant.resource().uri().equals(uri)));
  }

  /**
   * Returns the subject with these roles.
   *
   * @param roles the direct roles, without inherited ones
   */
  public Subject of(Set<Role> roles) {
    return of(roles, Set.of());
  }

  /** Like {@link #of(Set)}, with the denials of further groups and of their parents. */
  Subject of(Set<Role> roles, Set<String> declined) {
    Map<Role, Role> reached = reach(roles, false);
    List<RoleGrants> of = new ArrayList<>();
    for (Role role : reached.keySet()) {
      if (byRole.containsKey(role)) {
        of.add(compiled.computeIfAbsent(role, this::compile));
      }
    }
    Set<Role> bound = new HashSet<>(roles);
    declined.forEach(group -> bound.add(new Role.OfGroup(group)));
    Map<Role, Role> denying = circle.isEmpty() && declined.isEmpty() ? reached : reach(bound, true);
    for (Role role : denying.keySet()) {
      if (!reached.containsKey(role)) {
        of.add(
            compiledDenials.computeIfAbsent(role, _ -> new RoleGrants(denials(role), precedence)));
      }
    }
    return new Subject(this, reached, denying, of);
  }

  private List<Grant> denials(Role role) {
    return byRole.getOrDefault(role, List.of()).stream()
        .filter(grant -> grant.effect() == Grant.Effect.DENY)
        .toList();
  }

  private RoleGrants compile(Role role) {
    return new RoleGrants(byRole.getOrDefault(role, List.of()), precedence);
  }

  /**
   * Returns all direct and inherited roles, each mapped to the role it was reached from. A direct
   * role maps to itself.
   *
   * @param inCircles whether to follow memberships that form a cycle
   */
  private Map<Role, Role> reach(Set<Role> roles, boolean inCircles) {
    Map<Role, Role> reached = new LinkedHashMap<>();
    Deque<Role> open = new ArrayDeque<>();
    for (Role role : roles) {
      if (!(role instanceof Role.OfGroup(String name)) || groups.containsKey(name)) {
        reached.put(role, role);
        open.add(role);
      }
    }
    reached.put(Role.ALL, Role.ALL);
    while (!open.isEmpty()) {
      Role role = open.remove();
      Group group = role instanceof Role.OfGroup(String name) ? groups.get(name) : null;
      if (group != null) {
        for (String parent : group.groups()) {
          Role next = new Role.OfGroup(parent);
          boolean counts = groups.containsKey(parent) && (inCircles || !isCircular(group, parent));
          if (counts && reached.putIfAbsent(next, role) == null) {
            open.add(next);
          }
        }
      }
    }
    return reached;
  }

  private boolean isCircular(Group group, String parent) {
    return circle.contains(parent) && GroupCycles.leads(groups, parent, group.name());
  }

  List<Grant> grants() {
    return grants;
  }

  /** Returns whether a grant has a privilege that discloses callers or publishers. */
  boolean grantsDisclosure() {
    return grantsDisclosure;
  }

  GrantPrecedence precedence() {
    return precedence;
  }

  boolean counts(Grant grant) {
    return counts.test(grant);
  }

  /**
   * The permissions of a set of roles under one policy.
   *
   * <p>Threads: safe for all.
   */
  public static final class Subject {

    private final Policy policy;
    private final Map<Role, Role> reached;
    private final Map<Role, Role> denying;
    private final List<RoleGrants> grants;
    private final List<RoleGrants> ofRoles;
    private final boolean usesClientId;
    private final Placeholders values;

    private Subject(
        Policy policy, Map<Role, Role> reached, Map<Role, Role> denying, List<RoleGrants> grants) {
      this.policy = policy;
      this.reached = reached;
      this.denying = denying;
      this.grants = grants;
      this.ofRoles = grants;
      this.usesClientId =
          grants.stream()
              .flatMap(role -> role.templates().stream())
              .anyMatch(grant -> grant.resource().uri().text().contains(Placeholders.CLIENT_ID));
      this.values = Placeholders.NONE;
    }

    private Subject(Subject other, Placeholders values) {
      this.policy = other.policy;
      this.reached = other.reached;
      this.denying = other.denying;
      this.ofRoles = other.ofRoles;
      this.usesClientId = other.usesClientId;
      this.values = values;
      this.grants = ofRoles.stream().flatMap(role -> role.resolved(values).stream()).toList();
    }

    /** Returns these rights with the placeholders of their grants filled in. */
    Subject with(Placeholders next) {
      return new Subject(this, next);
    }

    /** Returns these rights on a connection with an MQTT client id, or null for none. */
    Subject withClientId(@Nullable String clientId) {
      return clientId == null || !usesClientId
          ? this
          : with(new Placeholders(values.authid(), clientId));
    }

    /** Returns the direct and inherited roles. */
    public Set<Role> roles() {
      return reached.keySet();
    }

    /** Returns whether the subject has a role, directly or by inheritance. */
    public boolean has(Role role) {
      return reached.containsKey(role);
    }

    /**
     * Returns whether a request is allowed.
     *
     * @param permission the name of a permission, such as {@code wamp.call}
     * @param uri a URI or a pattern; a malformed one is never allowed
     * @param match {@link MatchPolicy#EXACT} for one URI; otherwise all matching URIs are requested
     */
    public boolean allows(String permission, Uri uri, MatchPolicy match) {
      if (!uri.isValid(match.rule(false))) {
        return false;
      }
      return match == MatchPolicy.EXACT
          ? allowsOne(PresenceGrants.translate(permission, uri, match))
          : UriSet.partsOf(uri, match).stream().allMatch(part -> allowsAll(permission, part));
    }

    private boolean allowsOne(Question question) {
      String permission = question.permission();
      Uri uri = question.uri();
      boolean allowed = false;
      for (RoleGrants role : grants) {
        if (role.denies(permission, uri)) {
          return false;
        }
        allowed = allowed || role.allows(permission, uri);
      }
      return allowed;
    }

    private boolean allowsAll(String permission, UriSet request) {
      boolean allowed = false;
      for (RoleGrants role : grants) {
        if (role.deniesAny(permission, request)) {
          return false;
        }
        allowed = allowed || role.allowsAll(permission, request);
      }
      return allowed;
    }

    /** Returns whether a grant overlaps a pattern, and no denial covers the whole pattern. */
    public boolean allowsSome(String permission, Uri uri, MatchPolicy match) {
      if (match == MatchPolicy.EXACT || !uri.isValid(match.rule(false))) {
        return allows(permission, uri, match);
      }
      return UriSet.partsOf(uri, match).stream().anyMatch(part -> allowsSome(permission, part));
    }

    private boolean allowsSome(String permission, UriSet request) {
      return grants.stream().anyMatch(role -> role.allowsAny(permission, request))
          && grants.stream().noneMatch(role -> role.deniesAll(permission, request));
    }

    /**
     * Returns whether a request is explicitly denied or malformed. See {@link #allows} for the
     * arguments.
     */
    public boolean denies(String permission, Uri uri, MatchPolicy match) {
      if (!uri.isValid(match.rule(false))) {
        return true;
      }
      Question question = PresenceGrants.translate(permission, uri, match);
      for (RoleGrants role : grants) {
        if (match == MatchPolicy.EXACT
            ? role.denies(question.permission(), question.uri())
            : UriSet.partsOf(uri, match).stream()
                .anyMatch(part -> role.deniesAny(permission, part))) {
          return true;
        }
      }
      return false;
    }

    /** Explains the decision of {@link #allows} by examining every grant. */
    public Explanation explain(String permission, Uri uri, MatchPolicy match) {
      return new Explanations(
              policy, values, reached, denying, PresenceGrants.translate(permission, uri, match))
          .explain();
    }
  }
}
