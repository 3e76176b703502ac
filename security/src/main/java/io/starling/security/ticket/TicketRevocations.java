package io.starling.security.ticket;

import io.starling.router.port.Principal;
import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.User;
import io.starling.security.oauth.OwnToken;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.token.CookieCredential;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.store.Insistence;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Revokes tickets with their descendants and sessions, on request or when their user, key or parent
 * ends.
 *
 * <p>Threads: safe for all.
 */
final class TicketRevocations {

  private static final Logger LOG = LoggerFactory.getLogger(Tickets.class);

  /**
   * Tells all nodes to close a user's sessions whose tickets were replaced or have expired, and to
   * revoke the tickets that had not been replicated. Its value is a <i>generation</i>: the time in
   * milliseconds, raised if necessary above the last notice. Later tickets have it in their ids, so
   * a notice that arrives late spares them.
   */
  private static final String ALL_REVOKED = SecretStore.UNARCHIVED + "ticket_generation";

  private static final Pattern ID_SUFFIX = Pattern.compile("\\.([0-9a-z]{1,12})$");

  private final TicketTable table;
  private final ValidTickets valid;
  private final TicketClients clients;
  private final EndedTickets endedTickets;
  private final RevokedCredentials records;
  private final SecurityDirectory directory;
  private final TicketSettings settings;
  private final SecretStore secrets;
  private final Clock clock;
  private final List<Consumer<List<Ticket>>> listeners = new CopyOnWriteArrayList<>();
  private final List<BiConsumer<Uri, Predicate<Principal>>> closers = new CopyOnWriteArrayList<>();

  TicketRevocations(
      TicketTable table,
      ValidTickets valid,
      RevokedCredentials records,
      SecurityDirectory directory,
      TicketSettings settings,
      SecretStore secrets,
      Clock clock) {
    this.table = table;
    this.valid = valid;
    this.clients = new TicketClients(directory);
    this.endedTickets = new EndedTickets(secrets, settings.perUser(), clock);
    this.records = records;
    this.directory = directory;
    this.settings = settings;
    this.secrets = secrets;
    this.clock = clock;
  }

  /** Fills the table from the store, and follows all later changes. */
  void start(RealmKeys keys) {
    endedTickets.start(this::takeEnded); // First, so that it still finds a ticket that ends now.
    secrets.follow(
        TicketForm.KIND,
        new SecretStore.Follower() {
          @Override
          public void changed(List<SecretStore.Kept> together) {
            take(together, records::addRemovalsLater);
          }

          // A ticket's successor, or the record of its logout, can be in another part.
          @Override
          public void caughtUp(List<SecretStore.Kept> part) {
            take(part, (_, _) -> {});
          }
        });
    secrets.follow(CookieCredential.KIND, this::takeLogins);
    secrets.follow(ALL_REVOKED, changes -> changes.forEach(this::takeAllRevoked));
    secrets.alongWith(this::follow);
    secrets.alongWith((change, writing) -> followReset(change, writing, keys));
    keys.onRevoked(this::keyRevoked);
    directory.onChange(this::followClients);
  }

  void onRevoked(Consumer<Ticket> listener) {
    listeners.add(tickets -> tickets.forEach(listener));
  }

  void onSessionsRevoked(BiConsumer<Uri, Predicate<Principal>> listener) {
    closers.add(listener);
  }

  boolean revoke(Ticket ticket) {
    return secrets.change(
        writing -> {
          boolean isGood = valid.find(ticket.issuer(), ticket.authid(), ticket.id()) != null;
          end(writing, ticket);
          endedTickets.add(writing, ticket);
          return isGood;
        });
  }

  void logOut(Ticket ticket) {
    secrets.change(
        writing -> {
          end(writing, ticket, _ -> true);
          endedTickets.add(writing, ticket);
          return true;
        });
  }

  int revokeAll(Uri realm, String authid) {
    return secrets.change(
        writing -> {
          List<Ticket> good = valid.of(realm, authid);
          good.forEach(ticket -> end(writing, ticket));
          addNotice(writing, realm, authid);
          return good.size();
        });
  }

