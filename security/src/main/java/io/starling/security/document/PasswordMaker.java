package io.starling.security.document;

import io.starling.security.model.AuthMethod;
import io.starling.security.model.PasswordRecord;
import io.starling.wamp.uri.Uri;
import java.util.List;

/**
 * Hashes the plain passwords in a document.
 *
 * <p>Threads: called from several at once.
 */
public interface PasswordMaker {

  /**
   * Creates a password's records.
   *
   * @param methods the realm's login methods, which determine the forms
   * @throws IllegalArgumentException with the reason, if the password is not allowed
   */
  List<PasswordRecord> make(String password, List<AuthMethod> methods);

  /**
   * Like {@link #make}, for the value of a named secret. Only {@link SecretPasswords} allows that.
   */
  default List<PasswordRecord> makeFromSecret(String name, List<AuthMethod> methods) {
    throw new IllegalArgumentException(
        "can be a named secret only in a realm's definition; use 'starling apply'");
  }

  /** Returns a maker for one user, which can reuse that user's records of the same password. */
  default PasswordMaker of(Uri realm, String username) {
    return this;
  }

  /** Returns a fast but insecure maker, for documents that are only compared. */
  default PasswordMaker forComparison() {
    return this;
  }
}
