package io.starling.security.model;

import io.starling.wamp.message.Copies;
import java.net.InetAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Admits a method to those who come from some addresses. Without a source that fits, nobody gets
 * into a realm.
 *
 * @param who whom it speaks of: everybody, anonymous clients or one user
 * @param network the addresses; null for all. A block of IPv4 addresses has no IPv6 address in it
 * @param method the method that it admits
 * @param meta what people keep with it; the router does not read it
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

  /** Copies its arguments. */
  public Source {
    meta = Copies.ofMap(meta);
  }

  /** What makes it this source and no other: of two with the same the later counts. */
  public record Place(
      Role who, @Nullable Cidr network, AuthMethod method, @Nullable String endpoint) {}

  /** Whom and which addresses and method it speaks of. */
  public Place place() {
    return new Place(who, network, method, login == null ? null : login.endpoint());
  }

  /**
   * Returns whom it admits as documents write it: a user's name, {@code all} or {@code anonymous}.
   */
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

  /** Returns whether it speaks of an address. */
  public boolean covers(InetAddress address) {
    return network == null || network.contains(address);
  }

  /**
   * Returns the number of leading bits that its addresses share: the more, the more exact it is.
   */
  public int exactness() {
    return network == null ? -1 : network.prefixLength();
  }
}
