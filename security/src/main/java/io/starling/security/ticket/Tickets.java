package io.starling.security.ticket;

import io.starling.router.port.Principal;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.security.token.Token;
import io.starling.security.token.TokenException;
import io.starling.security.token.TokenVerifier;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Issues, verifies and revokes tickets. A ticket is a signed token that is valid only while it is
 * stored, so a revocation takes effect at once. A user's tickets end when the user is removed, or
 * its password or keys change.
 *
 * <p>A user has one ticket for each use (realm, scope, client, device, roles), and a new one
 * replaces it. Single sign-on tickets are signed with the single sign-on realm's key, and others
 * with their own realm's.
 *
 * <pre>{@code
 * Tickets tickets = new Tickets(directory, keys, verifier, TicketSettings.DEFAULT, keeper, clock);
 * Tickets.Issued issued = tickets.issue(new TicketRequest(...));
 * Ticket ticket = tickets.verify(realm, issued.token());
 * }</pre>
 *
 * <p>Threads: safe for all. Issuing and revoking wait for the {@link SecretStore}; logins never do.
 */
public final class Tickets {

  /** The {@code typ} that distinguishes tickets from other tokens. */
  public static final String TYPE = "ticket+jwt";

  /** The age up to which an unknown ticket may still be replicating from another node. */
  private static final Duration YOUNG = Duration.ofSeconds(10);

  private final RealmKeys keys;
  private final TokenVerifier verifier;
  private final TicketSettings settings;
  private final SecretStore secrets;
  private final Clock clock;
  private final TicketTable table = new TicketTable();
  private final ValidTickets valid;
  private final TicketIssuer issuer;
  private final RevokedCredentials revoked;
  private final TicketRevocations revocations;

  /**
   * A ticket and its token, which is a secret.
   *
   * @param token what its user logs in with
   */
  public record Issued(Ticket ticket, String token) {
    @Override
    public String toString() {
      return ticket.toString();
    }
  }

  /** Loads the stored tickets, and follows their changes. */
  public Tickets(
      SecurityDirectory directory,
      RealmKeys keys,
      TokenVerifier verifier,
      TicketSettings settings,
      SecretStore secrets,
      Clock clock) {
    this.keys = keys;
    this.verifier = verifier;
    this.settings = settings;
    this.secrets = secrets;
    this.clock = clock;
    this.valid = new ValidTickets(table, directory, keys, clock);
    this.revoked = new RevokedCredentials(directory, valid, secrets, clock);
    this.revocations =
        new TicketRevocations(table, valid, revoked, directory, settings, secrets, clock);
    this.issuer = new TicketIssuer(table, valid, directory, keys, settings, clock);
    revocations.start(keys);
  }

  /** Returns the keys that tickets are signed with. */
  public RealmKeys keys() {
    return keys;
  }

  public TokenVerifier verifier() {
    return verifier;
  }

  public TicketSettings settings() {
    return settings;
  }

  /** Reports tickets that are revoked on any node. The listener must not block. */
  public void onRevoked(Consumer<Ticket> listener) {
    revocations.onRevoked(listener);
  }

  /** Reports the sessions of a realm that a revocation ends. The listener must not block. */
  public void onSessionsRevoked(BiConsumer<Uri, Predicate<Principal>> listener) {
    revocations.onSessionsRevoked(listener);
  }

  /** Returns the records of revoked tickets, and of the tokens that this object follows. */
  public RevokedCredentials revoked() {
    return revoked;
  }

  /** Returns the realms where a ticket can be used. */
  public List<Uri> realmsOf(Ticket ticket) {
    return valid.realmsOf(ticket);
  }

  /**
   * Issues a ticket, which replaces the user's ticket for the same use.
   *
   * @throws IllegalArgumentException if the user does not exist, or the scope is single sign-on and
   *     the user has no single sign-on realm
   * @throws TicketRefused if the credential of the session does not allow it
   */
  public Issued issue(TicketRequest request) {
    return secrets.change(
        writing ->
            issuer.issue(
                writing, request, revocations.idSuffix(request.realm(), request.authid())));
  }

  /** Returns whether a string looks like a ticket, without verifying it. */
  public static boolean isTicket(String text) {
    return TokenVerifier.isOfType(text, TYPE);
  }

  /**
   * Verifies a ticket that is used in a realm.
   *
   * @throws TokenException with the reason if it is not valid there
   */
  public Ticket verify(Uri realm, String token) throws TokenException {
    Token verified = verifier.verify(token, new TicketSource(keys, realm, valid.ssoOf(realm)));
    Ticket ticket = valid.find(Uri.of(verified.issuer()), verified.subject(), verified.id());
    if (ticket == null) {
      String why = "it was revoked or replaced by a newer ticket";
      boolean isYoung =
          verified.claims().get("iat") instanceof Date issued
              && issued.toInstant().isAfter(clock.instant().minus(YOUNG));
      throw isYoung ? TokenException.early(why) : TokenException.outdated(why);
    }
    if (!ticket.keyId().equals(verified.keyId())) {
      throw new TokenException("it was issued with another key");
    }
    return ticket;
  }

  /**
   * Runs a task unless a ticket was revoked. A concurrent revocation waits for the task.
   *
   * @return whether it ran
   */
  public boolean whileGood(Ticket ticket, Runnable work) {
    return table.whileUnchanged(
        () -> valid.find(ticket.issuer(), ticket.authid(), ticket.id()) != null, work);
  }

  /** Finds a ticket by id among those that a realm accepts, or returns null. */
  public @Nullable Ticket find(Uri realm, String id) {
    return valid.find(realm, id);
  }

  /** Returns the tickets of all users that are valid in a realm. */
  public Stream<Ticket> of(Uri realm) {
    return valid.of(realm);
  }

  /** Returns a user's tickets that are valid in a realm, oldest first. */
  public List<Ticket> of(Uri realm, String authid) {
    return valid.of(realm, authid);
  }

  /** Revokes a ticket; returns whether it was valid. */
  public boolean revoke(Ticket ticket) {
    return revocations.revoke(ticket);
  }

  /**
   * Ends a ticket, its descendants and their sessions, but not the tasks that they have started.
   */
  public void logOut(Ticket ticket) {
    revocations.logOut(ticket);
  }

  /** Logs a user's ticket out, if it is valid in the realm. */
  public void logOut(Uri realm, String authid, String id) {
    of(realm, authid).stream().filter(ticket -> ticket.id().equals(id)).forEach(this::logOut);
  }

  /** Revokes a user's tickets that are valid in a realm; returns how many. */
  public int revokeAll(Uri realm, String authid) {
    return revocations.revokeAll(realm, authid);
  }

  /** Makes the revocation of an access token also revoke the tickets issued in its sessions. */
  public void follow(RevokedTokens tokens) {
    revoked.follow(tokens);
    if (settings.allows(AuthMethod.OAUTH2)) {
      revocations.follow(tokens);
    }
  }
}
