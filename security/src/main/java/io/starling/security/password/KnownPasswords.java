package io.starling.security.password;

import io.starling.security.document.PasswordMaker;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.PasswordRecord;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Reuses a user's records if they match the password, and hashes it otherwise. Salts are random, so
 * new records would look like a password change.
 *
 * <p>Threads: as the maker.
 *
 * @param known returns the records of a realm's user, which may be empty
 * @param maker hashes new passwords
 */
public record KnownPasswords(
    BiFunction<Uri, String, List<PasswordRecord>> known, PasswordMaker maker)
    implements PasswordMaker {

  @Override
  public List<PasswordRecord> make(String password, List<AuthMethod> methods) {
    return maker.make(password, methods);
  }

  @Override
  public PasswordMaker of(Uri realm, String username) {
    List<PasswordRecord> records = known.apply(realm, username);
    PasswordMaker other = maker.of(realm, username);
    return (password, methods) ->
        Passwords.areFor(methods, records) && Passwords.verify(password, records)
            ? records
            : other.make(password, methods);
  }
}
