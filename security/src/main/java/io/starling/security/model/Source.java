package io.starling.security.model;

import io.starling.wamp.message.Copies;
import java.net.InetAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Allows an authentication method from some addresses. A client needs a matching source to join a
 * realm.
 *
 * @param who whom it applies to: all clients, anonymous clients or one user
 * @param network the addresses; null for all. An IPv4 block contains no IPv6 address
 * @param method the method that it admits
 * @param meta free-form data, which the router does not read
 * @param login the listener that it is restricted to; null for all listeners
 */
public record Source(
    Role who,
    @Nullable Cidr network,
    AuthMethod method,
    Map<String, Object> meta,
    @Nullable ListenerLogin login) {

  /** Creates a source for all listeners. */
  public Source(Role who, @Nullable Cidr network, AuthMethod method, Map<String, Object> meta) {
    this(who, network, method, meta, null);
  }

  public Source {
    meta = Copies.ofMap(meta);
  }

  /** A source's identity. A later source with the same identity replaces the earlier one. */
  public record Place(
      Role who, @Nullable Cidr network, AuthMethod method, @Nullable String endpoint) {}

  public Place place() {
    return new Place(who, network, method, login == null ? null : login.endpoint());
  }

  /** Returns its role as written in documents: a username, {@code all} or {@code anonymous}. */
  public String username() {
    return who instanceof Role.OfUser(String name) ? name : who.toString();
  }

  /** Returns a source for all addresses. */
  public static Source everywhere(Role who, AuthMethod method) {
    return new Source(who, null, method, Map.of());
  }

  /** Returns the procedure that checks its logins, or null. */
  public @Nullable DynamicAuthenticator authenticator() {
    return login == null ? null : login.authenticator();
  }

  /** Returns the group that it assigns, or null. */
  public @Nullable String role() {
    return login == null ? null : login.role();
  }

  /** Returns whether it admits certificates that belong to no user, instead of the users. */
  public boolean admitsCertificatesWithoutAccount() {
    return method == AuthMethod.TLS && role() != null && authenticator() == null;
  }

  /** Returns whether its network contains an address. */
  public boolean covers(InetAddress address) {
    return network == null || network.contains(address);
  }

  /** Returns its network's prefix length, or -1 for all addresses. */
  public int exactness() {
    return network == null ? -1 : network.prefixLength();
  }
}
