package io.starling.security.ticket;

import io.starling.wamp.message.Copies;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A user's request for a ticket.
 *
 * @param realm the session's realm
 * @param authid the user's name
 * @param authmethod the session's login method
 * @param scope where it is to be used
 * @param clientId the client that will use it; null exactly if the scope has no client
 * @param deviceId the device that it is for, or null
 * @param expiryTime its lifetime; null for the default
 * @param opener the ticket or token that the session logged in with, whose revocation also revokes
 *     the new ticket; null for none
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

  /** Creates a request from a session with a permanent credential, such as a password. */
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

  /** Checks that a client is named exactly if the scope needs one. */
  public TicketRequest {
    roles = Copies.ofSet(roles);
    if (scope.isForClient() != (clientId != null)) {
      throw new IllegalArgumentException("scope " + scope + ", client " + clientId);
    }
  }
}
