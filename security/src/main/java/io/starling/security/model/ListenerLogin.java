package io.starling.security.model;

import io.starling.router.port.Origin;
import org.jspecify.annotations.Nullable;

/**
 * Restricts a source to one listener, and says how clients log in there.
 *
 * @param listener its name in the node's configuration
 * @param path the URL path of a WebSocket or HTTP transport; null for every connection of the
 *     listener
 * @param role the group of anonymous clients, of certificates without an account, or of clients to
 *     which the authenticator assigns none
 * @param authid the name of anonymous clients; null for a random one
 * @param authenticator checks the logins in place of the realm's users or dynamic authenticator
 */
public record ListenerLogin(
    String listener,
    @Nullable String path,
    @Nullable String role,
    @Nullable String authid,
    @Nullable DynamicAuthenticator authenticator) {

  /** Returns whether it applies to a connection. */
  public boolean covers(Origin origin) {
    return listener.equals(origin.listener()) && (path == null || path.equals(origin.path()));
  }

  /** Returns the listener and the path as one string, such as {@code web/ws}. */
  public String endpoint() {
    return path == null ? listener : listener + path;
  }
}
