package io.starling.security.model;

import io.starling.router.port.DynamicAuthorizer;
import java.util.List;

/** A dynamic authorizer that is asked only about sessions with one of some roles. */
public record RoleAuthorizer(List<Role> roles, DynamicAuthorizer authorizer) {

  public RoleAuthorizer {
    roles = List.copyOf(roles);
  }
}
