package io.starling.gateway.oauth;

import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Instant;

/**
 * The time up to which each user's logins are revoked. It is stored, so it also reaches the logins
 * that the revoking node did not know yet.
 *
 * <p>Threads: safe for all.
 */
record UserRevocations(SecretStore secrets) {

  private static final String KIND = SecretStore.UNARCHIVED + "token_revocation";

  /** Runs a task after each revocation on any node, also a stored one. It must not wait. */
  void follow(Runnable task) {
    secrets.follow(
        KIND,
        together -> {
          if (together.stream().anyMatch(change -> change.after() != null)) {
            task.run();
          }
        });
  }

  /** Returns the entry that revokes a user's logins so far. */
  SecretStore.Entry entry(Uri realm, String username, Instant now, Instant expires) {
    return new SecretStore.Entry(
        realm, KIND, username, next(realm, username, now).toString(), expires);
  }

  /**
   * Returns the current time, but at least just after the last revocation, because of clock skew.
   */
  Instant next(Uri realm, String username, Instant now) {
    Instant last = last(realm, username);
    return now.isAfter(last) ? now : last.plusMillis(1);
  }

  /** Returns whether a login that started at a time is revoked. */
  boolean covers(Uri realm, String username, Instant started) {
    return !started.isAfter(last(realm, username));
  }

  private Instant last(Uri realm, String username) {
    SecretStore.Entry entry = secrets.find(realm, KIND, username);
    return entry == null ? Instant.MIN : Instant.parse(entry.value());
  }
}
