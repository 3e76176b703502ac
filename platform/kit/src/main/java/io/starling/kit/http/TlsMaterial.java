package io.starling.kit.http;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.starling.transport.tls.Credentials;
import java.security.Provider;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The certificates of an outgoing connection, read and checked.
 *
 * @param authorities empty for the default ones
 * @param identity the node's client certificate and its key; null for none
 */
public record TlsMaterial(List<X509Certificate> authorities, @Nullable Credentials identity) {

  /** Trusts the default authorities, and has no client certificate. */
  public static final TlsMaterial DEFAULT = new TlsMaterial(List.of(), null);

  /** Returns this material, with the parts that it lacks taken from another. */
  TlsMaterial orElse(TlsMaterial other) {
    return new TlsMaterial(
        authorities.isEmpty() ? other.authorities : authorities,
        identity == null ? other.identity : identity);
  }

  /** Returns the client certificate's subject; null if there is no such certificate. */
  public @Nullable X500Principal subject() {
    return identity == null ? null : identity.chain().getFirst().getSubjectX500Principal();
  }

  /** Returns a context for a library's connections. The library must check the server's name. */
  public SSLContext context() throws SSLException {
    return context(null, null);
  }

  /**
   * Like {@link #context()}, for a library that has TLS settings of its own.
   *
   * @param defaults the default authorities; null for Java's
   * @param provider null for Java's default
   */
  public SSLContext context(@Nullable TrustManagerFactory defaults, @Nullable Provider provider)
      throws SSLException {
    SslContextBuilder builder = builder().sslProvider(SslProvider.JDK).sslContextProvider(provider);
    if (authorities.isEmpty()) {
      builder.trustManager(defaults);
    }
    return ((JdkSslContext) builder.build()).context();
  }

  /** Like {@link #context()}, but accepts any server. Use it only if the operator asks for that. */
  public SSLContext unverifiedContext() throws SSLException {
    return new TlsMaterial(List.of(), identity).context(InsecureTrustManagerFactory.INSTANCE, null);
  }

  /** Returns a context for Netty's connections, which checks the server's name. */
  public SslContext nettyContext() throws SSLException {
    return builder().sslProvider(SslProvider.JDK).endpointIdentificationAlgorithm("HTTPS").build();
  }

  SslContextBuilder builder() {
    SslContextBuilder builder = SslContextBuilder.forClient();
    if (!authorities.isEmpty()) {
      builder.trustManager(authorities);
    }
    return identity == null ? builder : builder.keyManager(identity.key(), identity.chain());
  }
}
