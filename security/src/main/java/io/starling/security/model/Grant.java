package io.starling.security.model;

import io.starling.wamp.message.Copies;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Permissions that a role has, or is denied, on resources. {@link GrantPrecedence} decides between
 * a grant and a denial.
 *
 * @param role whom it applies to
 * @param resource on which URIs
 * @param effect whether it allows or denies
 * @param permissions at least one. The router checks {@code wamp.call}, {@code wamp.register},
 *     {@code wamp.publish} and {@code wamp.subscribe}; applications can define their own
 */
public record Grant(Role role, Resource resource, Effect effect, Set<String> permissions) {

  /** What a grant does. */
  public enum Effect {
    ALLOW,
    DENY
  }

  /** Refuses an empty set of permissions ({@link IllegalArgumentException}). */
  public Grant {
    permissions = Copies.ofSet(permissions);
    if (permissions.isEmpty()) {
      throw new IllegalArgumentException("a grant without permissions");
    }
  }

  /** Returns this grant without some permissions; empty if none remain. */
  public Optional<Grant> without(Set<String> revoked) {
    Set<String> rest = new HashSet<>(permissions);
    rest.removeAll(revoked);
    return rest.isEmpty() ? Optional.empty() : Optional.of(new Grant(role, resource, effect, rest));
  }
}
