package io.starling.transport.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.util.concurrent.ImmediateExecutor;
import io.starling.settings.FileFingerprint;
import io.starling.transport.link.InputEnd;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates of one listener. New connections use the newest readable ones. Open connections
 * are not affected by a reload, unless it revokes their client's certificate.
 *
 * <p>Threads: safe for all. The constructor and reloads block on file I/O.
 */
public final class TlsContext {

  private static final Logger log = LoggerFactory.getLogger(TlsContext.class);

  private static final List<String> CIPHERS =
      List.of(
          "TLS_AES_256_GCM_SHA384",
          "TLS_AES_128_GCM_SHA256",
          "TLS_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

  private final TlsSettings settings;
  private final Duration handshakeTimeout;
  private final List<String> protocols;
  private final @Nullable RevocableConnections revocable;
  private volatile SslContext current;

  /** The current server certificate and key. */
  private volatile Credentials own;

  private volatile @Nullable ClientTrust clients;
  private volatile @Nullable String problem;
  private volatile @Nullable String revocationProblem;
  private boolean isOverdueLogged;
  private Map<Path, FileFingerprint> inUse;

  /**
   * Reads the certificates.
   *
   * @param protocols the ALPN protocols, in order of preference; may be empty
   * @throws IOException if the files cannot be read or do not match
   */
  public TlsContext(TlsSettings settings, Duration handshakeTimeout, List<String> protocols)
      throws IOException {
    if (settings.engine() == TlsSettings.Engine.JDK) {
      NativeCrypto.install();
    }
    this.settings = settings;
    this.handshakeTimeout = handshakeTimeout;
    this.protocols = List.copyOf(protocols);
    this.inUse = FileFingerprint.ofAll(files());
    this.own = credentials();
    this.clients = clientTrust();
    this.current = contextOf(own, clients);
    this.revocable =
        clients == null || settings.revocationList() == null
            ? null
            : new RevocableConnections(clients);
    warnIfOverdue();
  }

  /** Returns the server certificate for new connections. */
  public X509Certificate certificate() {
    return own.chain().getFirst();
  }

  /** Returns the certificates in use. A {@link #revocationProblem} is not repeated there. */
  public ServedTls served() {
    ClientTrust trust = clients;
    String latest = problem;
    return new ServedTls(
        certificate(),
        trust == null ? List.of() : trust.authorities(),
        Objects.equals(latest, revocationProblem) ? null : latest);
  }

  /** Returns why the listener uses an earlier revocation list instead of its file, or null. */
  public @Nullable String revocationProblem() {
    return revocationProblem;
  }

  /**
   * Adds TLS to the end of a new connection's pipeline.
   *
   * @param threads run the key exchange and the signatures of Java's engine. BoringSSL cannot
   *     delegate them.
   */
  public SslHandler addTo(Channel channel, Executor threads) {
    if (settings.engine() == TlsSettings.Engine.OPENSSL) {
      return addHandler(channel, ImmediateExecutor.INSTANCE);
    }
    HandshakeTasks tasks = new HandshakeTasks(threads);
    channel.pipeline().addLast(tasks);
    InputEnd.watch(channel);
    SslHandler handler = addHandler(channel, tasks);
    var _ =
        handler
            .handshakeFuture()
            .addListener(
                done -> {
                  if (done.isSuccess()) {
                    channel.pipeline().remove(tasks);
                  }
                });
    return handler;
  }

  private SslHandler addHandler(Channel channel, Executor tasks) {
    SslHandler handler = current.newHandler(channel.alloc(), tasks);
    handler.setHandshakeTimeoutMillis(handshakeTimeout.toMillis());
    channel.pipeline().addLast(handler);
    return handler;
  }

  /** Closes a connection if its client's certificate is revoked. Its handshake must be complete. */
  public void watch(Channel channel, SslHandler handler) {
    if (revocable != null) {
      revocable.add(channel, handler.engine().getSession());
    }
  }

  /** Returns the channel bindings of a connection whose handshake is complete. */
  public TlsBindings bindingsOf(SslHandler handler) {
    return new TlsBindings(handler.engine(), revocable != null);
  }

  /**
   * Reloads the certificates if their files have changed. On failure, the old ones stay in use.
   *
   * @throws IOException if the files cannot be read or do not match
   */
  public synchronized void reload() throws IOException {
    if (settings.identity() instanceof TlsSettings.Development) {
      use(credentials(), clients); // A development certificate renews itself.
    }
    readChanged();
  }

  private void readChanged() throws IOException {
    Map<Path, FileFingerprint> present = FileFingerprint.ofAll(files());
    if (present.equals(inUse) && problem == null) {
      return;
    }
    try {
      read();
    } catch (IOException unusable) {
      problem = unusable.getMessage();
      throw unusable;
    }
    problem = null;
    inUse = present;
    log.atInfo().addKeyValue("identity", settings.identity()).log("certificates reloaded");
  }

  /**
   * Reloads when a file has changed. A failure is logged and tried again the next time: one file
   * may have been written and the other not yet.
   */
  public synchronized void reloadIfChanged() {
    try {
      readChanged();
    } catch (IOException failed) {
      log.atWarn()
          .addKeyValue("identity", settings.identity())
          .addKeyValue("error", failed.getMessage())
          .log("certificates could not be reloaded, the old ones stay in use");
    }
    warnIfOverdue();
  }

  private void warnIfOverdue() {
    List<X500Principal> issuers =
        clients == null ? List.of() : clients.overdueIssuers(Instant.now());
    if (!issuers.isEmpty() && !isOverdueLogged) {
      log.atWarn()
          .addKeyValue("file", settings.revocationList())
          .addKeyValue("issuers", issuers)
          .log("a revocation list is past its next update, and stays in use until it is replaced");
    }
    isOverdueLogged = !issuers.isEmpty();
  }

  private List<Path> files() {
    List<Path> files = new ArrayList<>();
    if (settings.identity() instanceof TlsSettings.Files identity) {
      files.add(identity.certificate());
      files.add(identity.key());
    }
    Optional.ofNullable(settings.clientAuthorities()).ifPresent(files::add);
    Optional.ofNullable(settings.revocationList()).ifPresent(files::add);
    return files;
  }

  /**
   * A broken certificate does not block a revocation, and a broken list does not block a renewal.
   */
  private void read() throws IOException {
    try {
      readClientTrust();
      revocationProblem = null;
    } catch (IOException unusable) {
      revocationProblem = revocable == null ? null : unusable.getMessage();
      throw unusable;
    } finally {
      use(credentials(), clients);
    }
  }

  /** An outdated list undoes no revocation, and does not block other authorities' lists. */
  private void readClientTrust() throws IOException {
    ClientTrust next = clientTrust();
    if (next == null || clients == null) {
      return;
    }
    List<RevocationList> kept = clients.listsLostIn(next);
    use(own, next.with(kept));
    if (!kept.isEmpty()) {
      throw new IOException(
          settings.revocationList()
              + " lacks "
              + kept.getFirst()
              + ", and has no newer list from that issuer");
    }
  }

  /** A new context resumes no TLS session of an earlier one, which would skip the check. */
  private void use(Credentials identity, @Nullable ClientTrust trust) throws IOException {
    current = contextOf(identity, trust);
    own = identity;
    if (revocable != null && trust != null && !trust.equals(clients)) {
      revocable.check(trust);
    }
    clients = trust;
  }

  private @Nullable ClientTrust clientTrust() throws IOException {
    Path authorities = settings.clientAuthorities();
    if (authorities == null) {
      return null;
    }
    FileFingerprint.requireComplete(authorities, inUse.get(authorities));
    return ClientTrust.read(authorities, settings.revocationList());
  }

  private Credentials credentials() throws IOException {
    try {
      return switch (settings.identity()) {
        case TlsSettings.Files files -> {
          FileFingerprint.requireComplete(files.certificate(), inUse.get(files.certificate()));
          yield Credentials.read(files.certificate(), files.key(), files.password());
        }
        case TlsSettings.Development development ->
            DevelopmentCertificate.in(development.directory());
      };
    } catch (IllegalArgumentException failed) {
      throw unusable(failed);
    }
  }

  private static IOException unusable(Exception failed) {
    return new IOException("certificates are unusable: " + failed.getMessage(), failed);
  }

  private SslContext contextOf(Credentials identity, @Nullable ClientTrust trust)
      throws IOException {
    try {
      SslContextBuilder builder = SslContextBuilder.forServer(identity.key(), identity.chain());
      builder
          .sslProvider(provider())
          .protocols(settings.versions().stream().map(TlsSettings.Version::toString).toList())
          .ciphers(CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
          .clientAuth(
              switch (settings.clientCertificates()) {
                case NONE -> ClientAuth.NONE;
                case OPTIONAL -> ClientAuth.OPTIONAL;
                case REQUIRED -> ClientAuth.REQUIRE;
              });
      if (!protocols.isEmpty()) {
        builder.applicationProtocolConfig(
            new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                protocols));
      }
      if (trust != null) {
        AtomicBoolean isOutdated = new AtomicBoolean();
        builder.trustManager(
            trust.trustManager(
                () -> {
                  if (!isOutdated.getAndSet(true)) {
                    Thread.startVirtualThread(this::endSessions);
                  }
                }));
      }
      return builder.build();
    } catch (SSLException | GeneralSecurityException | IllegalArgumentException failed) {
      throw unusable(failed);
    }
  }

  /**
   * Makes all clients do a full handshake next time. A client with a renewed certificate would
   * otherwise offer its refused session again and again, and one session ticket cannot be
   * withdrawn.
   */
  private synchronized void endSessions() {
    try {
      use(own, clients);
    } catch (IOException failed) {
      log.atWarn()
          .addKeyValue("error", failed.getMessage())
          .log("cannot reset the TLS sessions of a listener");
    }
  }

  private SslProvider provider() throws SSLException {
    return switch (settings.engine()) {
      case JDK -> SslProvider.JDK;
      case OPENSSL -> {
        if (!OpenSsl.isAvailable()) {
          throw new SSLException("no BoringSSL here", OpenSsl.unavailabilityCause());
        }
        yield SslProvider.OPENSSL;
      }
    };
  }
}
