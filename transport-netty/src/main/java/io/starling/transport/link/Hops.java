package io.starling.transport.link;

import java.util.List;

/**
 * The way of a request through proxies, as their headers tell it.
 *
 * @param forwarded by {@code Forwarded} (RFC 7239)
 * @param forwardedFor by {@code X-Forwarded-For} and {@code X-Forwarded-Proto}
 * @param isByProxy whether the request has any header that proxies add
 */
public record Hops(Told forwarded, Told forwardedFor, boolean isByProxy) {

  /** No proxy has said anything. */
  public static final Hops NONE =
      new Hops(new Told(List.of(), List.of()), new Told(List.of(), List.of()), false);

  /**
   * What one kind of header tells, that of the first proxy first.
   *
   * @param clients the addresses as they were written; those that hide are empty
   * @param schemes how the client has called each proxy; there may be fewer
   */
  public record Told(List<String> clients, List<String> schemes) {

    /** Returns whether no client is told. */
    public boolean isEmpty() {
      return clients.isEmpty();
    }

    /**
     * Returns how a client has called a proxy.
     *
     * @param proxies how many of the last ones are believed, at least one
     * @return empty when they do not say
     */
    public String scheme(int proxies) {
      return schemes.isEmpty() ? "" : schemes.get(Math.max(0, schemes.size() - proxies));
    }
  }
}
