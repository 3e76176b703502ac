package io.starling.transport;

import java.net.InetAddress;
import java.util.function.Predicate;

/**
 * The trusted proxies in front of a listener, and how they report the client's address. No other
 * peer is trusted.
 *
 * @param trusted tests whether an address is a proxy; called from any loop
 * @param header whether connections begin with a PROXY protocol header, version 1 or 2
 * @param way the forwarding header that the proxies add to HTTP requests
 */
public record ProxySettings(Predicate<InetAddress> trusted, Header header, Way way) {

  /** No proxies. */
  public static final ProxySettings NONE = new ProxySettings(_ -> false, Header.OFF);

  /** Accepts either forwarding header. */
  public ProxySettings(Predicate<InetAddress> trusted, Header header) {
    this(trusted, header, Way.EITHER);
  }

  /**
   * The forwarding header to trust. Most proxies write one of the two and pass the other on
   * unchanged, so a client can forge it.
   */
  public enum Way {
    /** Whichever is present. If both are, they must name the same client. */
    EITHER,
    /** {@code Forwarded} (RFC 7239). */
    FORWARDED,
    /** {@code X-Forwarded-For}. */
    X_FORWARDED_FOR
  }

  /** Whether connections begin with a PROXY protocol header. */
  public enum Header {
    /** The header is not recognized. */
    OFF,
    /** The header is optional, and recognized only from trusted proxies. */
    OPTIONAL,
    /** A connection without the header, or from an untrusted peer, is closed. */
    REQUIRED
  }

  boolean isTrusted(InetAddress address) {
    return trusted.test(address);
  }
}
