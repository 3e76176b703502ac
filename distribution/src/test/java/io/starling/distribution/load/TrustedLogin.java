package io.starling.distribution.load;

import io.starling.client.auth.Authentication;
import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Challenge;
import java.util.Optional;

/** Logs in with the method {@code trust}, which costs no password hash. */
public record TrustedLogin(String name) implements Authentication {

  @Override
  public String method() {
    return "trust";
  }

  @Override
  public Optional<String> authid() {
    return Optional.of(name);
  }

  @Override
  public Authenticate answer(Challenge challenge) {
    throw new IllegalArgumentException("a trusted client gets no challenge");
  }
}
