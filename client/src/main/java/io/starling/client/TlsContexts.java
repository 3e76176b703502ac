package io.starling.client;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Makes the TLS context of a client's connections. */
final class TlsContexts {

  private TlsContexts() {}

  /**
   * Makes a context.
   *
   * @throws IllegalArgumentException when a file is not what it should be
   */
  static SslContext of(TlsTrust trust, Optional<ClientCertificate> certificate) {
    // Java's own, since logins cannot be bound to connections of others.
    SslContextBuilder builder = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
    switch (trust) {
      case TlsTrust.Authorities ignored -> {}
      case TlsTrust.AuthoritiesOf file -> trust(builder, file.pemFile());
      case TlsTrust.Anybody ignored ->
          builder
              .trustManager(InsecureTrustManagerFactory.INSTANCE)
              .endpointIdentificationAlgorithm("");
    }
    certificate.ifPresent(shown -> show(builder, shown));
    try {
      return builder.build();
    } catch (SSLException e) {
      throw new IllegalArgumentException("TLS cannot be set up with " + trust, e);
    }
  }

  private static void show(SslContextBuilder builder, ClientCertificate certificate) {
    try {
      builder.keyManager(certificate.pemFile().toFile(), certificate.keyFile().toFile());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "cannot load the client's certificate and key from "
              + certificate.pemFile()
              + " and "
              + certificate.keyFile(),
          e);
    }
  }

  private static void trust(SslContextBuilder builder, Path authorities) {
    try {
      builder.trustManager(authorities.toFile());
    } catch (IllegalArgumentException e) {
      String reason =
          Files.isReadable(authorities)
              ? "it has no certificate in PEM format"
              : "it cannot be read, or is not there";
      throw new IllegalArgumentException(
          "cannot load the trusted CA certificates from " + authorities + ": " + reason, e);
    }
  }
}
