package io.starling.contract.partner;

import java.util.Locale;

/** The columns of the table: what can be wrong with a job's partner. */
enum Failure {
  /** Nothing is wrong, so the job must raise no alarm. */
  NONE,
  UNREACHABLE,
  SILENT,
  LOGIN_REFUSED,
  LOGIN_REVOKED,
  PERMISSION_REFUSED,
  CERTIFICATE_NOT_TRUSTED,
  TARGET_MISSING;

  /** Returns whether the job works first. Otherwise the failure precedes its document. */
  boolean comesLater() {
    return this == UNREACHABLE || this == SILENT || this == LOGIN_REVOKED;
  }

  boolean refusesLogin() {
    return this == LOGIN_REFUSED || this == LOGIN_REVOKED;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
