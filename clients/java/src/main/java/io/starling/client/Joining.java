package io.starling.client;

import io.starling.client.auth.Authentication;
import io.starling.client.auth.Login;
import io.starling.client.transport.Transport;
import io.starling.wamp.auth.ChannelBinding;
import io.starling.wamp.message.Challenge;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.Welcome;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to join a realm, with a login for each offered method. Confined to the home loop;
 * challenges are answered on the executor.
 */
final class Joining {

  private final ClientConfig config;
  private final Map<String, Login> logins = new LinkedHashMap<>();
  private @Nullable Login challenged;
  private boolean isAnswering;

  /**
   * Starts the logins.
   *
   * @throws IllegalArgumentException if the connection lacks the configured channel binding
   */
  Joining(ClientConfig config, Transport transport) {
    this.config = config;
    ChannelBinding binding = config.channelBinding().map(transport::binding).orElse(null);
    if (binding == null && config.channelBinding().isPresent()) {
      throw new IllegalArgumentException(
          "the connection has no channel binding of the type "
              + config.channelBinding().get()
              + ": channel binding requires TLS, and tls-exporter requires TLS 1.3");
    }
    for (Authentication method : config.authentications()) {
      logins.put(method.method(), method.begin(binding));
    }
  }

  Hello hello() {
    Map<String, Object> extra = new LinkedHashMap<>();
    logins.values().forEach(login -> extra.putAll(login.authExtra()));
    return config.hello(extra);
  }

  /**
   * Returns the login that must answer a challenge.
   *
   * @throws IllegalArgumentException if the method was not offered, or a challenge is pending
   */
  Login challenged(Challenge challenge) {
    Login login = logins.get(challenge.authMethod());
    if (login == null) {
      throw new IllegalArgumentException(
          "the router sent a challenge for the method "
              + challenge.authMethod()
              + ", which the client did not offer");
    }
    if (isAnswering) {
      throw new IllegalArgumentException(
          "the router sent a second challenge before the first was answered");
    }
    isAnswering = true;
    challenged = login;
    return login;
  }

  /** Called when the challenge is answered. */
  void answered() {
    isAnswering = false;
  }

  /**
   * Verifies the router's proof of identity in WELCOME. If there was no challenge, at least one
   * offered method must accept the WELCOME.
   *
   * @throws IllegalArgumentException if the verification fails
   */
  void welcomed(Welcome welcome) {
    Map<String, Object> shown = authExtra(welcome);
    if (challenged != null) {
      challenged.welcomed(shown);
      return;
    }
    IllegalArgumentException wrong = null;
    for (Login login : logins.values()) {
      try {
        login.welcomed(shown);
        return;
      } catch (IllegalArgumentException e) {
        wrong = e;
      }
    }
    if (wrong != null) {
      throw wrong;
    }
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> authExtra(Welcome welcome) {
    return welcome.details().get("authextra") instanceof Map<?, ?> extra
        ? (Map<String, Object>) extra
        : Map.of();
  }
}
