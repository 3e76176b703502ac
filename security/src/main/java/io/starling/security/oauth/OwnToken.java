package io.starling.security.oauth;

import io.starling.router.port.Principal;
import io.starling.security.model.AuthMethod;
import org.jspecify.annotations.Nullable;

/**
 * An access token that a realm has issued itself.
 *
 * @param keyId the key that it is signed with
 * @param id its {@code jti}; the part before a dot is the id of its login
 */
public record OwnToken(String keyId, String id) {

  /** Returns the token that a session has logged in with, or null. */
  public static @Nullable OwnToken of(Principal who) {
    return of(who.authmethod(), who.credential());
  }

  /** Parses a session's credential, or returns null. */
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

  /** Returns the credential that its sessions keep. */
  String credential() {
    return keyId + " " + id;
  }
}
