package io.starling.security.document;

import io.starling.router.port.DynamicAuthorizer;
import io.starling.security.model.Authorization;
import io.starling.security.model.GrantPrecedence;
import io.starling.security.model.Role;
import io.starling.security.model.RoleAuthorizer;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A realm's keys {@code grant_precedence}, {@code binding_denials} and {@code dynamic_authorizers}.
 */
final class AuthorizationDocument {

  static final String PRECEDENCE = "grant_precedence";
  static final String AUTHORIZERS = "dynamic_authorizers";

  private AuthorizationDocument() {}

  @DocumentKeys(unknown = Unknown.MISTAKE)
  record Keys(
      @Key(doc = "Groups, `all` or `anonymous`.") List<String> roles,
      @Key(inline = true) RealmDeclaration.Authorizer call) {}

  static Authorization read(RealmDeclaration keys, Location realm) {
    String name = keys.grantPrecedence();
    return new Authorization(
        name == null ? null : GrantPrecedence.valueOf(name.toUpperCase(Locale.ROOT)),
        realm.has(AUTHORIZERS) ? authorizers(realm) : null,
        keys.bindingDenials());
  }

  private static List<RoleAuthorizer> authorizers(Location realm) {
    if (realm.has("dynamic_authorizer")) {
      realm.report(
          Severity.MISTAKE,
          AUTHORIZERS,
          "cannot be combined with dynamic_authorizer; move that authorizer into this list, and"
              + " give it 'roles: all'");
    }
    List<RoleAuthorizer> authorizers = new ArrayList<>();
    for (Location entry : realm.child(AUTHORIZERS).children()) {
      Keys keys = entry.bind(Keys.class);
      RealmDocuments.warnIfEmpty(entry, "roles");
      List<Role> roles = entry.convert("roles", keys.roles(), AuthorizationDocument::role);
      DynamicAuthorizer authorizer = DynamicDocuments.authorizer(keys.call(), entry);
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
  static void checkRoles(Location realm, Set<String> groups) {
    for (Location entry : realm.child(AUTHORIZERS).children()) {
      for (Role role :
          entry.convert("roles", entry.bind(Keys.class).roles(), AuthorizationDocument::role)) {
        if (role instanceof Role.OfGroup(String name) && !groups.contains(name)) {
          entry.report(
              Severity.REMARK,
              "roles",
              "there is no group '" + name + "', so no session has that role");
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
    ObjectForms.putIfSaid(form, "binding_denials", authorization.bindingDenials());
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