  /** Revokes the tickets of a user that this node no longer stores, or does not store yet. */
  private void addNotice(SecretStore.Writing writing, Uri realm, String authid) {
    List<Uri> realms = realmsWithAccount(realm, authid).map(Realm::uri).toList();
    if (!realms.isEmpty()) {
      long next = Math.max(clock.millis(), generation(realm, authid) + 1);
      realms.forEach(each -> records.add(writing, each, RevokedCredentials.USER + authid, next));
      writing.putUnmetered(
          new SecretStore.Entry(
              realm,
              ALL_REVOKED,
              authid,
              Long.toString(next),
              clock.instant().plus(settings.maxExpiryTime())));
    }
  }

  /** Returns the end of a new ticket's id; empty if the user has no notice. */
  String idSuffix(Uri realm, String authid) {
    long generation = generation(realm, authid);
    return generation == 0 ? "" : "." + Long.toString(generation, Character.MAX_RADIX);
  }

  /** Returns whether the notice of a generation ends a ticket, given its user's valid tickets. */
  static boolean isEndedBy(long generation, String ticket, Supplier<List<Ticket>> valid) {
    return generationOf(ticket) < generation
        && valid.get().stream().noneMatch(it -> it.id().equals(ticket));
  }

  private static long generationOf(String ticket) {
    Matcher suffix = ID_SUFFIX.matcher(ticket);
    return suffix.find() ? Long.parseLong(suffix.group(1), Character.MAX_RADIX) : 0;
  }

  private long generation(Uri realm, String authid) {
    return Stream.concat(
            realmsWithAccount(realm, authid).map(Realm::uri), Stream.ofNullable(valid.ssoOf(realm)))
        .mapToLong(each -> generationIn(each, authid))
        .max()
        .orElse(0);
  }

  /** A record that a task needs can outlast its notice. */
  private long generationIn(Uri realm, String authid) {
    SecretStore.Entry notice = secrets.find(realm, ALL_REVOKED, authid);
    return Math.max(
        notice == null ? 0 : Long.parseLong(notice.value()), records.generationOf(realm, authid));
  }

  /** Applies one transaction. Tickets removed while their user gets a new one count as replaced. */
  private void take(List<SecretStore.Kept> together, BiConsumer<Uri, Set<String>> recorder) {
    List<Ticket> gone = new ArrayList<>();
    List<Ticket> come = new ArrayList<>();
    for (SecretStore.Kept kept : together) {
      SecretStore.Entry before = kept.before();
      SecretStore.Entry after = kept.after();
      if (after != null) {
        come.add(TicketForm.read(after.value()));
      } else if (before != null) {
        gone.add(TicketForm.read(before.value()));
      }
    }
    come.forEach(clients::note);
    List<Ticket> lost = new ArrayList<>(table.change(gone, come));
    Instant now = clock.instant();
    lost.removeIf(
        ticket ->
            (!ticket.expires().isAfter(now)
                    || come.stream().anyMatch(other -> TicketTable.haveOneOwner(ticket, other)))
                && !endedTickets.contains(ticket));
    tellRevoked(lost, recorder);
    for (Ticket ticket : come) {
      Stream.of(ticket.realm(), ticket.issuer())
          .distinct()
          .flatMap(realm -> Stream.ofNullable(secrets.find(realm, ALL_REVOKED, ticket.authid())))
          .forEach(this::endMissedBy);
    }
  }

  /** Ends the sessions and descendants of ended tickets that this node no longer stores. */
  private void takeEnded(Uri issuedIn, List<EndedTickets.Notice> notices) {
    List<EndedTickets.Notice> missed =
        notices.stream().filter(it -> !valid.isStored(issuedIn, it.authid(), it.ticket())).toList();
    if (missed.isEmpty()) {
      return;
    }
    Set<String> ids = missed.stream().map(EndedTickets.Notice::ticket).collect(Collectors.toSet());
    for (Uri realm : valid.withSignOnPartners(issuedIn)) {
      closeLines(realm, ids);
      endLater(
          () ->
              missed.stream()
                  .map(EndedTickets.Notice::authid)
                  .distinct()
                  .flatMap(authid -> table.of(realm, authid).stream())
                  .filter(descendsFrom(ids)),
          _ -> true);
    }
  }

