package io.starling.security.model;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The authentication methods, named as in {@code authmethods} of HELLO. */
public enum AuthMethod {
  /** No proof: a random identity and the role {@code anonymous}. */
  ANONYMOUS,
  /** No proof: the client's authid is believed. */
  TRUST,
  /** The plain password. */
  PASSWORD,
  /** A ticket, or the plain password under a method name that more client libraries know. */
  TICKET,
  /** WAMP, "Challenge Response Authentication". */
  WAMPCRA,
  /** WAMP, "Salted Challenge Response Authentication Mechanism". */
  WAMP_SCRAM,
  /** The SCRAM of Autobahn and Crossbar.io, with its own exchange and password record. */
  SCRAM,
  /** WAMP, "Cryptosign-based Authentication": an Ed25519 key. */
  CRYPTOSIGN,
  /** A token signed by the realm, or by an issuer that the realm trusts. */
  OAUTH2,
  /** A TLS client certificate. */
  TLS,
  /** A login cookie: from a login at an OpenID provider, or from an earlier WAMP login. */
  COOKIE,
  /** Bondy's name for OpenID logins. Clients never use it, but its sources limit these logins. */
  OIDCRP;

  /** A realm's default methods, as in Bondy. */
  public static final List<AuthMethod> USUAL = List.of(ANONYMOUS, PASSWORD, WAMPCRA, TICKET);

  private final String wireName =
      name().equals("WAMP_SCRAM") ? "wamp-scram" : name().toLowerCase(Locale.ROOT);

  /** Returns the name on the wire and in documents. */
  public String wireName() {
    return wireName;
  }

  /** Returns the method of a name, or null. */
  public static @Nullable AuthMethod of(String wireName) {
    for (AuthMethod method : values()) {
      if (method.wireName.equals(wireName)) {
        return method;
      }
    }
    return null;
  }

  @Override
  public String toString() {
    return wireName;
  }
}
