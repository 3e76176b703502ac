package io.starling.security.ticket;

import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This node's index of the stored tickets.
 *
 * <p>Threads: safe for all. Logins only read, and wait only while a change is applied.
 */
final class TicketTable {

  /** Logins take the read lock, so that a revocation never overlaps a login. */
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  private final ConcurrentHashMap<Owner, List<Ticket>> byOwner = new ConcurrentHashMap<>();

  /** By client name, and then by ticket id, because a client can have many. */
  private final ConcurrentHashMap<String, Map<String, Ticket>> byClient = new ConcurrentHashMap<>();

  /** A user of the issuing realm. */
  private record Owner(Uri issuer, String authid) {
    static Owner of(Ticket ticket) {
      return new Owner(ticket.issuer(), ticket.authid());
    }
  }

  /** Returns the tickets that a realm has signed for a user. */
  List<Ticket> of(Uri issuer, String authid) {
    return byOwner.getOrDefault(new Owner(issuer, authid), List.of());
  }

  /** Returns the tickets for the clients of this name, in all realms. */
  List<Ticket> ofClient(String name) {
    return List.copyOf(byClient.getOrDefault(name, Map.of()).values());
  }

  /** Returns the ticket of an id that a realm has signed for a user, or null. */
  @Nullable Ticket find(Uri issuer, String authid, String id) {
    for (Ticket ticket : of(issuer, authid)) {
      if (ticket.id().equals(id)) {
        return ticket;
      }
    }
    return null;
  }

  /** Returns all tickets, in no order. */
  Stream<Ticket> all() {
    return byOwner.values().stream().flatMap(List::stream);
  }

  /** Returns whether two tickets have the same user and issuer. */
  static boolean haveOneOwner(Ticket some, Ticket other) {
    return Owner.of(some).equals(Owner.of(other));
  }

  /** Removes and adds tickets. Returns the removed ones that were present. */
  List<Ticket> change(Collection<Ticket> gone, Collection<Ticket> come) {
    lock.writeLock().lock();
    try {
      List<Ticket> lost = new ArrayList<>(gone);
      lost.removeIf(ticket -> !remove(ticket));
      for (Ticket ticket : come) {
        remove(ticket);
        byOwner.merge(
            Owner.of(ticket),
            List.of(ticket),
            (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
        if (ticket.clientId() != null) {
          byClient
              .computeIfAbsent(ticket.clientId(), _ -> new ConcurrentHashMap<>())
              .put(ticket.id(), ticket);
        }
      }
      return lost;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Removes and returns the matching tickets. */
  List<Ticket> removeIf(Predicate<Ticket> isGone) {
    return change(all().filter(isGone).toList(), List.of());
  }

  private boolean remove(Ticket ticket) {
    List<Ticket> before = byOwner.getOrDefault(Owner.of(ticket), List.of());
    List<Ticket> left = before.stream().filter(it -> !it.id().equals(ticket.id())).toList();
    if (left.isEmpty()) {
      byOwner.remove(Owner.of(ticket));
    } else {
      byOwner.put(Owner.of(ticket), left);
    }
    if (ticket.clientId() != null) {
      byClient.computeIfPresent(
          ticket.clientId(),
          (_, tickets) -> {
            tickets.remove(ticket.id());
            return tickets.isEmpty() ? null : tickets;
          });
    }
    return left.size() < before.size();
  }

  /** Runs a task under the read lock if a condition holds. Returns whether it ran. */
  boolean whileUnchanged(BooleanSupplier condition, Runnable work) {
    lock.readLock().lock();
    try {
      boolean holds = condition.getAsBoolean();
      if (holds) {
        work.run();
      }
      return holds;
    } finally {
      lock.readLock().unlock();
    }
  }
}
