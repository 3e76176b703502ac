package io.starling.security.document;

import io.starling.security.model.AuthMethod;
import io.starling.security.model.PasswordRecord;
import io.starling.wamp.uri.Uri;
import java.util.List;

/**
 * Makes the stored forms of a password that a document tells in clear.
 *
 * <p>Threads: called from several at once.
 */
public interface PasswordMaker {

  /**
   * Makes the stored forms.
   *
   * @param methods those of the realm, which say what forms are needed
   * @throws IllegalArgumentException with the reason, when it cannot be a password
   */
  List<PasswordRecord> make(String password, List<AuthMethod> methods);

  /**
   * Like {@link #make}, for the value of a named secret. Only {@link SecretPasswords} allows that.
   */
  default List<PasswordRecord> makeFromSecret(String name, List<AuthMethod> methods) {
    throw new IllegalArgumentException(
        "can be a named secret only in a realm's definition; use 'starling apply'");
  }

  /**
   * Returns a maker of stored forms for one user, who may have some of the same password already.
   */
  default PasswordMaker of(Uri realm, String username) {
    return this;
  }

  /**
   * Returns a maker for documents that are only compared: it takes no time, and protects nothing.
   */
  default PasswordMaker forComparison() {
    return this;
  }
}
