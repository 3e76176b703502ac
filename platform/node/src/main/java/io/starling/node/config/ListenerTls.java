package io.starling.node.config;

import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Secret;
import io.starling.transport.tls.TlsSettings;
import io.starling.transport.tls.TlsSettings.ClientCertificates;
import io.starling.transport.tls.TlsSettings.Engine;
import io.starling.transport.tls.TlsSettings.Version;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code tls} of a listener. Without it the listener is not encrypted.
 *
 * @param certificate PEM file; null only with {@code developmentCertificate}
 * @param key PEM file; null only with {@code developmentCertificate}
 * @param keyPassword null when the key is not encrypted
 * @param trust PEM file; null when no client certificate is requested
 * @param revocationList null when no client certificate is revoked
 * @param versions not empty
 * @param reloadInterval zero when the files are read only once
 * @param engine the TLS implementation
 */
public record ListenerTls(
    @Key(
            unset = "development-certificate must be true",
            applies = Applies.TO_FILE_CONTENT,
            doc = "PEM file with the certificate chain.")
        @Nullable Path certificate,
    @Key(
            unset = "development-certificate must be true",
            applies = Applies.TO_FILE_CONTENT,
            doc = "PEM file with the private key (PKCS#8).")
        @Nullable Path key,
    @Key(unset = "the key is not encrypted", doc = "Password for the private key.")
        @Nullable Secret keyPassword,
    @Key(fallback = "none", doc = "Whether a client certificate is requested or required.")
        ClientCertificates clientAuth,
    @Key(
            unset = "no client certificate is accepted",
            applies = Applies.TO_FILE_CONTENT,
            doc = "PEM file with the certificate authorities that issue client certificates.")
        @Nullable Path trust,
    @Key(
            unset = "no certificate is revoked",
            applies = Applies.TO_FILE_CONTENT,
            doc =
                "PEM or DER file with the [revocation lists](tls.md#revoke-a-certificate)"
                    + " of the certificate authorities in `trust`.")
        @Nullable Path revocationList,
    @Key(fallback = "[TLSv1.3, TLSv1.2]", doc = "Accepted TLS versions.") List<Version> versions,
    @Key(
            fallback = "false",
            doc =
                "Generates a self-signed certificate at each start. Use it only for"
                    + " development.")
        boolean developmentCertificate,
    @Key(
            fallback = "1m",
            min = "1s",
            max = "1d",
            zero = "only once",
            doc =
                "How often to check the certificate files for changes. New connections use the"
                    + " new files.")
        Duration reloadInterval,
    @Key(
            fallback = "jdk",
            doc = "TLS implementation: Java's, or BoringSSL (netty-tcnative on Linux).")
        Engine engine) {

  /** Refuses invalid combinations with a {@link ConfigException}. */
  public ListenerTls {
    versions = List.copyOf(versions);
    if (developmentCertificate && certificate != null) {
      throw ConfigException.of(
          "development-certificate",
          "cannot be true if 'certificate' is set; remove one of the two keys");
    }
    if (!developmentCertificate && certificate == null) {
      throw ConfigException.of(
          "certificate", "missing; give certificate and key, or development-certificate: true");
    }
    if ((certificate == null) != (key == null)) {
      throw ConfigException.of(
          certificate == null ? "certificate" : "key", "missing; set both certificate and key");
    }
    if (clientAuth != ClientCertificates.NONE && trust == null) {
      throw ConfigException.of(
          "trust", "missing; client-auth needs the trusted certificate authorities");
    }
    if (revocationList != null && clientAuth == ClientCertificates.NONE) {
      throw ConfigException.of(
          "revocation-list", "has no effect; set client-auth to optional or required");
    }
    if (versions.isEmpty() || Set.copyOf(versions).size() < versions.size()) {
      throw ConfigException.of("versions", "must list at least one version, without duplicates");
    }
  }

  /**
   * Returns the transport's TLS settings.
   *
   * @param directory where a development certificate is stored
   */
  public TlsSettings settings(Path directory) {
    TlsSettings usual =
        certificate == null || key == null
            ? TlsSettings.development(directory)
            : TlsSettings.of(certificate, key, keyPassword == null ? null : keyPassword.reveal());
    return usual
        .withClients(clientAuth, trust)
        .withRevocationList(revocationList)
        .withVersions(Set.copyOf(versions))
        .withReloadInterval(reloadInterval)
        .withEngine(engine);
  }
}