  /**
   * Revokes the tickets that were issued before a notice, but had not reached its node. Times have
   * whole seconds, and a ticket of the notice's own second stays.
   */
  private void endMissedBy(SecretStore.Entry notice) {
    long generation = Long.parseLong(notice.value());
    List<Ticket> missed =
        valid.of(notice.realm(), notice.id()).stream()
            .filter(ticket -> generationOf(ticket.id()) < generation)
            .filter(ticket -> ticket.issued().plusSeconds(1).toEpochMilli() <= generation)
            .toList();
    if (!missed.isEmpty()) {
      endLater(missed::stream, _ -> false);
    }
  }

  private void tellRevoked(List<Ticket> tickets, BiConsumer<Uri, Set<String>> recorder) {
    if (!tickets.isEmpty()) {
      listeners.forEach(listener -> listener.accept(tickets));
      Map<Uri, Set<String>> ended = new HashMap<>();
      for (Ticket ticket : tickets) {
        for (Uri realm : realmsOfUser(ticket.issuer(), ticket.authid())) {
          ended.computeIfAbsent(realm, _ -> new HashSet<>()).add(ticket.id());
        }
      }
      ended.forEach(recorder.andThen(this::closeLines));
      // The revoking node removes the descendants it knows, but others may be issued concurrently.
      endLater(
          () -> tickets.stream().flatMap(this::issuedBy),
          descendsFrom(tickets.stream().map(Ticket::id).collect(Collectors.toSet())));
    }
  }

  /** Returns where a user's tickets can be used. All sessions of a disabled user end anyway. */
  private List<Uri> realmsOfUser(Uri uri, String authid) {
    return realmsWithAccount(uri, authid)
        .filter(each -> Stream.ofNullable(each.user(authid)).anyMatch(each::isEnabled))
        .map(Realm::uri)
        .toList();
  }

  private Stream<Realm> realmsWithAccount(Uri uri, String authid) {
    Realm realm = directory.realm(uri);
    User user = realm == null ? null : realm.user(authid);
    Uri keeper = user == null ? ValidTickets.ssoUri(realm) : user.ssoRealmUri();
    return Stream.concat(
            Stream.ofNullable(realm),
            directory.relyingOn(keeper == null ? uri : keeper, authid).stream())
        .filter(
            each -> {
              User account = each.user(authid);
              return account != null && each.keeper(account) != null;
            })
        .distinct();
  }

  /** A descendant is only logged out, because its ancestor's record decides about its work. */
  private static Predicate<Ticket> descendsFrom(Set<String> ids) {
    return ticket -> TicketParent.isInLineOf(ticket.id(), ids);
  }

  private void closeLines(Uri realm, Set<String> ids) {
    closeSessions(realm, (_, ticket) -> TicketParent.isInLineOf(ticket, ids));
  }

  private void closeSessions(Uri realm, BiPredicate<String, String> byUserAndTicket) {
    Predicate<Principal> which =
        who -> {
          String id = Ticket.idOf(who);
          return id != null && byUserAndTicket.test(who.authid(), id);
        };
    closers.forEach(closer -> closer.accept(realm, which));
  }

  private void takeAllRevoked(SecretStore.Kept change) {
    SecretStore.Entry notice = change.after();
    if (notice != null) {
      endMissedBy(notice);
      long generation = Long.parseLong(notice.value());
      for (Uri realm : realmsOfUser(notice.realm(), notice.id())) {
        records.addLater(realm, Stream.of(RevokedCredentials.USER + notice.id()), generation);
        closeSessions(
            realm,
            (user, ticket) ->
                user.equals(notice.id())
                    && isEndedBy(generation, ticket, () -> valid.of(realm, user)));
      }
    }
  }

  /** The tickets that were issued with a cookie end with its browser login. */
  private void takeLogins(List<SecretStore.Kept> together) {
    Map<Uri, Set<String>> ended = new HashMap<>();
    for (SecretStore.Kept change : together) {
      SecretStore.Entry login = change.latest();
      if (change.after() != null) {
        valid.putLogin(login.id(), TicketForm.expiryOfLogin(login.value()));
      } else {
        valid.removeLogin(login.id());
        ended
            .computeIfAbsent(login.realm(), _ -> new HashSet<>())
            .add(TicketParent.idOfLogin(login.id()));
      }
    }
    ended.forEach(
        (realm, ids) -> {
          closeLines(realm, ids);
          endLater(
              () -> table.all().filter(ticket -> TicketParent.isFromLogin(ticket, ids)),
              descendsFrom(ids));
        });
  }

