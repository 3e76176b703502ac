package io.starling.client.auth;

import io.starling.wamp.auth.ChannelBinding;
import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Challenge;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An authentication method, which supplies the client's part of HELLO and answers CHALLENGE.
 *
 * <p>Immutable, usable for any number of clients and sessions. Secrets never appear in {@code
 * toString}.
 *
 * {@snippet :
 * ClientConfig.builder("wss://router.example/ws", "realm1")
 *     .authentication(Authentication.wampCra("peter", "secret1"))
 *     .build();
 * }
 */
public interface Authentication {

  /** Returns an anonymous login. The router assigns an identity. */
  static Authentication anonymous() {
    return Unchallenged.ANONYMOUS;
  }

  /** Returns a login with the TLS client certificate. */
  static Authentication certificate() {
    return Unchallenged.TLS;
  }

  /**
   * Returns a login with a ticket. This opaque secret is sent in plain text, so use TLS.
   *
   * @param authid the user name
   */
  static Authentication ticket(String authid, String ticket) {
    return Bearer.fixed("ticket", authid, ticket);
  }

  /**
   * Returns a login with a password. It is sent in plain text, so use TLS.
   *
   * @param authid the user name
   */
  static Authentication password(String authid, String password) {
    return Bearer.fixed("password", authid, password);
  }

  /**
   * Returns a login with tickets that expire, renewed as described for {@link #token}.
   *
   * @param authid the user name
   */
  static Authentication tickets(String authid, Supplier<String> source) {
    return Bearer.renewable("ticket", Optional.of(authid), source);
  }

  /**
   * Returns a login with OAuth 2.0 access tokens.
   *
   * @param source returns a valid token, and may block. The client calls it for each login, and to
   *     renew an open session before its token expires. If it throws, the client tries again
   */
  static Authentication token(Supplier<String> source) {
    return Bearer.renewable("oauth2", Optional.empty(), source);
  }

  /**
   * Returns a WAMP-CRA login with a shared secret, which is salted if the router requests it.
   *
   * @param authid the user name
   */
  static Authentication wampCra(String authid, String secret) {
    return new WampCra(authid, secret);
  }

  /**
   * Returns a SCRAM login (RFC 5802). Nothing that the router sees or stores lets it impersonate
   * the client, and the router must prove that it knows the password's stored form. The client
   * accepts PBKDF2 with 4,096 to 10,000,000 iterations, and Argon2id with 1 to 256 MiB and at most
   * 4 GiB over all passes.
   *
   * @param authid the user name
   * @throws IllegalArgumentException if the name or the password has characters that SASLprep (RFC
   *     4013) prohibits, or the password is empty
   */
  static Authentication scram(String authid, String password) {
    return new WampScram(authid, password);
  }

  /**
   * Returns a cryptosign login. The router identifies the client by its Ed25519 key.
   *
   * @param privateKeyHex the seed of the key, 64 hexadecimal digits
   * @throws IllegalArgumentException if the key is malformed
   */
  static Authentication cryptosign(String privateKeyHex) {
    return new Cryptosign(Optional.empty(), privateKeyHex);
  }

  /**
   * Returns a cryptosign login with a named user's Ed25519 key.
   *
   * @param authid the user name
   * @param privateKeyHex the seed of the key, 64 hexadecimal digits
   * @throws IllegalArgumentException if the key is malformed
   */
  static Authentication cryptosign(String authid, String privateKeyHex) {
    return new Cryptosign(Optional.of(authid), privateKeyHex);
  }

  /** Returns the method's name for HELLO's {@code authmethods}. */
  String method();

  /** Returns the {@code authid} of HELLO. */
  Optional<String> authid();

  /** Returns the supplier of new credentials, if the method can renew an open session. */
  default Optional<Supplier<String>> credentialSource() {
    return Optional.empty();
  }

  /** Returns the entries for HELLO's {@code authextra} that are the same for every login. */
  default Map<String, Object> authExtra() {
    return Map.of();
  }

  /**
   * Returns whether the method supports a type of {@link ChannelBinding}.
   *
   * @param type one of {@link ChannelBinding#TYPES}
   */
  default boolean canBind(String type) {
    return false;
  }

  /**
   * Starts a login attempt. Override this only if the method keeps state or supports channel
   * binding.
   *
   * @param binding the channel binding to use, or null for none
   */
  default Login begin(@Nullable ChannelBinding binding) {
    return new Login() {
      @Override
      public Map<String, Object> authExtra() {
        return Authentication.this.authExtra();
      }

      @Override
      public Authenticate answer(Challenge challenge) {
        return Authentication.this.answer(challenge);
      }
    };
  }

  /**
   * Answers a challenge of this method. It may block.
   *
   * @throws IllegalArgumentException if the challenge is invalid, which aborts the login
   */
  Authenticate answer(Challenge challenge);
}
