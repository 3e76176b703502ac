package io.starling.transport.tls;

import io.netty.handler.ssl.ResumableX509ExtendedTrustManager;
import java.net.Socket;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Checks a client's certificate in each handshake. TLS itself skips that check when a client
 * resumes a session, so Netty asks for it separately.
 *
 * <p>Threads: safe for all.
 */
final class ClientCertificateCheck extends X509ExtendedTrustManager
    implements ResumableX509ExtendedTrustManager {

  private final X509ExtendedTrustManager chains;
  private final ClientTrust trust;
  private final Runnable resumptionRefused;

  ClientCertificateCheck(
      X509ExtendedTrustManager chains, ClientTrust trust, Runnable resumptionRefused) {
    this.chains = chains;
    this.trust = trust;
    this.resumptionRefused = resumptionRefused;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    chains.checkClientTrusted(chain, type, engine);
    refuseRevoked(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    chains.checkClientTrusted(chain, type, socket);
    refuseRevoked(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    chains.checkClientTrusted(chain, type);
    refuseRevoked(chain);
  }

  /**
   * Only an expired certificate costs a full check. That check decides, because a chain can contain
   * an expired certificate that it does not need.
   */
  @Override
  public void resumeClientTrusted(X509Certificate[] chain, SSLEngine engine)
      throws CertificateException {
    Instant now = Instant.now();
    try {
      if (Stream.of(chain).anyMatch(it -> it.getNotAfter().toInstant().isBefore(now))) {
        chains.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
      }
      refuseRevoked(chain);
    } catch (CertificateException refused) {
      resumptionRefused.run();
      throw refused;
    }
  }

  private void refuseRevoked(X509Certificate[] chain) throws CertificateException {
    if (trust.revokes(chain)) {
      // The reason becomes the alert that the client gets.
      throw new CertificateException(
          new CertPathValidatorException(
              "the certificate of " + chain[0].getSubjectX500Principal() + " is revoked",
              null,
              null,
              -1,
              CertPathValidatorException.BasicReason.REVOKED));
    }
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return chains.getAcceptedIssuers();
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    throw notForServers();
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    throw notForServers();
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw notForServers();
  }

  @Override
  public void resumeServerTrusted(X509Certificate[] chain, SSLEngine engine)
      throws CertificateException {
    throw notForServers();
  }

  private static CertificateException notForServers() {
    return new CertificateException("a listener does not connect to servers");
  }
}
