package io.starling.router.port;

import java.util.Locale;

/** A permission that changes how an allowed request is handled. */
public enum Privilege {
  /** Callees always learn who the caller is. */
  DISCLOSE_CALLER,
  /** Subscribers always learn who the publisher is. */
  DISCLOSE_PUBLISHER,
  /** A registration with {@code force_reregister} replaces a conflicting one. */
  FORCE_REREGISTER,

  /** The session can read all users' tasks of a procedure. */
  READ_TASKS("starling.task.read");

  private final String permission;

  Privilege() {
    this.permission = "starling." + name().toLowerCase(Locale.ROOT);
  }

  Privilege(String permission) {
    this.permission = permission;
  }

  /** Returns its name in grants. */
  public String permission() {
    return permission;
  }
}
