package io.starling.transport;

/** The kind of client that a listener serves. */
public enum ListenerPurpose {
  /** Applications. */
  CLIENTS,
  /** Health checks and administrators, who can connect even if clients have reached a limit. */
  ADMINISTRATION
}
