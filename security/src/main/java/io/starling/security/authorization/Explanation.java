package io.starling.security.authorization;

import io.starling.security.model.Grant;
import io.starling.security.model.Role;
import java.util.List;
import java.util.Optional;

/**
 * Why a request is allowed or refused.
 *
 * @param outcome the decision and its kind
 * @param rule the deciding grant or denial; empty if none applies
 * @param roles the effective roles, each as the path from one of the subject's direct roles
 * @param nearMisses the first {@value #NEAR_MISSES_MAX} grants that would have changed the decision
 *     if one thing were different
 */
public record Explanation(
    Outcome outcome, Optional<Rule> rule, List<List<Role>> roles, List<NearMiss> nearMisses) {

  /** The maximum number of near misses reported. */
  public static final int NEAR_MISSES_MAX = 20;

  /** How it was decided. */
  public enum Outcome {
    /** A grant allows it, and nothing denies it. */
    ALLOWED,
    /** A denial forbids it. */
    DENIED,
    /** No grant allows it. */
    NOT_GRANTED,
    /** The URI or pattern is malformed, so that nothing can allow it. */
    MALFORMED,
    /** The realm has security switched off, so that everything is allowed. */
    SECURITY_OFF,
    /** Every session may call this built-in procedure. */
    NO_GRANT_NEEDED,
    /** There is no such user in the realm, or the user is disabled. */
    NO_SUCH_USER
  }

  /** Why a grant or denial did not decide. */
  public enum Difference {
    /** It belongs to a role that the subject does not have. */
    ROLE,
    /** It names other permissions. */
    PERMISSION,
    /** It allows only some of the URIs that were asked for. */
    RESOURCE,
    /** It is too broad for a URI that must be granted by name. */
    NOT_BY_NAME,
    /** It allows the request, but a denial wins. */
    DENIED
  }

  /**
   * The deciding grant.
   *
   * @param grant the grant
   * @param via the path to its role from one of the subject's direct roles
   */
  public record Rule(Grant grant, List<Role> via) {}

  /** A grant that nearly decided. */
  public record NearMiss(Grant grant, Difference difference) {}

  public Explanation {
    roles = List.copyOf(roles);
    nearMisses = List.copyOf(nearMisses);
  }

  /** Returns a decision that involves no grant. */
  static Explanation without(Outcome outcome) {
    return new Explanation(outcome, Optional.empty(), List.of(), List.of());
  }

  public boolean isAllowed() {
    return outcome == Outcome.ALLOWED
        || outcome == Outcome.SECURITY_OFF
        || outcome == Outcome.NO_GRANT_NEEDED;
  }
}
