package io.starling.security.ticket;

import io.starling.router.port.Principal;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.oauth.OwnToken;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.token.CookieCredential;
import io.starling.security.token.CredentialResets;
import io.starling.security.token.SecretStore;
import io.starling.store.Insistence;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stored records of revoked tickets, tokens and browser logins, for work that outlives its session.
 * Without them, a revoked ticket looks like a replaced one, and a revoked token soon looks like an
 * expired one.
 *
 * <p>A transaction that removes a ticket without a record counts as a revocation. A logout
 * therefore has a record too, which never overrides the record of a revocation. A node that catches
 * up sees no transactions, and relies on the records alone.
 *
 * <p>No quota refuses a record. Records count like tickets, so the quota refuses new tickets
 * instead.
 *
 * <p>Threads: safe for all. No public method waits.
 */
public final class RevokedCredentials {

  private static final Logger LOG = LoggerFactory.getLogger(RevokedCredentials.class);

  private static final String KIND = SecretStore.UNARCHIVED + "revocation";
  private static final int RECORDS_PER_CHANGE = 1_000;

  // The prefixes of the records' names.
  static final String TICKET = "ticket ";
  static final String LOGOUT = "logout ";
  static final String USER = "user ";
  static final String KEY = "key ";
  static final String MARK = "mark ";
  private static final String REMOVED = "removed ";
  private static final String TOKEN = "token ";
  private static final String LOGIN = "login ";
  private static final String GROUP = "group ";

  private final SecurityDirectory directory;
  private final ValidTickets valid;
  private final SecretStore secrets;
  private final CredentialResets resets;
  private final Clock clock;

  /** A user's record has the first generation of tickets that it spares. Other records have 0. */
  private final Map<Uri, Map<String, Long>> records = new ConcurrentHashMap<>();

  private volatile Predicate<Uri> isWanted = _ -> false;

  RevokedCredentials(
      SecurityDirectory directory, ValidTickets valid, SecretStore secrets, Clock clock) {
    this.directory = directory;
    this.valid = valid;
    this.secrets = secrets;
    this.clock = clock;
    this.resets = new CredentialResets(secrets);
    resets.follow(directory, clock);
    secrets.follow(KIND, changes -> changes.forEach(this::take));
  }

  private void take(SecretStore.Kept change) {
    SecretStore.Entry entry = change.latest();
    Map<String, Long> ofRealm =
        records.computeIfAbsent(entry.realm(), _ -> new ConcurrentHashMap<>());
    if (change.after() != null) {
      ofRealm.put(entry.id(), Long.parseLong(entry.value()));
    } else {
      ofRealm.remove(entry.id());
      records.remove(entry.realm(), Map.of());
    }
  }

  private Map<String, Long> of(Uri realm) {
    return records.getOrDefault(realm, Map.of());
  }

  /** Records the revocations of some realms from now on. The predicate must not wait. */
  public void recordIn(Predicate<Uri> realms) {
    isWanted = realms;
  }

  /**
   * Returns whether a session's credential was revoked. This is the rule for all work that outlives
   * its session. Expiry, replacement and logout are not revocations.
   */
  public boolean contains(Uri realm, Principal who) {
    String credential = who.credential();
    return revocationsOf(realm, who).findAny().isPresent()
        || (credential != null
            && Ticket.idOf(who) == null
            && !who.rights().isVouched()
            && resets.hasEnded(realm, who.authid(), credential));
  }

  /** Returns the records of changed passwords and keys. */
  public CredentialResets resets() {
    return resets;
  }

  /** Returns the generation in a user's record, or 0. */
  long generationOf(Uri realm, String authid) {
    return of(realm).getOrDefault(USER + authid, 0L);
  }

  /** Returns a session's groups, without those that its browser login has lost since. */
  public Set<String> remainingGroups(Uri realm, Principal who) {
    String login = CookieCredential.loginOf(who.credential());
    return who.rights().roles().stream()
        .filter(group -> login == null || !of(realm).containsKey(nameOf(login, group)))
        .collect(Collectors.toSet());
  }

  /** Records that a browser login and its tickets are revoked, in the change that removes it. */
  public void addLogin(SecretStore.Writing writing, Uri realm, String login) {
    add(writing, realm, LOGIN + login, 0);
    add(writing, realm, TICKET + TicketParent.idOfLogin(login), 0);
  }

  /** Records the groups that a browser login loses, so that its end does not bring them back. */
  public void changeGroups(
      SecretStore.Writing writing, Uri realm, String login, Set<String> before, Set<String> after) {
    before.stream()
        .filter(group -> !after.contains(group))
        .forEach(group -> add(writing, realm, nameOf(login, group), 0));
    after.stream()
        .map(group -> nameOf(login, group))
        .filter(name -> secrets.find(realm, KIND, name) != null)
        .forEach(name -> writing.remove(realm, KIND, name));
    if (after.isEmpty()) {
      addLogin(writing, realm, login);
    }
  }

