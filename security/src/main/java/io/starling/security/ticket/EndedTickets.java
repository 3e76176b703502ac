package io.starling.security.ticket;

import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Stored notices of the tickets that were recently revoked or logged out. After a partition, the
 * removal alone can look like an expiry or a replacement, or find the ticket gone already.
 *
 * <p>Notices count towards the store's quota, so they are short-lived, and limited for each user.
 *
 * <p>Threads: safe for all.
 */
final class EndedTickets {

  private static final String KIND = SecretStore.UNARCHIVED + "revoked_ticket";
  private static final Duration KEPT = Duration.ofHours(1);

  /** A ticket that has ended. */
  record Notice(String authid, String ticket) {}

  private record Owner(Uri realm, String authid) {}

  private final SecretStore secrets;
  private final int perUser;
  private final Clock clock;

  /** The ids of the tickets, in the order in which this node has learned of their end. */
  private final Map<Owner, Set<String>> byOwner = new HashMap<>();

  EndedTickets(SecretStore secrets, int perUser, Clock clock) {
    this.secrets = secrets;
    this.perUser = perUser;
    this.clock = clock;
  }

  /** Reports the present notices and all new ones, by the realm that has issued their tickets. */
  void start(BiConsumer<Uri, List<Notice>> listener) {
    secrets.follow(
        KIND,
        changes -> {
          changes.forEach(this::take);
          changes.stream()
              .filter(change -> change.after() != null)
              .map(SecretStore.Kept::latest)
              .collect(
                  Collectors.groupingBy(
                      SecretStore.Entry::realm,
                      Collectors.mapping(
                          entry -> new Notice(entry.value(), entry.id()), Collectors.toList())))
              .forEach(listener);
        });
  }

  private synchronized void take(SecretStore.Kept change) {
    SecretStore.Entry entry = change.latest();
    Owner owner = new Owner(entry.realm(), entry.value());
    Set<String> ids = byOwner.computeIfAbsent(owner, _ -> new LinkedHashSet<>());
    if (change.after() != null) {
      ids.add(entry.id());
    } else {
      ids.remove(entry.id());
      byOwner.remove(owner, Set.of());
    }
  }

  /** Adds a notice in the change that removes its ticket. */
  synchronized void add(SecretStore.Writing writing, Ticket ticket) {
    Uri realm = ticket.realm();
    Set<String> ids = byOwner.getOrDefault(new Owner(realm, ticket.authid()), Set.of());
    ids.stream()
        .limit(Math.max(0, ids.size() + 1 - perUser))
        .forEach(oldest -> writing.remove(realm, KIND, oldest));
    writing.putUnmetered(
        new SecretStore.Entry(
            realm, KIND, ticket.id(), ticket.authid(), clock.instant().plus(KEPT)));
  }

  boolean contains(Ticket ticket) {
    return secrets.find(ticket.realm(), KIND, ticket.id()) != null;
  }
}
