package io.starling.transport;

/** Whom a listener serves. */
public enum ListenerPurpose {
  /** Applications. */
  CLIENTS,
  /** Health checks and administrators, who can connect even if clients have reached a limit. */
  ADMINISTRATION
}