  private static String nameOf(String login, String group) {
    return GROUP + login + " " + group;
  }

  private Stream<String> lostGroupsOf(Uri realm, Principal who) {
    String login = CookieCredential.loginOf(who.credential());
    return login == null
        ? Stream.empty()
        : who.rights().roles().stream()
            .map(group -> nameOf(login, group))
            .filter(of(realm)::containsKey);
  }

  private static Stream<String> logoutsOf(Principal who) {
    String ticket = Ticket.idOf(who);
    return ticket == null ? Stream.empty() : TicketParent.lineOf(ticket).map(id -> LOGOUT + id);
  }

  private Stream<String> revocationsOf(Uri realm, Principal who) {
    Map<String, Long> present = of(realm);
    Stream<String> names = Stream.empty();
    OwnToken token = OwnToken.of(who);
    String ticket = Ticket.idOf(who);
    String login = CookieCredential.loginOf(who.credential());
    if (login != null) {
      names = Stream.of(LOGIN + login);
    } else if (token != null) {
      names = Stream.of(TOKEN + token.id(), TOKEN + token.login(), KEY + token.keyId());
    } else if (ticket != null) {
      String user = USER + who.authid();
      names =
          TicketParent.lineOf(ticket)
              .flatMap(
                  id ->
                      present.containsKey(LOGOUT + id)
                          ? Stream.of(TICKET + id)
                          : Stream.of(TICKET + id, REMOVED + id));
      names = Stream.concat(names, TicketMarks.in(ticket).map(mark -> MARK + mark));
      if (TicketRevocations.isEndedBy(
          present.getOrDefault(user, 0L), ticket, () -> valid.of(realm, who.authid()))) {
        names = Stream.concat(names, Stream.of(user));
      }
    }
    return names.filter(present::containsKey);
  }

  /**
   * Notes a realm's present records.
   *
   * @return deletes these records soon, except those about the sessions that it is given
   */
  public Consumer<Stream<Principal>> planDeletion(Uri realm) {
    Map<String, Long> noted = new HashMap<>(of(realm));
    return needed -> {
      if (!noted.isEmpty()) {
        needed
            .flatMap(
                who ->
                    Stream.of(revocationsOf(realm, who), lostGroupsOf(realm, who), logoutsOf(who)))
            .flatMap(names -> names)
            .forEach(noted::remove);
        changeLater(
            List.copyOf(noted.entrySet()),
            (writing, old) -> {
              if (old.getValue().equals(of(realm).get(old.getKey()))) {
                writing.remove(realm, KIND, old.getKey());
              }
            });
      }
    };
  }

  void follow(RevokedTokens tokens) {
    tokens.alongWith(
        (revocation, writing) -> add(writing, revocation.realm(), TOKEN + revocation.id(), 0));
  }

  /** Records a revocation in the change that makes it. */
  void add(SecretStore.Writing writing, Uri realm, String name, long generation) {
    if (lacks(realm, name, generation)) {
      writing.putUnmetered(
          new SecretStore.Entry(
              realm,
              KIND,
              name,
              Long.toString(generation),
              clock.instant().plus(CredentialResets.KEPT)));
    }
  }

  /** Records revocations that were stored without a record. */
  void addLater(Uri realm, Stream<String> names, long generation) {
    changeLater(
        names.filter(name -> lacks(realm, name, generation)).toList(),
        (writing, name) -> add(writing, realm, name, generation));
  }

  /** Records the removal of tickets, unless a record explains it. */
  void addRemovalsLater(Uri realm, Set<String> tickets) {
    addLater(
        realm,
        tickets.stream()
            .filter(id -> lacks(realm, TICKET + id, 0) && lacks(realm, LOGOUT + id, 0))
            .map(id -> REMOVED + id),
        0);
  }

  private boolean lacks(Uri realm, String name, long generation) {
    if (directory.realm(realm) == null || !isWanted.test(realm)) {
      return false;
    }
    SecretStore.Entry stored = secrets.find(realm, KIND, name); // The map follows a moment later.
    return stored == null || Long.parseLong(stored.value()) < generation;
  }

  private <T> void changeLater(List<T> items, BiConsumer<SecretStore.Writing, T> change) {
    if (!items.isEmpty()) {
      Thread.startVirtualThread(
          () -> {
            try {
              items.stream()
                  .gather(Gatherers.windowFixed(RECORDS_PER_CHANGE))
                  .forEach(
                      some -> Insistence.run(() -> change(some, change), RevokedCredentials::warn));
            } catch (RuntimeException notStored) {
              warn(notStored);
            }
          });
    }
  }

  private <T> void change(List<T> items, BiConsumer<SecretStore.Writing, T> change) {
    secrets.change(
        writing -> {
          items.forEach(item -> change.accept(writing, item));
          return true;
        });
  }

  private static void warn(RuntimeException reason) {
    LOG.atWarn()
        .addKeyValue("error", FailureText.of(reason))
        .log("cannot update the records of revoked tickets and tokens");
  }
}