  /** A revoked key's tickets can be many, so they are left in the store to expire. */
  private void keyRevoked(Uri issuer, String keyId) {
    records.addLater(issuer, Stream.of(RevokedCredentials.KEY + keyId), 0);
    tellRevoked(
        table.removeIf(ticket -> ticket.issuer().equals(issuer) && ticket.keyId().equals(keyId)),
        (realm, ids) ->
            records.addLater(realm, ids.stream().map(id -> RevokedCredentials.TICKET + id), 0));
    endMarked(issuer, Set.of(TicketMarks.ofKey(keyId)));
    // Once a ticket without marks is gone, any key of its issuer can be its key.
    for (Uri realm : valid.withSignOnPartners(issuer)) {
      if (issuer.equals(realm) || Objects.equals(issuer, valid.ssoOf(realm))) {
        closeSessions(
            realm,
            (user, ticket) -> !TicketMarks.hasKey(ticket) && !valid.isStored(realm, user, ticket));
      }
    }
  }

  /** Ends all tickets with one of a realm's marks, and their sessions and tasks. */
  private void endMarked(Uri origin, Set<String> marks) {
    Predicate<String> isMarked = ticket -> TicketMarks.in(ticket).anyMatch(marks::contains);
    for (Uri realm : valid.withSignOnPartners(origin)) {
      records.addLater(realm, marks.stream().map(mark -> RevokedCredentials.MARK + mark), 0);
      closeSessions(realm, (_, ticket) -> isMarked.test(ticket));
    }
    endLater(() -> table.all().filter(ticket -> isMarked.test(ticket.id())), _ -> true);
  }

  /** Ends the sessions and descendants of a locked-out client's replaced and expired tickets. */
  private void followClients(Change change) {
    if (change instanceof Change.RealmRemoved(Uri realm)) {
      clients.removeRealm(realm);
    } else if (change instanceof Change.UserChanged user && user.locksOut()) {
      for (Uri issuedIn : clients.removeUser(user.realm(), user.username())) {
        String mark = TicketMarks.ofClient(issuedIn, user.username());
        for (Uri realm : valid.withSignOnPartners(issuedIn)) {
          closeSessions(realm, (_, ticket) -> ticket.contains(mark));
        }
        List<Ticket> descendants =
            table
                .all()
                .filter(it -> it.id().contains(mark) && !user.username().equals(it.clientId()))
                .toList();
        endLater(descendants::stream, _ -> false);
      }
    }
  }

  /** Revokes a ticket with those that were issued in its sessions. */
  private void end(SecretStore.Writing writing, Ticket ticket) {
    end(writing, ticket, _ -> false);
  }

  /**
   * Removes a ticket with those that were issued in its sessions.
   *
   * @param loggedOut selects the tickets that are recorded as logged out instead of revoked
   */
  private void end(SecretStore.Writing writing, Ticket ticket, Predicate<Ticket> loggedOut) {
    removeAndRecord(
        writing,
        ticket,
        loggedOut.test(ticket) ? RevokedCredentials.LOGOUT : RevokedCredentials.TICKET);
    issuedBy(ticket).forEach(issued -> end(writing, issued, loggedOut));
  }

  private void removeAndRecord(SecretStore.Writing writing, Ticket ticket, String prefix) {
    TicketForm.remove(writing, ticket);
    for (Uri realm : realmsOfUser(ticket.issuer(), ticket.authid())) {
      records.add(writing, realm, prefix + ticket.id(), 0);
    }
  }

