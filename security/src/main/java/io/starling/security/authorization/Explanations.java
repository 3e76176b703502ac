package io.starling.security.authorization;

import io.starling.security.authorization.Explanation.Difference;
import io.starling.security.authorization.Explanation.NearMiss;
import io.starling.security.authorization.Explanation.Outcome;
import io.starling.security.authorization.Explanation.Rule;
import io.starling.security.model.Grant;
import io.starling.security.model.Grant.Effect;
import io.starling.security.model.GrantPrecedence;
import io.starling.security.model.Placeholders;
import io.starling.security.model.Role;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Explains one decision by examining every grant of a realm. */
final class Explanations {

  private final Policy policy;
  private final Placeholders values;
  private final Map<Role, Role> reached;
  private final Map<Role, Role> denying;
  private final String permission;
  private final Uri uri;
  private final MatchPolicy match;

  /**
   * Prepares to explain a question.
   *
   * @param reached the roles whose grants apply, each mapped to the role that inherits from it
   * @param denying the roles whose denials apply, mapped in the same way
   */
  Explanations(
      Policy policy,
      Placeholders values,
      Map<Role, Role> reached,
      Map<Role, Role> denying,
      Question question) {
    this.values = values;
    this.policy = policy;
    this.reached = reached;
    this.denying = denying;
    this.permission = question.permission();
    this.uri = question.uri();
    this.match = question.match();
  }

  Explanation explain() {
    List<List<Role>> roles = reached.keySet().stream().map(this::wayTo).toList();
    if (!uri.isValid(match.rule(false))) {
      return new Explanation(Outcome.MALFORMED, Optional.empty(), roles, List.of());
    }
    List<Explanation> parts =
        UriSet.partsOf(uri, match).stream().map(part -> explain(part, roles)).toList();
    return parts.stream().filter(part -> !part.isAllowed()).findFirst().orElse(parts.getFirst());
  }

  private Explanation explain(UriSet request, List<List<Role>> roles) {
    Optional<Grant> denial = first(Effect.DENY, request);
    Optional<Grant> grant = first(Effect.ALLOW, request);
    Outcome outcome =
        denial.isPresent()
            ? Outcome.DENIED
            : grant.isPresent() ? Outcome.ALLOWED : Outcome.NOT_GRANTED;
    return new Explanation(
        outcome,
        denial.or(() -> grant).map(deciding -> new Rule(deciding, wayTo(deciding.role()))),
        roles,
        nearMisses(outcome, request));
  }

  private Optional<Grant> first(Effect effect, UriSet request) {
    return policy.grants().stream()
        .filter(grant -> grant.effect() == effect && policy.counts(grant))
        .filter(grant -> hasRole(grant) && hasPermission(grant) && concerns(grant, request))
        .filter(grant -> effect == Effect.ALLOW || !isOverridden(grant, request))
        .findFirst();
  }

  /** Returns whether a more specific grant of a denial's own role covers the request. */
  private boolean isOverridden(Grant denial, UriSet request) {
    if (policy.precedence() == GrantPrecedence.DENY || !reached.containsKey(denial.role())) {
      return false;
    }
    UriPattern denied = patternOf(denial).orElseThrow();
    return policy.grants().stream()
        .filter(grant -> grant.effect() == Effect.ALLOW && grant.role().equals(denial.role()))
        .filter(grant -> policy.counts(grant) && hasPermission(grant) && concerns(grant, request))
        .flatMap(grant -> patternOf(grant).stream())
        .anyMatch(allowed -> UriPattern.BY_SPECIFICITY.compare(allowed, denied) > 0);
  }

  private boolean hasRole(Grant grant) {
    return (grant.effect() == Effect.DENY ? denying : reached).containsKey(grant.role());
  }

  private boolean hasPermission(Grant grant) {
    return grant.permissions().contains(permission);
  }

  /** Returns whether a grant allows all of a request, or a denial forbids some of it. */
  private boolean concerns(Grant grant, UriSet request) {
    return patternOf(grant)
        .filter(
            pattern ->
                grant.effect() == Effect.ALLOW
                    ? request.isCoveredBy(pattern)
                    : request.intersects(pattern))
        .isPresent();
  }

  /** Returns the URIs of a grant for this subject; empty if a placeholder has no value. */
  private Optional<UriPattern> patternOf(Grant grant) {
    return Optional.ofNullable(values.resolve(grant))
        .map(resolved -> UriPattern.of(resolved.resource().uri(), resolved.resource().match()));
  }

  /** Grants that would allow what is refused, or denials that would forbid what is allowed. */
  private List<NearMiss> nearMisses(Outcome outcome, UriSet request) {
    Effect opposite = outcome == Outcome.ALLOWED ? Effect.DENY : Effect.ALLOW;
    List<NearMiss> found = new ArrayList<>();
    for (Grant grant : policy.grants()) {
      Difference difference =
          grant.effect() == opposite ? onlyDifference(outcome, grant, request) : null;
      if (difference != null) {
        found.add(new NearMiss(grant, difference));
        if (found.size() == Explanation.NEAR_MISSES_MAX) {
          break;
        }
      }
    }
    return found;
  }

  private @Nullable Difference onlyDifference(Outcome outcome, Grant grant, UriSet request) {
    boolean role = hasRole(grant);
    boolean named = hasPermission(grant);
    if (!concerns(grant, request)) {
      return role && named && patternOf(grant).filter(request::intersects).isPresent()
          ? Difference.RESOURCE
          : null;
    }
    if (!policy.counts(grant)) {
      return role && named ? Difference.NOT_BY_NAME : null;
    }
    if (role && named) {
      return outcome == Outcome.DENIED ? Difference.DENIED : null;
    }
    return role ? Difference.PERMISSION : named ? Difference.ROLE : null;
  }

  /** Returns the inheritance path from one of the subject's direct roles. */
  private List<Role> wayTo(Role role) {
    List<Role> way = new ArrayList<>();
    way.add(role);
    Map<Role, Role> ways = reached.containsKey(role) ? reached : denying;
    for (Role from = ways.get(role); from != null && !from.equals(way.getFirst()); ) {
      way.addFirst(from);
      from = ways.get(from);
    }
    return way;
  }
}
