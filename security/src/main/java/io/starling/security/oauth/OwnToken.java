package io.starling.security.oauth;

import io.starling.router.port.Principal;
import io.starling.security.model.AuthMethod;
import org.jspecify.annotations.Nullable;

/**
 * An access token that a realm has issued itself.
 *
 * @param keyId the key that it is signed with
 * @param id its name; what stands before a dot in it is that of the login that it came of
 */
public record OwnToken(String keyId, String id) {

  /** Returns that which a session was opened with, or null. */
  public static @Nullable OwnToken of(Principal who) {
    return of(who.authmethod(), who.credential());
  }

  /** Returns the same by what a session remembers. */
  public static @Nullable OwnToken of(String authmethod, @Nullable String credential) {
    int space = credential == null ? -1 : credential.indexOf(' ');
    return credential == null || space < 0 || !authmethod.equals(AuthMethod.OAUTH2.wireName())
        ? null
        : new OwnToken(credential.substring(0, space), credential.substring(space + 1));
  }

  /** Returns the id of the login that the token belongs to. */
  public String login() {
    return RevokedTokens.login(id);
  }

  /** Returns what a session remembers of it. */
  String credential() {
    return keyId + " " + id;
  }
}
