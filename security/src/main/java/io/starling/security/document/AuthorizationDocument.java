package io.starling.security.document;

import io.starling.router.port.DynamicAuthorizer;
import io.starling.security.model.Authorization;
import io.starling.security.model.GrantPrecedence;
import io.starling.security.model.Role;
import io.starling.security.model.RoleAuthorizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A realm's keys {@code grant_precedence} and {@code dynamic_authorizers}. */
final class AuthorizationDocument {

  static final String PRECEDENCE = "grant_precedence";
  static final String AUTHORIZERS = "dynamic_authorizers";

  private AuthorizationDocument() {}

  static Authorization read(Section realm) {
    return new Authorization(precedence(realm), realm.has(AUTHORIZERS) ? authorizers(realm) : null);
  }

  private static @Nullable GrantPrecedence precedence(Section realm) {
    String name = realm.text(PRECEDENCE);
    for (GrantPrecedence precedence : GrantPrecedence.values()) {
      if (precedence.wireName().equals(name)) {
        return precedence;
      }
    }
    if (name != null) {
      realm.error(PRECEDENCE, "'" + name + "' is not allowed; allowed: deny, most_specific");
    }
    return null;
  }

  private static List<RoleAuthorizer> authorizers(Section realm) {
    if (realm.has("dynamic_authorizer")) {
      realm.mistake(
          AUTHORIZERS,
          "cannot be combined with dynamic_authorizer; move that authorizer into this list, and"
              + " give it 'roles: all'");
    }
    List<RoleAuthorizer> authorizers = new ArrayList<>();
    for (Section entry : realm.sections(AUTHORIZERS)) {
      entry.knowsLimits(Set.of("roles", "procedure", "realm", "timeout"));
      if (!entry.has("roles")) {
        entry.error("roles", "missing");
      }
      entry.warnIfEmpty("roles");
      List<Role> roles = entry.texts("roles", AuthorizationDocument::role);
      DynamicAuthorizer authorizer = DynamicDocuments.authorizerIn(entry);
      if (authorizer != null) {
        authorizers.add(new RoleAuthorizer(roles, authorizer));
      }
    }
    return authorizers;
  }

  private static Role role(String name) {
    return switch (name) {
      case "all" -> Role.ALL;
      case "anonymous" -> Role.ANONYMOUS;
      default -> new Role.OfGroup(name);
    };
  }

  /** Points out roles that are not groups. That is not an error, since a group can be deleted. */
  static void checkRoles(Section realm, Set<String> groups) {
    for (Section entry : realm.sections(AUTHORIZERS)) {
      for (Role role : entry.texts("roles", AuthorizationDocument::role)) {
        if (role instanceof Role.OfGroup(String name) && !groups.contains(name)) {
          entry.remark("roles", "there is no group '" + name + "', so no session has that role");
        }
      }
    }
  }

  /** Adds the keys to the form of a realm. */
  static void write(Authorization authorization, Map<String, Object> form) {
    GrantPrecedence precedence = authorization.precedence();
    if (precedence != null) {
      form.put(PRECEDENCE, precedence.wireName());
    }
    List<RoleAuthorizer> authorizers = authorization.authorizers();
    if (authorizers != null) {
      form.put(AUTHORIZERS, authorizers.stream().map(AuthorizationDocument::form).toList());
    }
  }

  private static Map<String, Object> form(RoleAuthorizer entry) {
    DynamicAuthorizer authorizer = entry.authorizer();
    Map<String, Object> form =
        DynamicDocuments.form(authorizer.procedure(), authorizer.realm(), authorizer.timeout());
    form.put(
        "roles",
        entry.roles().stream()
            .map(role -> role instanceof Role.OfGroup(String name) ? name : role.toString())
            .toList());
    return form;
  }
}
