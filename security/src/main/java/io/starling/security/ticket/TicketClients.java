package io.starling.security.ticket;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The client applications for which this node has seen a ticket. Only these can have sessions here,
 * so the removal of any other user needs no search for them.
 *
 * <p>Threads: safe for all.
 */
final class TicketClients {

  private final SecurityDirectory directory;

  /** The realms in which tickets were issued, by the name of their client. */
  private final Map<String, Set<Uri>> realms = new HashMap<>();

  TicketClients(SecurityDirectory directory) {
    this.directory = directory;
  }

  synchronized void note(Ticket ticket) {
    if (ticket.clientId() != null) {
      realms.computeIfAbsent(ticket.clientId(), _ -> new HashSet<>()).add(ticket.realm());
    }
  }

  /** Forgets a user, and returns the realms in which tickets were issued for it as a client. */
  synchronized List<Uri> removeUser(Uri realm, String username) {
    Set<Uri> known = realms.get(username);
    if (known == null) {
      return List.of();
    }
    List<Uri> removed = known.stream().filter(in -> isClientIn(in, realm, username)).toList();
    removed.forEach(known::remove);
    realms.remove(username, Set.of());
    return removed;
  }

  synchronized void removeRealm(Uri realm) {
    realms.values().removeIf(known -> known.remove(realm) && known.isEmpty());
  }

  /** Returns whether a realm's user is the client of that name where a ticket was issued. */
  boolean isClientIn(Uri ticketRealm, Uri realm, String username) {
    if (ticketRealm.equals(realm)) {
      return true;
    }
    Realm in = directory.realm(ticketRealm);
    User namesake = in == null ? null : in.user(username);
    return Objects.equals(realm, ValidTickets.ssoUri(in))
        && (namesake == null || Objects.equals(realm, namesake.ssoRealmUri()));
  }
}
