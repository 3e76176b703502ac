package io.starling.kit.http;

import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.transport.tls.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The TLS files of an outgoing connection, and the section {@code tls} that names them. {@link
 * OutboundPolicy#certificates} has their latest usable content.
 */
public record ClientTls(
    @Key(
            unset = "Java's default authorities",
            applies = Applies.AT_RELOAD,
            doc = "PEM file with the certificate authorities to trust.")
        @Nullable Path ca,
    @Key(
            unset = "none",
            applies = Applies.AT_RELOAD,
            doc = "PEM file with the node's client certificate.")
        @Nullable Path certificate,
    @Key(
            unset = "none",
            applies = Applies.AT_RELOAD,
            doc = "PEM file with the client certificate's private key.")
        @Nullable Path key) {

  /** Trusts Java's default authorities, and has no client certificate. */
  public static final ClientTls DEFAULT = new ClientTls(null, null, null);

  /** Requires both certificate and key, or neither. */
  public ClientTls {
    if ((certificate == null) != (key == null)) {
      throw ConfigException.of("certificate", "set both certificate and key, or neither");
    }
  }

  /** Returns the files of a connection without a client certificate. */
  public static ClientTls trusting(@Nullable Path ca) {
    return new ClientTls(ca, null, null);
  }

  /** Returns the configured files. */
  public List<Path> files() {
    return Stream.concat(
            Stream.ofNullable(ca),
            certificate == null || key == null ? Stream.empty() : Stream.of(certificate, key))
        .toList();
  }

  /**
   * Reads the files, as a listener reads its own.
   *
   * @throws IOException if a file is unusable, or the key does not match the certificate
   */
  public TlsMaterial read() throws IOException {
    return new TlsMaterial(
        ca == null ? List.of() : Credentials.authorities(ca),
        certificate == null || key == null ? null : Credentials.read(certificate, key, null));
  }
}
