package io.starling.security.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a realm decides on requests, apart from its grants. A null part is inherited.
 *
 * @param authorizers the first one that names a role of the session is asked
 * @param bindingDenials whether a session that chooses roles keeps the denials of its other groups
 */
public record Authorization(
    @Nullable GrantPrecedence precedence,
    @Nullable List<RoleAuthorizer> authorizers,
    @Nullable Boolean bindingDenials) {

  /** Leaves everything to the prototype. */
  public static final Authorization INHERITED = new Authorization(null, null, null);

  public Authorization {
    authorizers = authorizers == null ? null : List.copyOf(authorizers);
  }
}
