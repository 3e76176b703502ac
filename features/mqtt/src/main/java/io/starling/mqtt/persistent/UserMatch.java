package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.state.Owner;
import io.starling.security.directory.SecurityDirectory;

/** Whether a stored session belongs to a user who logs in with its user name and client id. */
enum UserMatch {
  /** The login can resume the session. */
  SAME,
  /** The session's user is gone, so the login replaces the session. */
  OTHER,
  /** This node or the login may be outdated. The login must neither read nor end the session. */
  UNDECIDED;

  static UserMatch of(Host host, Owner stored, Owner login) {
    long created = stored.userCreatedMillis();
    if (created == login.userCreatedMillis()) {
      return SAME;
    }
    if (stored.user() == null) {
      return OTHER;
    }
    if (host.isUserDeleted(login)) {
      return UNDECIDED;
    }
    // A user's creation time falls when the record of an earlier user's deletion expires.
    if (created > login.userCreatedMillis()
        && host.latestMillis() - created >= SecurityDirectory.DELETED_USER_KEPT.toMillis()) {
      return SAME;
    }
    return switch (host.userStatus(stored)) {
      case MERGED -> SAME;
      case DELETED, OVERRULED -> OTHER;
      case CURRENT, POSSIBLY_DELETED, AWAITED -> UNDECIDED;
    };
  }
}
