package io.starling.security.token;

import io.starling.wamp.uri.Uri;
import java.time.Instant;

/**
 * A stored number for each user name, which grows whenever that name's credentials of one kind end.
 * A credential carries the number from its issue, so no clocks are compared.
 *
 * <p>Threads: safe for all. No method waits.
 */
public record ResetNumbers(SecretStore secrets, String kind) {

  /** Returns a name's number, which is 0 if it had no reset. */
  public long last(Uri realm, String username) {
    SecretStore.Entry entry = secrets.find(realm, kind, username);
    return entry == null ? 0 : Long.parseLong(entry.value());
  }

  /** Records a reset, even if the realm's quota is full. */
  public void increase(SecretStore.Writing writing, Uri realm, String username, Instant now) {
    long next = Math.max(now.toEpochMilli(), last(realm, username) + 1);
    writing.putUnmetered(
        new SecretStore.Entry(
            realm, kind, username, Long.toString(next), now.plus(CredentialResets.KEPT)));
  }
}
