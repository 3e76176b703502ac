package io.starling.agents.remote;

import io.starling.kit.http.Upstream;
import io.starling.kit.secret.SecretMask;
import io.starling.settings.Secret;
import java.net.URI;
import java.util.stream.Stream;

/**
 * The URL of an MCP server.
 *
 * @param target path and query
 */
record Address(Upstream host, String target) {

  /**
   * Parses a URL.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  static Address of(String url) {
    URI uri = URI.create(url);
    return new Address(
        Upstream.of(uri.getScheme() + "://" + uri.getRawAuthority()), Upstream.targetOf(uri));
  }

  /** Resolves a redirect location, which must be on the same server. */
  Address movedTo(String url) {
    Address next = of(URI.create(this + target).resolve(url).toString());
    if (!next.host.equals(host)) {
      throw new IllegalArgumentException("leads to another server: " + next);
    }
    return next;
  }

  /** Returns a mask for the path and the query, which error pages often quote. */
  SecretMask mask() {
    return SecretMask.forData(Stream.of(target.split("[?&]", -1)).map(Secret::of).toList());
  }

  /** Omits the path and query, which may contain secrets. */
  @Override
  public String toString() {
    String name = host.host().indexOf(':') < 0 ? host.host() : "[" + host.host() + "]";
    return (host.isTls() ? "https://" : "http://") + name + ":" + host.port();
  }
}
