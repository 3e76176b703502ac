package io.starling.client.auth;

import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Challenge;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The methods that send a plain credential: {@code password}, {@code ticket} and {@code oauth2}.
 */
final class Bearer implements Authentication {

  private final String method;
  private final Optional<String> authid;
  private final Supplier<String> source;
  private final boolean isRenewable;

  private Bearer(
      String method, Optional<String> authid, Supplier<String> source, boolean isRenewable) {
    this.method = method;
    this.authid = authid;
    this.source = source;
    this.isRenewable = isRenewable;
  }

  static Bearer fixed(String method, String authid, String secret) {
    return new Bearer(method, Optional.of(authid), () -> secret, false);
  }

  static Bearer renewable(String method, Optional<String> authid, Supplier<String> source) {
    return new Bearer(method, authid, source, true);
  }

  @Override
  public String method() {
    return method;
  }

  @Override
  public Optional<String> authid() {
    return authid;
  }

  @Override
  public Optional<Supplier<String>> credentialSource() {
    return isRenewable ? Optional.of(source) : Optional.empty();
  }

  @Override
  public Authenticate answer(Challenge challenge) {
    return new Authenticate(source.get(), Map.of());
  }

  @Override
  public String toString() {
    return method + authid.map(name -> " of " + name).orElse("");
  }
}
