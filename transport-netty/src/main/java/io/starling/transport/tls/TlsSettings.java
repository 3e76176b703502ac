package io.starling.transport.tls;

import io.starling.wamp.text.DurationText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A listener's TLS settings. Only authenticated ciphers with forward secrecy are enabled.
 *
 * @param identity the node's certificate and key
 * @param clientCertificates whether clients present certificates
 * @param clientAuthorities a PEM file with the CAs for client certificates; null for Java's trust
 *     store
 * @param versions the enabled TLS versions
 * @param reloadInterval how often the files are checked for changes; zero for never
 * @param engine the TLS implementation
 * @param revocationList a file with the revocation lists of the client authorities; null for none
 */
public record TlsSettings(
    Identity identity,
    ClientCertificates clientCertificates,
    @Nullable Path clientAuthorities,
    Set<Version> versions,
    Duration reloadInterval,
    Engine engine,
    @Nullable Path revocationList) {

  private static final Set<Version> ALL_VERSIONS = Set.copyOf(EnumSet.allOf(Version.class));
  private static final Duration RELOAD_DEFAULT = Duration.ofMinutes(1);

  public TlsSettings {
    versions = Set.copyOf(versions);
    if (versions.isEmpty()) {
      throw new IllegalArgumentException("no TLS version is enabled");
    }
    if (revocationList != null && clientAuthorities == null) {
      throw new IllegalArgumentException(
          "a revocation list needs the certificate authorities that issue client certificates");
    }
    if (reloadInterval.isNegative()) {
      throw new IllegalArgumentException(
          "the reload interval must not be negative: " + DurationText.of(reloadInterval));
    }
  }

  /** Creates settings without a revocation list. */
  public TlsSettings(
      Identity identity,
      ClientCertificates clientCertificates,
      @Nullable Path clientAuthorities,
      Set<Version> versions,
      Duration reloadInterval,
      Engine engine) {
    this(identity, clientCertificates, clientAuthorities, versions, reloadInterval, engine, null);
  }

  /** The node's certificate and key. */
  public sealed interface Identity permits Files, Development {}

  /**
   * PEM files, which are reloaded when they change.
   *
   * @param certificate the leaf certificate, followed by its issuers
   * @param key the private key in PKCS #8
   * @param password the key's password, or null
   */
  public record Files(Path certificate, Path key, @Nullable String password) implements Identity {

    /** Does not show the password. */
    @Override
    public String toString() {
      return "Files[certificate=" + certificate + ", key=" + key + "]";
    }
  }

  /**
   * A self-signed certificate, for development.
   *
   * @param directory where it is stored between starts
   */
  public record Development(Path directory) implements Identity {}

  /** Whether clients present certificates. */
  public enum ClientCertificates {
    /** No certificate is requested. */
    NONE,
    /** A certificate is optional, but must be valid if presented. */
    OPTIONAL,
    /** A valid certificate is required. */
    REQUIRED
  }

  /** A TLS version. Older versions are insecure. */
  public enum Version {
    /** TLS 1.2. */
    TLS_1_2("TLSv1.2"),
    /** TLS 1.3. */
    TLS_1_3("TLSv1.3");

    private final String protocol;

    Version(String protocol) {
      this.protocol = protocol;
    }

    /** Returns the standard name, such as {@code TLSv1.3}. */
    @Override
    public String toString() {
      return protocol;
    }
  }

  /** An implementation of TLS. */
  public enum Engine {
    /** Java's own; works everywhere. */
    JDK,
    /** BoringSSL by netty-tcnative, which has to be on the class path. */
    OPENSSL
  }

  /** Returns settings for certificate files, without client certificates. */
  public static TlsSettings of(Path certificate, Path key) {
    return of(certificate, key, null);
  }

  /** Returns settings for certificate files whose key may have a password. */
  public static TlsSettings of(Path certificate, Path key, @Nullable String password) {
    return of(new Files(certificate, key, password));
  }

  /** Returns settings for a self-signed certificate. */
  public static TlsSettings development(Path directory) {
    return of(new Development(directory));
  }

  private static TlsSettings of(Identity identity) {
    return new TlsSettings(
        identity, ClientCertificates.NONE, null, ALL_VERSIONS, RELOAD_DEFAULT, Engine.JDK);
  }

  /** Returns a copy with other client certificate settings. */
  public TlsSettings withClients(ClientCertificates wanted, @Nullable Path authorities) {
    return new TlsSettings(
        identity, wanted, authorities, versions, reloadInterval, engine, revocationList);
  }

  /** Returns a copy with a file of revocation lists, or without one for null. */
  public TlsSettings withRevocationList(@Nullable Path file) {
    return new TlsSettings(
        identity, clientCertificates, clientAuthorities, versions, reloadInterval, engine, file);
  }

  public TlsSettings withVersions(Set<Version> some) {
    return new TlsSettings(
        identity,
        clientCertificates,
        clientAuthorities,
        some,
        reloadInterval,
        engine,
        revocationList);
  }

  public TlsSettings withReloadInterval(Duration interval) {
    return new TlsSettings(
        identity,
        clientCertificates,
        clientAuthorities,
        versions,
        interval,
        engine,
        revocationList);
  }

  public TlsSettings withEngine(Engine other) {
    return new TlsSettings(
        identity,
        clientCertificates,
        clientAuthorities,
        versions,
        reloadInterval,
        other,
        revocationList);
  }
}