  /** Returns the tickets that were issued in a ticket's sessions. */
  private Stream<Ticket> issuedBy(Ticket ticket) {
    return valid.realmsOf(ticket).stream()
        .flatMap(realm -> Stream.concat(Stream.of(realm), Stream.ofNullable(valid.ssoOf(realm))))
        .distinct()
        .flatMap(issuer -> table.of(issuer, ticket.authid()).stream())
        .filter(issued -> !issued.id().equals(ticket.id()))
        .filter(
            issued ->
                ticket.id().equals(issued.opener())
                    || TicketParent.isInLineOf(issued.id(), Set.of(ticket.id())));
  }

  /** Ends tickets in the background, so that the reporting thread does not block. */
  private void endLater(Supplier<Stream<Ticket>> which, Predicate<Ticket> loggedOut) {
    Thread.startVirtualThread(
        () -> {
          List<Ticket> ended = which.get().toList();
          try {
            if (!ended.isEmpty()) {
              Insistence.run(() -> end(ended, loggedOut), full -> stillGood(ended, full));
            }
          } catch (RuntimeException notKept) {
            stillGood(ended, notKept);
          }
        });
  }

  private void end(List<Ticket> ended, Predicate<Ticket> loggedOut) {
    secrets.change(
        writing -> {
          ended.forEach(ticket -> end(writing, ticket, loggedOut));
          return true;
        });
  }

  private static void stillGood(List<Ticket> ended, RuntimeException reason) {
    LOG.atError()
        .addKeyValue("error", FailureText.of(reason))
        .addKeyValue("tickets", ended.size())
        .log("the tickets of ended logins could not be revoked, and are still valid");
  }

  void follow(RevokedTokens tokens) {
    tokens.onEnded((realm, which) -> endLater(() -> openedBy(realm, which), _ -> false));
    tokens.onRevoked(
        (realm, ids) ->
            endMarked(
                realm,
                ids.stream()
                    .map(id -> TicketMarks.ofToken(realm, id))
                    .collect(Collectors.toSet())));
  }

  /** Also finds the tickets whose ids have no marks. */
  private Stream<Ticket> openedBy(Uri realm, Predicate<OwnToken> which) {
    return table
        .all()
        .filter(ticket -> ticket.realm().equals(realm))
        .filter(
            ticket -> {
              OwnToken opener = OwnToken.of(ticket.authmethod(), ticket.opener());
              return opener != null && which.test(opener);
            });
  }

  /** Removes a user's tickets in the transaction that locks the user out or changes credentials. */
  private void follow(Change change, SecretStore.Writing writing) {
    if (change instanceof Change.UserChanged user && !isAsTrustworthy(user)) {
      User before = user.before();
      boolean isOut = user.locksOut();
      // A disabled user's work only pauses, so their tickets leave no records.
      Consumer<Ticket> remove =
          isOut
              ? ticket -> TicketForm.remove(writing, ticket)
              : ticket -> removeAndRecord(writing, ticket, RevokedCredentials.TICKET);
      table.of(user.realm(), user.username()).forEach(remove);
      if (isOut) {
        table.ofClient(user.username()).stream()
            .filter(ticket -> clients.isClientIn(ticket.realm(), user.realm(), user.username()))
            .forEach(ticket -> end(writing, ticket));
      }
      if (before != null) {
        for (Realm other : directory.relyingOn(user.realm(), user.username())) {
          table.of(other.uri(), user.username()).forEach(remove);
        }
        if (before.ssoRealmUri() != null) {
          table.of(before.ssoRealmUri(), user.username()).stream()
              .filter(ticket -> ticket.realm().equals(user.realm()))
              .forEach(remove);
        }
      }
    }
  }

  /**
   * A notice reaches all realms of a single sign-on user, so only the realm with the password
   * writes one. Realms without signing keys have never issued a ticket.
   */
  private void followReset(Change change, SecretStore.Writing writing, RealmKeys keys) {
    if (change instanceof Change.UserChanged user
        && user.changesCredentials()
        && Objects.requireNonNull(user.before()).ssoRealmUri() == null
        && realmsWithAccount(user.realm(), user.username())
            .anyMatch(realm -> !keys.of(realm.uri()).isEmpty())) {
      addNotice(writing, user.realm(), user.username());
    }
  }

  private static boolean isAsTrustworthy(Change.UserChanged change) {
    User before = change.before();
    return before != null && before.enabled() && !change.endsCredentials();
  }
}
