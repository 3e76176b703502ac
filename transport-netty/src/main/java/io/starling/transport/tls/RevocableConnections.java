package io.starling.transport.tls;

import io.netty.channel.Channel;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open connections of a listener that have a client certificate. It closes those whose
 * certificate a new revocation list names.
 *
 * <p>Threads: safe for all.
 */
final class RevocableConnections {

  private static final Logger LOG = LoggerFactory.getLogger(RevocableConnections.class);

  private final Map<Channel, Certificate[]> chains = new ConcurrentHashMap<>();
  private volatile ClientTrust trust;

  RevocableConnections(ClientTrust trust) {
    this.trust = trust;
  }

  /** Adds a connection after its handshake, which may have used an earlier list. */
  void add(Channel channel, SSLSession session) {
    try {
      Certificate[] chain = session.getPeerCertificates();
      chains.put(channel, chain);
      var _ = channel.closeFuture().addListener(_ -> chains.remove(channel));
      closeIfRevoked(channel, chain);
    } catch (SSLPeerUnverifiedException _) {
      // The client has no certificate to revoke.
    }
  }

  /** Checks all connections against new revocation lists. */
  void check(ClientTrust next) {
    trust = next;
    chains.forEach(this::closeIfRevoked);
  }

  private void closeIfRevoked(Channel channel, Certificate[] chain) {
    if (trust.revokes(chain) && chain[0] instanceof X509Certificate own) {
      LOG.atInfo()
          .addKeyValue("subject", own.getSubjectX500Principal().getName())
          .addKeyValue("serial", own.getSerialNumber().toString(16))
          .log("a connection is closed, because its certificate is revoked");
      var _ = channel.close();
    }
  }
}
