package io.starling.security.authentication;

import java.util.Locale;

/** Why a login was refused; each is a value of the label {@code reason} of a metric. */
public enum Refusal {
  /** The realm takes no connections. */
  REALM_CLOSED,
  /** The realm or its sources allow none of the offered methods. */
  NO_METHOD,
  /** There is no such user, the user is disabled, or the proof is wrong. */
  DENIED,
  /** The token is no longer valid, or not yet. */
  OUTDATED,
  /** The user may not have the role that the client asks for. */
  NO_ROLE,
  /** The login queue is full. */
  BUSY,
  /** Too many logins of the user, or from the address, have failed lately. */
  LOCKED,
  /** The dynamic authenticator was unavailable, timed out or returned an invalid result. */
  AUTHENTICATOR_FAILED;

  /** Returns the value of the metric's label. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
