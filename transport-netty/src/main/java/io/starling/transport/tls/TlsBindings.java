package io.starling.transport.tls;

import io.starling.router.port.ChannelBindings;
import io.starling.wamp.auth.ChannelBinding;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * A TLS connection's channel bindings. {@code tls-exporter} needs TLS 1.3 and the JDK's engine.
 * {@code tls-server-end-point} always works.
 *
 * @param engine must have completed its handshake
 * @param checksRevocation whether the connection's listener has a revocation list
 */
public record TlsBindings(SSLEngine engine, boolean checksRevocation) implements ChannelBindings {

  @Override
  public @Nullable ChannelBinding of(String type) {
    return ChannelBinding.ofRouter(type, engine.getSession());
  }

  @Override
  public @Nullable X509Certificate clientCertificate() {
    try {
      return engine.getSession().getPeerCertificates()[0] instanceof X509Certificate own
          ? own
          : null;
    } catch (SSLPeerUnverifiedException _) {
      return null;
    }
  }
}
