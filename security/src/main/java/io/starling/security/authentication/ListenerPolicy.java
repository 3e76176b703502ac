package io.starling.security.authentication;

import io.starling.router.port.Origin;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The login settings of one listener. They belong to the node, so that no realm can capture logins
 * or cookies that are meant for another.
 *
 * @param defaultRealm checks the login of a client whose HELLO names no realm; null refuses it
 * @param headers lower-case names of the HTTP headers that dynamic authenticators get, or {@code *}
 */
public record ListenerPolicy(@Nullable Uri defaultRealm, Set<String> headers) {

  /** The policy of a listener without these settings. */
  static final ListenerPolicy NONE = new ListenerPolicy(null, Set.of());

  public ListenerPolicy {
    headers = Set.copyOf(headers);
  }

  /** Returns the headers of a connection that a dynamic authenticator gets. */
  Map<String, String> headersOf(Origin origin) {
    Map<String, String> allowed = new TreeMap<>(origin.headers());
    allowed.remove(Origin.PATH);
    if (!headers.contains("*")) {
      allowed.keySet().retainAll(headers);
    }
    return allowed;
  }
}
