package io.starling.security.ticket;

import io.starling.wamp.message.Copies;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A ticket that a user wishes for.
 *
 * @param realm the realm of their session
 * @param authid their name
 * @param authmethod how they have logged in
 * @param scope where it is to be used
 * @param clientId the client that will use it; null exactly when the scope is for none
 * @param deviceId the device that it is for, or null
 * @param expiryTime how long it is to be good; null for the usual time
 * @param opener the ticket or token that their session was opened with, which takes this one along
 *     when it is revoked; null for none
 * @param roles the only groups that its sessions have; empty for all of the user's groups
 * @param isOpenerLimited whether the session's credential has a role limit
 */
public record TicketRequest(
    Uri realm,
    String authid,
    String authmethod,
    TicketScope scope,
    @Nullable String clientId,
    @Nullable String deviceId,
    @Nullable Duration expiryTime,
    @Nullable String opener,
    Set<String> roles,
    boolean isOpenerLimited) {

  /** Of a session that was opened with something that lasts, such as a password. */
  public TicketRequest(
      Uri realm,
      String authid,
      String authmethod,
      TicketScope scope,
      @Nullable String clientId,
      @Nullable String deviceId,
      @Nullable Duration expiryTime) {
    this(realm, authid, authmethod, scope, clientId, deviceId, expiryTime, null, Set.of(), false);
  }

  /** Checks that a client is named exactly when there is one. */
  public TicketRequest {
    roles = Copies.ofSet(roles);
    if (scope.isForClient() != (clientId != null)) {
      throw new IllegalArgumentException("scope " + scope + ", client " + clientId);
    }
  }
}
