package io.starling.security.authentication;

import io.starling.security.model.PasswordRecord;
import io.starling.wamp.uri.Uri;
import java.util.List;

/**
 * The port through which a login stores upgraded password records.
 *
 * <p>Threads: called on a hashing thread, which may block.
 */
@FunctionalInterface
public interface RecordUpgrade {

  /**
   * Replaces a user's password records, unless a password change or another upgrade came first.
   *
   * @param realm the realm that stores them
   * @param expected the records at the time of the login
   * @param improved new records of the same password
   * @return whether they were replaced
   */
  boolean replace(
      Uri realm, String username, List<PasswordRecord> expected, List<PasswordRecord> improved);
}
