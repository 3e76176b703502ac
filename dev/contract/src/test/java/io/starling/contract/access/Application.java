package io.starling.contract.access;

import static io.starling.contract.node.Tenant.READER;
import static io.starling.contract.node.Tenant.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import java.util.List;
import java.util.Map;

/** The tenant's backend, which gives the group {@link #MEMBERS} access, and ends it. */
final class Application {

  static final String MEMBERS = "members";

  private static final Map<String, ?> GRANT =
      Map.of(
          "roles",
          List.of(MEMBERS, "anonymous"),
          "uri",
          "",
          "match",
          "prefix",
          "permissions",
          List.of(
              "wamp.call",
              "wamp.register",
              "wamp.publish",
              "wamp.subscribe",
              "starling.presence.join",
              "starling.presence.watch"));

  final Tenant tenant;
  private volatile boolean isMember = true;
  private volatile boolean isDown;

  /** Leaves the reader with no permission but the group's. The service becomes an administrator. */
  Application(Tenant tenant) {
    this.tenant = tenant;
    tenant.call("group.add", REALM, Map.of("name", MEMBERS));
    tenant.call("user.add_group", REALM, READER, MEMBERS);
    tenant.call(
        "grant.revoke",
        REALM,
        Tenant.grant(READER, "", "call", "register", "publish", "subscribe"));
    tenant.call("grant.create", REALM, Tenant.grant(Tenant.SERVICE, "starling.", "call"));
  }

  void grant() {
    tenant.call("grant.create", REALM, GRANT);
  }

  void revoke() {
    tenant.call("grant.revoke", REALM, GRANT);
  }

  /** The authorizer refuses a session whose only role is {@link Tenant#STAFF}. */
  void startAuthorizer() {
    tenant.grantRegistering("app.authorize");
    Testbed.get(
        tenant
            .service()
            .register(
                "app.authorize",
                call -> {
                  if (isDown) {

                    return "the database is down";
                  }
                  Object role = ((Map<?, ?>) call.args().getFirst()).get("authrole");
                  return Map.of(
                      "allow",
                      isMember
                          && !role.equals(Tenant.STAFF)
                          && !String.valueOf(call.args().get(1)).startsWith("starling."),
                      "cache",
                      true);
                }));
    tenant.call(
        "realm.update",
        REALM,
        Map.of("dynamic_authorizer", Map.of("procedure", "app.authorize", "timeout", 60_000)));
  }

  /** Removes the members from the database, and tells the router. */
  void removeMembers() {
    isMember = false;
    reauthorize();
  }

  void demoteReader() {
    tenant.call("user.remove_group", REALM, READER, MEMBERS);
    reauthorize();
  }

  private void reauthorize() {
    assertThat(Tenant.outcome(tenant.service().call("starling.session.reauthorize")))
        .startsWith("[{unconfirmed=[]}]");
  }

  /** Removes the members, and has the router notice it through a change of permissions. */
  void removeMembersAndChangeGrants() {
    isMember = false;
    tenant.call("grant.create", REALM, Tenant.grant("guests", "lobby.", "subscribe"));
  }

  /** Like {@link #removeMembersAndChangeGrants}, but the router's first check fails. */
  void removeMembersDuringAnOutage() {
    isDown = true;
    removeMembersAndChangeGrants();
    tenant.node().awaitQuiet();
    isDown = false;
  }
}
