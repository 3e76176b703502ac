package io.starling.router.port;

import io.starling.wamp.auth.ChannelBinding;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/**
 * The channel bindings (RFC 5056) that tie a login to its connection. They are computed lazily.
 *
 * <p>Threads: safe for all.
 */
@FunctionalInterface
public interface ChannelBindings {

  /** For an unencrypted connection, which has no bindings. */
  ChannelBindings NONE = type -> null;

  /**
   * Returns the connection's binding of a type.
   *
   * @param type the name that the client sent, such as {@code tls-exporter}
   * @return null if the connection has none
   */
  @Nullable ChannelBinding of(String type);

  /** Returns the client's verified TLS certificate, or null. */
  default @Nullable X509Certificate clientCertificate() {
    return null;
  }

  /** Returns whether the connection is closed when its client's certificate is revoked. */
  default boolean checksRevocation() {
    return false;
  }
}
