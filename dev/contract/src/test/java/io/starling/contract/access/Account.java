package io.starling.contract.access;

import static io.starling.contract.node.Tenant.REALM;

import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import java.util.List;
import java.util.Map;

/** The places where a user can be defined, and so be deleted. */
enum Account {
  LOCAL,
  SINGLE_SIGN_ON;

  private static final String SIGN_ON = "accounts";

  void add(Tenant tenant, String user, List<String> groups) {
    if (this == LOCAL) {
      tenant.call(
          "user.add",
          REALM,
          Map.of("username", user, "password", Testbed.PASSWORD, "groups", groups));
      return;
    }
    // The realm outlives a trial, because it cannot be deleted before the tenant's.
    if (!Tenant.succeeds(tenant.administrator().call("starling.realm.get", SIGN_ON))) {
      tenant.call(
          "realm.create",
          Map.of(
              "uri", SIGN_ON, "is_sso_realm", true, "authmethods", List.of("wampcra", "password")));
    }
    addToSignOn(tenant, user);
    tenant.beforeDeletion(() -> tenant.call("user.delete", SIGN_ON, user));
    tenant.call("realm.update", REALM, Map.of("sso_realm_uri", SIGN_ON));
    tenant.call(
        "user.add", REALM, Map.of("username", user, "sso_realm_uri", SIGN_ON, "groups", groups));
  }

  /** Deletes a user, and gives another person the same name, password and groups. */
  void replace(Tenant tenant, String user, List<String> groups) {
    if (this == LOCAL) {
      tenant.call("user.delete", REALM, user);
      add(tenant, user, groups);
    } else {
      tenant.call("user.delete", SIGN_ON, user);
      addToSignOn(tenant, user);
    }
  }

  private static void addToSignOn(Tenant tenant, String user) {
    tenant.call("user.add", SIGN_ON, Map.of("username", user, "password", Testbed.PASSWORD));
  }
}
