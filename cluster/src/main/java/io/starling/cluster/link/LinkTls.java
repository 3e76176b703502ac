package io.starling.cluster.link;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SniHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.Mapping;
import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.port.ClusterSettings.Tls;
import io.starling.cluster.wire.Octets;
import io.starling.settings.FileFingerprint;
import io.starling.transport.tls.ClientTrust;
import io.starling.transport.tls.Credentials;
import io.starling.transport.tls.SelfSigned;
import io.starling.transport.tls.ServedTls;
import io.starling.wamp.auth.ChannelBinding;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts the connections between nodes, always with TLS 1.3.
 *
 * <p>Data connections use BoringSSL if available, which takes half the time. It lacks the TLS
 * exporter that control connections need for authentication. The dialer therefore announces a
 * connection's purpose by its server name (SNI).
 *
 * <p>With a CA, both ends present certificates. Otherwise each node has a self-signed certificate,
 * which proves no identity. The {@link Handshake} proves that, bound to the connection.
 *
 * <p>Threads: handlers are created on the cluster's event loop. The rest is safe for all. The
 * constructor and reloading read files, and block.
 */
final class LinkTls {

  private static final Logger LOG = LoggerFactory.getLogger(LinkTls.class);

  private static final String PROTOCOL = "TLSv1.3";
  private static final Duration SELF_SIGNED_VALID = Duration.ofDays(3650);

  /** The server name (SNI) of data connections. */
  private static final String DATA = "data.starling.internal";

  enum Purpose {
    CONTROL,
    DATA
  }

  private record Ends(SslContext dialling, SslContext accepting) {}

  private record Contexts(Ends control, Ends data) {}

  private record Read(Contexts contexts, ServedTls served) {}

  private final @Nullable Tls files;
  private final HandshakeTimeout timeout;
  private volatile Contexts current;
  private volatile @Nullable ServedTls served;
  private Map<Path, FileFingerprint> inUse;

  /**
   * Loads or generates the certificate.
   *
   * @param files null for a self-signed certificate
   * @param timeout the TLS handshake timeout
   * @throws IOException if the files are unreadable or do not match
   */
  LinkTls(@Nullable Tls files, HandshakeTimeout timeout) throws IOException {
    this.files = files;
    this.timeout = timeout;
    this.inUse = FileFingerprint.ofAll(paths());
    if (files == null) {
      this.current = selfMade();
    } else {
      Read read = read(files);
      this.current = read.contexts;
      this.served = read.served;
    }
  }

  /** Returns the certificates in use; null if the node made its own. */
  @Nullable ServedTls served() {
    return served;
  }

  private static Contexts selfMade() throws IOException {
    SelfSigned made = SelfSigned.make("CN=starling cluster", SELF_SIGNED_VALID, List.of());
    return contexts(
        provider ->
            new Ends(
                build(
                    provider,
                    SslContextBuilder.forClient()
                        .trustManager(InsecureTrustManagerFactory.INSTANCE)),
                build(
                    provider,
                    SslContextBuilder.forServer(made.key(), made.certificate())
                        // Dialers show no certificate. The default would load the system's CAs.
                        .trustManager(made.certificate()))));
  }

  private static Read read(Tls files) throws IOException {
    try {
      Credentials own = Credentials.read(files.certificate(), files.key(), null);
      ClientTrust trust = ClientTrust.read(files.authority(), null);
      List<X509Certificate> authorities = trust.authorities();
      X509TrustManager dialers = trust.trustManager(() -> {}); // Nodes resume no sessions.
      Contexts made =
          contexts(
              provider ->
                  new Ends(
                      build(
                          provider,
                          SslContextBuilder.forClient()
                              .keyManager(own.key(), own.chain())
                              .trustManager(authorities)),
                      build(
                          provider,
                          SslContextBuilder.forServer(own.key(), own.chain())
                              .trustManager(dialers)
                              .clientAuth(ClientAuth.REQUIRE))));
      return new Read(made, new ServedTls(own.chain().getFirst(), authorities, null));
    } catch (GeneralSecurityException | IllegalArgumentException unusable) {
      throw new IOException(
          "the cluster's certificates are unusable: " + unusable.getMessage(), unusable);
    }
  }

  private interface EndsMaker {
    Ends make(SslProvider provider) throws SSLException;
  }

