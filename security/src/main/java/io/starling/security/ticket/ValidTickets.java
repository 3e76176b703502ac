package io.starling.security.ticket;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.User;
import io.starling.security.token.RealmKeys;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the stored tickets that a realm accepts, and the logins that tickets can derive from.
 *
 * <p>Threads: safe for all.
 */
final class ValidTickets {

  private final TicketTable table;
  private final SecurityDirectory directory;
  private final RealmKeys keys;
  private final Clock clock;
  private final Map<String, Instant> loginExpiries = new ConcurrentHashMap<>();

  ValidTickets(TicketTable table, SecurityDirectory directory, RealmKeys keys, Clock clock) {
    this.table = table;
    this.directory = directory;
    this.keys = keys;
    this.clock = clock;
  }

  List<Uri> realmsOf(Ticket ticket) {
    return ticket.scope().isSso()
        ? directory.realms().stream()
            .filter(realm -> Objects.equals(ticket.issuer(), ssoUri(realm)))
            .map(Realm::uri)
            .toList()
        : List.of(ticket.realm());
  }

  static @Nullable Uri ssoUri(@Nullable Realm realm) {
    Realm sso = realm == null ? null : realm.ssoRealm();
    return sso == null ? null : sso.uri();
  }

  @Nullable Uri ssoOf(Uri realm) {
    return ssoUri(directory.realm(realm));
  }

  /** Returns a realm, and all that share single sign-on tickets with it. */
  List<Uri> withSignOnPartners(Uri uri) {
    Realm realm = directory.realm(uri);
    if (realm == null) {
      return List.of();
    }
    Uri sso = realm.definition().ssoRealm() ? uri : ssoUri(realm);
    return sso == null
        ? List.of(uri)
        : directory.realms().stream()
            .filter(each -> sso.equals(each.uri()) || Objects.equals(sso, ssoUri(each)))
            .map(Realm::uri)
            .toList();
  }

  /**
   * Returns whether a ticket of a realm or its single sign-on realm is stored, even if expired. It
   * is false if the ticket's user is missing or disabled, or if its signing key is missing.
   */
  boolean isStored(Uri realm, String authid, String id) {
    Uri sso = ssoOf(realm);
    return find(realm, authid, id) != null || (sso != null && find(sso, authid, id) != null);
  }

  @Nullable Ticket find(Uri issuer, @Nullable String authid, @Nullable String id) {
    Ticket ticket = authid == null || id == null ? null : table.find(issuer, authid, id);
    return ticket != null && isGood(ticket) ? ticket : null;
  }

  /** Checks the key and the user, because another node may have removed them concurrently. */
  private boolean isGood(Ticket ticket) {
    Realm realm = directory.realm(ticket.realm());
    User user = realm == null ? null : realm.user(ticket.authid());
    return user != null
        && user.enabled()
        && keys.verifying(ticket.issuer(), ticket.keyId()) != null;
  }

  @Nullable Ticket find(Uri realm, String id) {
    return goodIn(realm, table.all().filter(ticket -> ticket.id().equals(id)))
        .findFirst()
        .orElse(null);
  }

  private Stream<Ticket> goodIn(Uri realm, Stream<Ticket> some) {
    Uri sso = ssoOf(realm);
    return some.filter(
            ticket -> ticket.issuer().equals(realm) || Objects.equals(ticket.issuer(), sso))
        .filter(this::isGood);
  }

  Stream<Ticket> of(Uri realm) {
    Instant now = clock.instant();
    return goodIn(realm, table.all().filter(ticket -> ticket.expires().isAfter(now)));
  }

  List<Ticket> of(Uri realm, String authid) {
    Instant now = clock.instant();
    List<Ticket> found = new ArrayList<>(table.of(realm, authid));
    Realm in = directory.realm(realm);
    User user = in == null ? null : in.user(authid);
    Uri sso = ssoUri(in);
    if (sso != null && user != null && Objects.equals(sso, user.ssoRealmUri())) {
      found.addAll(table.of(sso, authid));
    }
    found.removeIf(ticket -> !ticket.expires().isAfter(now) || !isGood(ticket));
    found.sort(Comparator.comparing(Ticket::issued).thenComparing(Ticket::id));
    return found;
  }

  /** Returns when a browser login expires, which limits its tickets; empty if it has ended. */
  Optional<Instant> expiryOfLogin(String login) {
    return Optional.ofNullable(loginExpiries.get(login));
  }

  void putLogin(String login, Instant expires) {
    loginExpiries.put(login, expires);
  }

  void removeLogin(String login) {
    loginExpiries.remove(login);
  }
}
