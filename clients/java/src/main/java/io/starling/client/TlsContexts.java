package io.starling.client;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the TLS context for each connection of a client, from the current contents of its
 * certificate, key and authority files.
 *
 * <p>Threads: safe for all. It reads files, so do not call it on an event loop.
 */
final class TlsContexts {

  private static final Logger LOG = LoggerFactory.getLogger(TlsContexts.class);

  private final TlsTrust trust;
  private final Optional<ClientCertificate> certificate;
  private List<ByteBuffer> contents;
  private SslContext context;

  /**
   * Reads the files.
   *
   * @throws IllegalArgumentException if a file is unusable
   */
  TlsContexts(TlsTrust trust, Optional<ClientCertificate> certificate) {
    this.trust = trust;
    this.certificate = certificate;
    this.contents = readFiles();
    this.context = build();
  }

  /** Keeps the previous context while a file is unusable, as it can be during a renewal. */
  synchronized SslContext current() {
    List<ByteBuffer> current = readFiles();
    if (!current.equals(contents)) {
      try {
        context = build();
        contents = current;
      } catch (IllegalArgumentException unusable) {
        LOG.atWarn()
            .addKeyValue("error", unusable.getMessage())
            .log(
                "the changed TLS files are unusable, so the client keeps using the"
                    + " previous ones");
      }
    }
    return context;
  }

  private List<ByteBuffer> readFiles() {
    List<Path> files = new ArrayList<>();
    certificate.ifPresent(own -> files.addAll(List.of(own.pemFile(), own.keyFile())));
    if (trust instanceof TlsTrust.AuthoritiesOf authorities) {
      files.add(authorities.pemFile());
    }
    return files.stream().map(TlsContexts::contentsOf).toList();
  }

  private static ByteBuffer contentsOf(Path file) {
    try {
      return ByteBuffer.wrap(Files.readAllBytes(file));
    } catch (IOException e) {
      return ByteBuffer.allocate(0); // build() reports the unreadable file.
    }
  }

  private SslContext build() {
    // Channel binding works only with the JDK's TLS provider.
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
      builder.keyManager(
          PemFiles.privateKey(certificate.keyFile()), PemFiles.certificates(certificate.pemFile()));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "cannot load the client's certificate and key from "
              + certificate.pemFile()
              + " and "
              + certificate.keyFile()
              + ": "
              + e.getMessage(),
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
              : "it does not exist or cannot be read";
      throw new IllegalArgumentException(
          "cannot load the trusted CA certificates from " + authorities + ": " + reason, e);
    }
  }
}
