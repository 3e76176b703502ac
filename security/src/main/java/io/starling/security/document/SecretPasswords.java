package io.starling.security.document;

import io.starling.security.model.AuthMethod;
import io.starling.security.model.PasswordRecord;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A maker that also accepts named secrets as passwords. Only definitions of realms get one, because
 * their authors administer the master realm, which can use every secret.
 *
 * @param secrets returns a secret's value, or throws {@link IllegalArgumentException}
 */
public record SecretPasswords(PasswordMaker maker, UnaryOperator<String> secrets)
    implements PasswordMaker {

  @Override
  public List<PasswordRecord> make(String password, List<AuthMethod> methods) {
    return maker.make(password, methods);
  }

  @Override
  public List<PasswordRecord> makeFromSecret(String name, List<AuthMethod> methods) {
    return maker.make(secrets.apply(name), methods);
  }

  @Override
  public PasswordMaker of(Uri realm, String username) {
    return new SecretPasswords(maker.of(realm, username), secrets);
  }
}
