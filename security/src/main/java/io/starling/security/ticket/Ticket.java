package io.starling.security.ticket;

import io.starling.router.port.Principal;
import io.starling.security.model.AuthMethod;
import io.starling.security.token.CookieCredential;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A ticket's claims, without the signature that a login needs.
 *
 * @param id unique
 * @param issuer the realm whose key has signed it: {@code realm}, or its single sign-on realm
 * @param realm the realm that it was issued in
 * @param authid whose ticket it is
 * @param scope where it can be used
 * @param clientId the client that uses it on behalf of the user; null if the user does
 * @param deviceId the user's name for the device that it is for, or null
 * @param authmethod the login method of the issuing session
 * @param opener the ticket or token that the issuing session logged in with; null for none
 * @param keyId the key that has signed it
 * @param issued the start of its validity, in whole seconds
 * @param expires the end of its validity, in whole seconds
 * @param roles the only groups that its sessions have; empty for all of the user's groups
 */
public record Ticket(
    String id,
    Uri issuer,
    Uri realm,
    String authid,
    TicketScope scope,
    @Nullable String clientId,
    @Nullable String deviceId,
    String authmethod,
    @Nullable String opener,
    String keyId,
    Instant issued,
    Instant expires,
    Set<String> roles) {

  /** Returns the id of the issued ticket with which a session has logged in, or null. */
  public static @Nullable String idOf(Principal session) {
    return idOf(session.authmethod(), session.credential());
  }

  /** The method {@code ticket} can also take a password, which a cookie may then remember. */
  static @Nullable String idOf(String authmethod, @Nullable String credential) {
    return authmethod.equals(AuthMethod.TICKET.wireName())
            && CookieCredential.loginOf(credential) == null
        ? credential
        : null;
  }

  /** A ticket's purpose. A user has at most one ticket for each. */
  record Use(
      Uri realm,
      TicketScope scope,
      @Nullable String clientId,
      @Nullable String deviceId,
      Set<String> roles) {}

  Use use() {
    // A single sign-on ticket has the same use in every realm.
    return new Use(scope.isSso() ? issuer : realm, scope, clientId, deviceId, roles);
  }
}
