package io.starling.security.authentication;

import io.starling.router.port.LoginCookies;
import io.starling.router.port.Principal;
import io.starling.security.directory.Realm;
import io.starling.security.token.CookieCredential;
import io.starling.security.token.TokenException;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The logins that browsers hold in cookies: the port of the method {@code cookie}.
 *
 * <p>Threads: called on event loops, which it must not block.
 */
public interface CookieLogins {

  /** Has no logins. */
  CookieLogins NONE = new CookieLogins() {};

  /** Starts the {@link Principal#credential} of a session that belongs to such a login. */
  String CREDENTIAL_PREFIX = CookieCredential.PREFIX;

  /**
   * A valid login.
   *
   * @param id names the login; it is not the cookie's value, and contains no space
   * @param roles an external user's groups, or the groups that a stored user is limited to
   * @param authextra what WELCOME reports
   */
  record Login(
      String id, String authid, Kind kind, Set<String> roles, Map<String, Object> authextra) {}

  /** Where the user of a login is defined. */
  enum Kind {
    /** In the realm. */
    STORED_USER,
    /** At a dynamic authenticator. */
    EXTERNAL_USER,
    /** At an OpenID provider. */
    OPENID_USER
  }

  /** Returns the id of the login that a session belongs to, or null. */
  static @Nullable String idOf(Principal principal) {
    return CookieCredential.loginOf(principal.credential());
  }

  /**
   * Passes on the login of a request. The login cannot end before {@code then} has returned.
   *
   * @throws TokenException if the request has no valid login that its page may use
   */
  default void use(Uri realm, LoginCookies cookies, Consumer<Login> then) throws TokenException {
    throw TokenException.outdated("the realm has no browser logins");
  }

  /** Returns the current state of a login, or null if it has ended. */
  default @Nullable Login find(Uri realm, String id) {
    return null;
  }

  /**
   * Remembers a WAMP login under the cookie that the connection's handshake has issued.
   *
   * @return the id of the new login, or null if nothing is remembered
   */
  default @Nullable String remember(Realm realm, LoginCookies cookies, Principal principal) {
    return null;
  }

  /** Begins to end a login, because one of its sessions has logged out. */
  default void logOut(Uri realm, String id) {}
}
