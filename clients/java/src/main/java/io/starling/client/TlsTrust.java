package io.starling.client;

import java.nio.file.Path;

/** Which routers a client trusts over TLS. Immutable. */
public sealed interface TlsTrust {

  /** Trusts the certificates that the JVM's trust store accepts. */
  static TlsTrust system() {
    return new Authorities();
  }

  /**
   * Trusts the certificates that one of the given CAs has signed.
   *
   * @param pemFile the CA certificates, in PEM format
   */
  static TlsTrust authorities(Path pemFile) {
    return new AuthoritiesOf(pemFile);
  }

  /**
   * Trusts any router. Only for local tests: a man in the middle can read and change all traffic.
   */
  static TlsTrust insecure() {
    return new Anybody();
  }

  /** The CAs in the JVM's trust store. */
  record Authorities() implements TlsTrust {}

  /** The CAs in a PEM file. */
  record AuthoritiesOf(Path pemFile) implements TlsTrust {}

  /** Verifies neither the certificate nor the host name. */
  record Anybody() implements TlsTrust {}
}
