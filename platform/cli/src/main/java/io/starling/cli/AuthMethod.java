package io.starling.cli;

import java.util.Locale;

/** A WAMP authentication method. */
public enum AuthMethod {
  /** No credentials. */
  ANONYMOUS,
  /** Sends a ticket as plain text. */
  TICKET,
  /** Sends the password as plain text. */
  PASSWORD,
  /** Proves the password without sending it. */
  WAMPCRA,
  /** Like WAMP-CRA, but the router also proves that it knows the password. */
  WAMP_SCRAM,
  /** Signs with an Ed25519 key. */
  CRYPTOSIGN;

  /** Returns the name on the wire. */
  @Override
  public String toString() {
    return this == WAMP_SCRAM ? "wamp-scram" : name().toLowerCase(Locale.ROOT);
  }
}
