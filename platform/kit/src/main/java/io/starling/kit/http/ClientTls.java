package io.starling.kit.http;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The section {@code tls} of a connection that a library opens, as to a broker or a database. */
public record ClientTls(
    @Key(
            unset = "Java's default authorities",
            doc = "PEM file with the certificate authorities to trust.")
        @Nullable Path ca,
    @Key(unset = "none", doc = "PEM file with the node's client certificate.")
        @Nullable Path certificate,
    @Key(unset = "none", doc = "PEM file with the client certificate's private key.")
        @Nullable Path key) {

  /** Trusts Java's default authorities, and has no client certificate. */
  public static final ClientTls DEFAULT = new ClientTls(null, null, null);

  /** Refuses half a pair. */
  public ClientTls {
    if ((certificate == null) != (key == null)) {
      throw ConfigException.of("certificate", "set both certificate and key, or neither");
    }
  }

  /** Reads the files. Call it for each connection, so that renewed certificates need no restart. */
  public SSLContext context() throws SSLException {
    SslContextBuilder builder = SslContextBuilder.forClient();
    if (ca != null) {
      builder.trustManager(ca.toFile());
    }
    return build(builder);
  }

  /** Like {@link #context}, but accepts any server. Use it only if the operator asks for that. */
  public SSLContext unverifiedContext() throws SSLException {
    return build(SslContextBuilder.forClient().trustManager(InsecureTrustManagerFactory.INSTANCE));
  }

  private SSLContext build(SslContextBuilder builder) throws SSLException {
    if (certificate != null && key != null) {
      builder.keyManager(certificate.toFile(), key.toFile());
    }
    return ((JdkSslContext) builder.sslProvider(SslProvider.JDK).build()).context();
  }
}
