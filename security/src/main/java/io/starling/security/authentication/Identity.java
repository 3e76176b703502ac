package io.starling.security.authentication;

import io.starling.security.directory.Realm;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A user of a realm, and the keeper of its passwords and keys. The keeper is the user itself, or
 * the user of the same name in the single sign-on realm.
 */
record Identity(User user, User keeper) {

  /** Finds a user by name or alias, or returns null. */
  static @Nullable Identity find(Realm realm, String name) {
    User user = realm.userByNameOrAlias(name);
    Realm sso = realm.ssoRealm();
    if (user == null && sso != null) {
      User other = sso.userByNameOrAlias(name);
      user = other == null ? null : realm.user(other.username());
    }
    return of(realm, user);
  }

  /**
   * Returns the password records for a name. A user who exists only in the single sign-on realm has
   * them too, so that challenges are the same in all realms and do not reveal membership.
   *
   * @param identity the user of that name, or null
   */
  static List<PasswordRecord> passwordsOf(Realm realm, String name, @Nullable Identity identity) {
    if (identity != null) {
      return identity.passwords();
    }
    Realm sso = realm.ssoRealm();
    User keeper = sso == null ? null : sso.userByNameOrAlias(name);
    return keeper == null ? List.of() : keeper.passwords();
  }

  /** Finds a user by public key, or returns null. */
  static @Nullable Identity findByKey(Realm realm, String publicKeyHex) {
    User user = realm.userByKey(publicKeyHex);
    Realm sso = realm.ssoRealm();
    if (user == null && sso != null) {
      User other = sso.userByKey(publicKeyHex);
      user = other == null ? null : realm.user(other.username());
    }
    return of(realm, user);
  }

  private static @Nullable Identity of(Realm realm, @Nullable User user) {
    User keeper = user == null ? null : realm.keeper(user);
    return user == null || keeper == null ? null : new Identity(user, keeper);
  }

  /** Returns whether the user may log in. */
  boolean isEnabled() {
    return user.enabled() && keeper.enabled();
  }

  /** Returns the realm that keeps the passwords and keys. */
  Uri keeperRealm(Realm realm) {
    Uri sso = user.ssoRealmUri();
    return sso == null ? realm.uri() : sso;
  }

  List<PasswordRecord> passwords() {
    return keeper.passwords();
  }

  Set<String> authorizedKeys() {
    return keeper.authorizedKeys();
  }
}
