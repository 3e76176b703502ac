package io.starling.contract.access;

import static io.starling.contract.node.Tenant.READER;
import static io.starling.contract.node.Tenant.REALM;

import io.starling.contract.driver.Driver;
import io.starling.contract.node.Tenant;

/** The ways in which a user's access ends. */
enum Ending {
  GRANT_REVOKED,
  GROUP_LEFT,
  USER_DISABLED,
  REAUTHORIZED,
  /** The authorizer decides by the session's role. */
  DEMOTED,
  AUTHORIZER_RECOVERED;

  boolean appliesTo(Driver driver) {
    return !needsAuthorizer() || Driver.Trait.AUTHORIZER.appliesTo(driver);
  }

  private boolean needsAuthorizer() {
    return this == REAUTHORIZED || this == DEMOTED || this == AUTHORIZER_RECOVERED;
  }

  /** Gives the access that {@link #apply} ends. */
  Application prepare(Tenant tenant) {
    Application application = new Application(tenant);
    if (needsAuthorizer()) {
      application.startAuthorizer();
    } else {
      application.grant();
    }
    return application;
  }

  void apply(Application application) {
    switch (this) {
      case GRANT_REVOKED -> application.revoke();
      case GROUP_LEFT ->
          application.tenant.call("user.remove_group", REALM, READER, Application.MEMBERS);
      case USER_DISABLED -> application.tenant.call("user.disable", REALM, READER);
      case REAUTHORIZED -> application.removeMembers();
      case DEMOTED -> application.demoteReader();
      case AUTHORIZER_RECOVERED -> application.removeMembersDuringAnOutage();
    }
  }
}