  private static Contexts contexts(EndsMaker maker) throws SSLException {
    Ends control = maker.make(SslProvider.JDK);
    return new Contexts(control, hasBoringSsl() ? maker.make(SslProvider.OPENSSL) : control);
  }

  private static boolean hasBoringSsl() {
    return OpenSsl.isAvailable() && SslProvider.isTlsv13Supported(SslProvider.OPENSSL);
  }

  /** Skips host name verification: the CA identifies nodes, which can have any address. */
  private static SslContext build(SslProvider provider, SslContextBuilder builder)
      throws SSLException {
    return builder
        .sslProvider(provider)
        .protocols(PROTOCOL)
        .endpointIdentificationAlgorithm(null)
        .build();
  }

  /** Creates the handler of an outgoing connection. */
  ChannelHandler dialling(Purpose purpose, ByteBufAllocator allocator) {
    SslHandler handler =
        switch (purpose) {
          case CONTROL -> current.control.dialling.newHandler(allocator);
          case DATA -> current.data.dialling.newHandler(allocator, DATA, -1);
        };
    handler.setHandshakeTimeoutMillis(timeoutMillis());
    return handler;
  }

  private long timeoutMillis() {
    return TimeUnit.NANOSECONDS.toMillis(timeout.nanos(System.nanoTime()));
  }

  /** Creates the handler of an incoming connection. */
  ChannelHandler accepting() {
    Contexts contexts = current;
    long timeoutMillis = timeoutMillis();
    return new SniHandler(
        (Mapping<String, SslContext>)
            name -> (DATA.equals(name) ? contexts.data : contexts.control).accepting,
        timeoutMillis) {
      @Override
      protected SslHandler newSslHandler(SslContext context, ByteBufAllocator allocator) {
        SslHandler handler = super.newSslHandler(context, allocator);
        handler.setHandshakeTimeoutMillis(timeoutMillis);
        return handler;
      }
    };
  }

  /**
   * Returns the TLS exporter value, which only the two ends know. Call it after the TLS handshake.
   *
   * @return null for a data connection
   */
  static @Nullable Octets exporter(Side side, SslHandler handler) {
    SSLSession session = handler.engine().getSession();
    ChannelBinding binding =
        side == Side.DIALER
            ? ChannelBinding.ofClient(ChannelBinding.TLS_EXPORTER, session)
            : ChannelBinding.ofRouter(ChannelBinding.TLS_EXPORTER, session);
    return binding == null ? null : Octets.of(binding.octets());
  }

  /** Returns the acceptor's certificate, on the dialer. */
  static Certificate acceptorOf(SslHandler handler) throws SSLPeerUnverifiedException {
    return handler.engine().getSession().getPeerCertificates()[0];
  }

  /** Returns whether the authority has issued two certificates for the same names. */
  boolean isRenewal(Certificate first, Certificate later) {
    try {
      return files != null
          && first instanceof X509Certificate one
          && later instanceof X509Certificate other
          && one.getSubjectX500Principal().equals(other.getSubjectX500Principal())
          && namesOf(one).equals(namesOf(other));
    } catch (CertificateParsingException malformed) {
      return false;
    }
  }

  private static Set<List<?>> namesOf(X509Certificate certificate)
      throws CertificateParsingException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names == null ? Set.of() : Set.copyOf(names);
  }

  /**
   * Reloads the files if they have changed. A failure is logged, keeps the old certificates, and is
   * retried at the next call.
   */
  synchronized void reloadIfChanged() {
    Tls present = files;
    ServedTls before = served;
    if (present == null || before == null) {
      return;
    }
    try {
      Map<Path, FileFingerprint> found = FileFingerprint.ofAll(paths());
      if (!found.equals(inUse) || before.problem() != null) {
        for (Path file : paths()) {
          FileFingerprint.requireComplete(file, inUse.get(file));
        }
        Read read = read(present);
        current = read.contexts;
        served = read.served;
        inUse = found;
        LOG.atInfo().addKeyValue("file", present.certificate()).log("certificates reloaded");
      }
    } catch (IOException failed) {
      served = new ServedTls(before.certificate(), before.authorities(), failed.getMessage());
      LOG.atWarn()
          .addKeyValue("file", present.certificate())
          .addKeyValue("error", failed.getMessage())
          .log("the cluster's certificates could not be reloaded, the old ones stay in use");
    }
  }

  private List<Path> paths() {
    return files == null ? List.of() : List.of(files.certificate(), files.key(), files.authority());
  }
}
