package io.starling.router;

import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * The GOODBYE that the router sends when it closes sessions.
 *
 * @param reason the reason in GOODBYE
 * @param message a human-readable message, or null
 * @param exempt the id of a session that stays open, or 0 for none
 */
public record GoodbyeNotice(Uri reason, @Nullable String message, long exempt) {

  /** Returns a notice that exempts no session. */
  public static GoodbyeNotice of(Uri reason, String message) {
    return new GoodbyeNotice(reason, message, 0);
  }

  boolean exempts(long session) {
    return exempt != 0 && exempt == session;
  }
}
