package io.starling.client.auth;

import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Challenge;
import java.util.Optional;

/** The methods that have no challenge. */
enum Unchallenged implements Authentication {
  ANONYMOUS("anonymous"),
  TLS("tls");

  private final String method;

  Unchallenged(String method) {
    this.method = method;
  }

  @Override
  public String method() {
    return method;
  }

  @Override
  public Optional<String> authid() {
    return Optional.empty();
  }

  @Override
  public Authenticate answer(Challenge challenge) {
    throw new IllegalArgumentException(
        "the router sent an unexpected challenge for the method " + method);
  }
}
