package io.starling.transport.link;

import java.util.List;

/**
 * A request's path through proxies, according to its forwarding headers.
 *
 * @param forwarded from {@code Forwarded} (RFC 7239)
 * @param forwardedFor from {@code X-Forwarded-For} and {@code X-Forwarded-Proto}
 * @param isByProxy whether the request has any header that proxies add
 */
public record Hops(Told forwarded, Told forwardedFor, boolean isByProxy) {

  /** No forwarding headers. */
  public static final Hops NONE =
      new Hops(new Told(List.of(), List.of()), new Told(List.of(), List.of()), false);

  /**
   * The entries of one kind of header, starting with the first proxy's.
   *
   * @param clients the addresses as written; a missing one is empty
   * @param schemes the scheme with which each proxy was called; there may be fewer
   */
  public record Told(List<String> clients, List<String> schemes) {

    public boolean isEmpty() {
      return clients.isEmpty();
    }

    /**
     * Returns the scheme with which the first trusted proxy was called.
     *
     * @param proxies the number of trusted entries at the end, at least one
     * @return empty if no scheme is reported
     */
    public String scheme(int proxies) {
      return schemes.isEmpty() ? "" : schemes.get(Math.max(0, schemes.size() - proxies));
    }
  }
}
